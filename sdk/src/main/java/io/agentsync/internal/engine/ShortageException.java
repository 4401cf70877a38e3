package io.agentsync.internal.engine;

import io.agentsync.model.StoreException;

/** An engine has run out of disk space or of file descriptors, so a retry may succeed (SP-12). */
public final class ShortageException extends StoreException {

  private static final long serialVersionUID = 1L;

  private final boolean full;

  private ShortageException(String place, String reason, Throwable cause, boolean full) {
    super(place, reason, cause);
    this.full = full;
  }

  /** Reports a full disk, which includes a lack of inodes and an exceeded quota. */
  public static ShortageException ofSpace(String place, String reason, Throwable cause) {
    return new ShortageException(place, reason, cause, true);
  }

  /** Reports that too many files are open. */
  public static ShortageException ofDescriptors(String place, String reason, Throwable cause) {
    return new ShortageException(place, reason, cause, false);
  }

  public boolean isFull() {
    return full;
  }
}
