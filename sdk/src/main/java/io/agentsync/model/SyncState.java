package io.agentsync.model;

/** The state of a sync point's newest generation. */
public enum SyncState {
  /** The generation has been declared, but no agent has arrived, so it has no deadline yet. */
  READY,
  /** Some agents have arrived and are waiting for the rest. */
  SYNCING,
  /** The generation ended with {@link SyncOutcome#COMPLETED} or {@link SyncOutcome#FORCED}. */
  COMPLETED,
  /** The generation ended with any other outcome. */
  ERROR
}
