package io.agentsync.model;

/** How an agent's own work went, as reported when the agent arrives. */
public enum ArrivalStatus {
  /** The work succeeded. */
  OK,
  /** The work failed. This aborts the generation or, with a quorum, counts as {@link #ABSTAIN}. */
  FAILED,
  /** The agent counts as having arrived, but does not count toward a quorum. */
  ABSTAIN
}
