package io.agentsync.model;

/** The kinds of causes for which agents wait, or have waited in vain. */
public enum CauseKind {
  // A new value is found by AbsentAgents, or by RootCauses if it lies in no single agent.

  /** An agent needs a permission or an answer of a person. */
  NEEDS_PERSON,
  /** Agents wait for each other at different sync points. */
  DEADLOCK,
  /** An agent has died. */
  DIED,
  /** An agent has reported an error. */
  FAILED,
  /** An agent has arrived, and has died since: it will miss the result. */
  DIED_WAITING,
  /** An agent was deregistered. */
  LEFT,
  /** Nothing is known of an agent. */
  NEVER_STARTED,
  /** No agent has that name, but one has a similar name. */
  MISSPELT_AGENT,
  /** The same agents wait at two sync points with similar ids. */
  MISSPELT_SYNC_POINT,
  /** An agent was refused, since it expected other agents than the others. */
  DIFFERENT_SETS,
  /** The same agent was missing in several generations, one after the other. */
  FAILS_REPEATEDLY,
  /** The timeout is shorter than what the sync point usually takes. */
  TIMEOUT_TOO_SHORT,
  /** The deadline has passed, without any other cause. */
  DEADLINE_PASSED,
  /** The deadline is near, and an agent that seems well is still missing. */
  DEADLINE_NEAR,
  /** An agent has given no sign of life for a while. */
  SILENT,
  /** An agent lives, and has not arrived yet. */
  BUSY,
  /** An operator or an agent ended a generation as failed. */
  ABORTED,
  /** Records of a sync point cannot be read. */
  DAMAGED,
  /** An agent waits at the same sync point in another run, or in none. */
  OTHER_RUN,
  /** A call has got the outcome that its agent had completed earlier in the same run. */
  RUN_USED_AGAIN,
  /** An agent has waited, and has gone on without the agents that now wait for it. */
  GONE_ON,
  /** The process of an agent is stopped, as by Ctrl-Z. */
  STOPPED,
  /** Several processes have arrived as one agent. */
  DUPLICATE_AGENT,
  /** An agent waits for another spelling of its own name. */
  WAITS_FOR_ITSELF
}
