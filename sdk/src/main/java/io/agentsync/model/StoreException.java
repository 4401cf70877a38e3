package io.agentsync.model;

import io.agentsync.model.text.Passwords;
import org.jspecify.annotations.Nullable;

/** Thrown when the store, or something in it, cannot be read or written. */
public class StoreException extends AgentSyncException {
  private static final long serialVersionUID = 1L;

  private final String place;
  private final String reason;

  /**
   * Creates an error about one place.
   *
   * @param place the file, directory or address
   * @param reason what is wrong with it, and what to do
   * @param cause the error of the operating system, if there is one
   */
  public StoreException(String place, String reason, @Nullable Throwable cause) {
    super(Passwords.mask(place) + ": " + Passwords.mask(reason), cause);
    this.place = Passwords.mask(place);
    this.reason = Passwords.mask(reason);
  }

  /** Returns what is wrong, and what to do. */
  public String reason() {
    return reason;
  }

  /** Returns the file, directory or address. */
  public String place() {
    return place;
  }
}
