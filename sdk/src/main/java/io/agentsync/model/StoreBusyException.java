package io.agentsync.model;

/**
 * Thrown when a lock in the store cannot be acquired in time because another process or thread
 * holds it.
 */
public final class StoreBusyException extends StoreException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for one lock.
   *
   * @param place the location of the lock
   * @param reason who holds the lock, if known, and what to do next
   */
  public StoreBusyException(String place, String reason) {
    super(place, reason, null);
  }
}
