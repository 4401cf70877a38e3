package io.agentsync.model;

/**
 * How a generation or a single call ended.
 *
 * <p>All agents of a generation receive the same outcome, except for {@link #WITHDRAWN} and {@link
 * #MISMATCH}, which apply to one call only.
 */
public enum SyncOutcome {
  /** Every required agent arrived or was excused, or the quorum was reached. */
  COMPLETED(true),
  /**
   * The generation was completed without its missing agents, either by an operator or because
   * {@linkplain SyncOptions.Builder#atLeast enough agents} had arrived by the deadline.
   */
  FORCED(true),
  /**
   * The deadline passed while agents were still missing. A call also gets this on its own if its
   * timeout passes while it is waiting for a sign of life, or for a teammate that has been started
   * again. Its agent has then not arrived, and a retry is for the same generation.
   */
  TIMED_OUT(false),
  /**
   * The generation was ended early, for example because an agent reported a failure, an operator
   * aborted it, or all agents withdrew.
   */
  ABORTED(false),
  /**
   * A missing agent died or was deregistered, and did not return within the {@linkplain
   * SyncOptions.Builder#lossGrace grace period}.
   */
  AGENT_LOST(false),
  /** The caller gave up before the generation ended. Any other agents keep waiting. */
  WITHDRAWN(false),
  /**
   * The arrival was rejected because it specified a different quorum, or an agent that the
   * generation does not require.
   */
  MISMATCH(false);

  private final boolean success;

  SyncOutcome(boolean success) {
    this.success = success;
  }

  /**
   * Returns true if this is an outcome of a whole generation, or false if it applies to one call
   * only.
   */
  public boolean ofGeneration() {
    return this != WITHDRAWN && this != MISMATCH;
  }

  /**
   * Returns whether the agents may continue, which is true for {@link #COMPLETED} and {@link
   * #FORCED}.
   */
  public boolean success() {
    return success;
  }
}
