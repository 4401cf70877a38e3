package io.agentsync.model;

/**
 * Whether an agent is running, judging by its process and its heartbeats. For what the agent itself
 * reports, see {@link AgentStatus}.
 */
public enum Liveness {
  /** The agent is running, and any heartbeats expected from it are on time. */
  ALIVE,
  /** The agent's last heartbeat was more than 30 seconds ago. */
  LATE,
  /**
   * The agent's last heartbeat was more than 60 seconds ago, or the {@code sync-diag exec} that
   * sent its heartbeats has ended. It may be stuck or dead.
   */
  SUSPECT,
  /** There is proof that the agent's process has exited. */
  DEAD,
  /** There is not enough evidence to tell whether the agent is running. */
  UNKNOWN
}
