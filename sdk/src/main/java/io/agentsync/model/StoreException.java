package io.agentsync.model;

import io.agentsync.model.text.Passwords;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the store, or part of it, cannot be read or written. If this ends a wait, the outcome
 * of the generation is unknown to the caller.
 */
public class StoreException extends AgentSyncException {
  private static final long serialVersionUID = 1L;

  private final String place;
  private final String reason;

  /**
   * Creates an exception for one place in the store. Passwords in the message are masked.
   *
   * @param place the affected file, directory or address
   * @param reason what went wrong and what to do next
   * @param cause the underlying error, if any
   */
  public StoreException(String place, String reason, @Nullable Throwable cause) {
    super(Passwords.mask(place) + ": " + Passwords.mask(reason), cause);
    this.place = Passwords.mask(place);
    this.reason = Passwords.mask(reason);
  }

  /** Returns what went wrong and what to do next, without the place. */
  public String reason() {
    return reason;
  }

  /** Returns the affected file, directory or address. */
  public String place() {
    return place;
  }
}
