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
  /**
   * An agent has reported an error, or has arrived with {@link ArrivalStatus#FAILED}.
   *
   * <p>A gather with a grace period for retries is waiting for the worker to start again. That is
   * not an alarm, and needs no action if a launcher retries the worker.
   */
  FAILED,
  /**
   * An agent died after arriving, and its arrival has not been withdrawn yet. That happens before
   * the wait can succeed, unless the arrival is meant to last, as at a phase.
   *
   * <p>In a gather, a lead has died. No result is lost, so restart the lead.
   */
  DIED_WAITING,
  /** A missing agent has been deregistered. */
  LEFT,
  /**
   * A missing agent has never been seen in the store.
   *
   * <p>In a gather, the worker has not started on this gather. It may be queued, so this is a
   * warning only once the gather stands still.
   */
  NEVER_STARTED,
  /**
   * A missing agent has never been seen, but one with a similar name has, which suggests a typo.
   *
   * <p>In a gather, a worker with a similar name has started or delivered instead. Have it deliver
   * under the name that the lead asked for.
   */
  MISSPELT_AGENT,
  /**
   * Members of one team are waiting at two sync points with similar IDs, which suggests a typo.
   *
   * <p>In a gather, the worker has used a similar ID, which has no lead. Fix the typo and deliver
   * again.
   */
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
  /**
   * A missing agent is running and has not arrived yet.
   *
   * <p>In a fan-out, the worker may be queued for a thread, in which case the cause says so. If no
   * worker has been running for 30 seconds, check the executor.
   *
   * <p>If a lead gave only a number of workers, this kind, {@link #DEADLINE_NEAR} and {@link
   * #DEADLINE_PASSED} name no agent. The cause says how many workers have neither started nor
   * delivered, so check that enough were started.
   */
  BUSY,
  /**
   * The generation was aborted, for example by an operator or because its quorum became
   * unreachable.
   */
  ABORTED,
  /** Some records of the sync point cannot be read. */
  DAMAGED,
  /**
   * A missing agent is waiting at a sync point with the same ID, but not in the same run.
   *
   * <p>In a gather, the worker has used the same ID in another run, where there is no lead. A
   * delivery there remains evidence until it is collected. If the lead is in a job, the worker has
   * used no job, or a run with the job's name. Give every agent the same job or run, and deliver
   * again.
   */
  OTHER_RUN,
  /**
   * A call replayed an outcome from earlier in the same run. Unless the agent was restarted, the
   * run name has been reused.
   */
  RUN_USED_AGAIN,
  /**
   * A missing agent was at the sync point earlier, but is no longer waiting there. If the waiting
   * agents came too late for it, the cause of their failed wait names them instead.
   */
  GONE_ON,
  /** A missing agent's process is suspended, for example by Ctrl-Z. */
  STOPPED,
  /** Several processes have arrived under the same agent name. */
  DUPLICATE_AGENT,
  /**
   * An agent is waiting for a different spelling of its own name.
   *
   * <p>In a gather, a lead is one of its own workers, and has not delivered. Deliver before
   * gathering.
   */
  WAITS_FOR_ITSELF
}
