package io.agentsync.model;

/**
 * Thrown when a journal cannot be flushed to disk, so a power failure could lose its latest
 * records.
 */
public final class NotDurableException extends StoreException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for one journal.
   *
   * @param place the location of the journal
   * @param reason why the flush failed
   * @param cause the error from the operating system
   */
  public NotDurableException(String place, String reason, Throwable cause) {
    super(
        place,
        "cannot be flushed to disk: %s. Check the disk, then retry".formatted(reason),
        cause);
  }
}
