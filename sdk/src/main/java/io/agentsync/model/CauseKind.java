package io.agentsync.model;

/**
 * Classifies a {@link Cause}: the reason why agents are waiting, or why their wait failed.
 *
 * <p>This enum is the part of a cause that programs can rely on. {@code sync-diag} prints the same
 * names in its JSON output, and {@code docs/causes.md} describes what to do about each kind.
 */
public enum CauseKind {
  // AbsentAgents detects the kinds that concern one agent, and RootCauses detects the rest.
  // CauseTraits has a row for each kind.

  /** An agent is waiting for a person to grant a permission or answer a question. */
  NEEDS_PERSON,
  /** Agents are waiting for each other at different sync points. */
  DEADLOCK,
  /** A missing agent's process has died. */
  DIED,
  /** An agent has reported an error, or has arrived with {@link ArrivalStatus#FAILED}. */
  FAILED,
  /** An agent died after arriving. Its arrival still counts, but it will not receive the result. */
  DIED_WAITING,
  /** A missing agent has been deregistered. */
  LEFT,
  /** A missing agent has never been seen in the store. */
  NEVER_STARTED,
  /**
   * A missing agent has never been seen, but one with a similar name has, which suggests a typo.
   */
  MISSPELT_AGENT,
  /** Members of one team are waiting at two sync points with similar IDs, which suggests a typo. */
  MISSPELT_SYNC_POINT,
  /** An agent's arrival was rejected because it specified a different team or quorum. */
  DIFFERENT_SETS,
  /** The same agent has been missing from several consecutive generations. */
  FAILS_REPEATEDLY,
  /** The timeout is shorter than the time that the sync point usually takes. */
  TIMEOUT_TOO_SHORT,
  /** The deadline has passed, and no more specific cause was found. */
  DEADLINE_PASSED,
  /** The deadline is approaching, and a running agent has not arrived yet. */
  DEADLINE_NEAR,
  /**
   * A missing agent has stopped sending heartbeats, or appears to be stuck: its thread is
   * deadlocked, a step is overdue, or it has made no progress for unusually long.
   */
  SILENT,
  /** A missing agent is running and has not arrived yet. */
  BUSY,
  /**
   * The generation was aborted, for example by an operator or because its quorum became
   * unreachable.
   */
  ABORTED,
  /** Some records of the sync point cannot be read. */
  DAMAGED,
  /** A missing agent is waiting at a sync point with the same ID, but not in the same run. */
  OTHER_RUN,
  /**
   * A call replayed an outcome from earlier in the same run. Unless the agent was restarted, the
   * run name has been reused.
   */
  RUN_USED_AGAIN,
  /** A missing agent was at the sync point earlier, but is no longer waiting there. */
  GONE_ON,
  /** A missing agent's process is suspended, for example by Ctrl-Z. */
  STOPPED,
  /** Several processes have arrived under the same agent name. */
  DUPLICATE_AGENT,
  /** An agent is waiting for a different spelling of its own name. */
  WAITS_FOR_ITSELF
}
