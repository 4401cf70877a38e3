package io.agentsync.model;

/** Thrown when a sync point does not exist, because it was never created or has been cleaned up. */
public final class UnknownSyncPointException extends AgentSyncException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for one sync point.
   *
   * @param store the location of the store
   */
  public UnknownSyncPointException(String syncId, String store) {
    super(
        "There is no sync point \"%s\" in %s. Check the ID, or create the sync point first."
            .formatted(syncId, store));
  }

  /**
   * Creates an exception for a generation that has not started, or whose history has been deleted.
   *
   * @param store the location of the store
   */
  public UnknownSyncPointException(String syncId, long generation, String store) {
    super(
        "Sync point \"%s\" in %s has no generation %d. It has not started, or its history has been deleted."
            .formatted(syncId, store, generation));
  }
}
