package io.agentsync.internal.history;

/**
 * A time in which an agent was missing or waiting at a barrier, in nanoseconds since the {@link
 * WaitCharges#origin} of that wait.
 *
 * @param arrived when a missing agent has arrived; {@link #NEVER} in all other cases
 */
public record AgentSpan(String agent, Kind kind, long from, long until, long arrived) {

  static final long NEVER = Long.MAX_VALUE;

  /** What the agent was doing. */
  public enum Kind {
    MISSING,
    WAITING,
    /** It counts as waiting, but passes nothing on, like the caller of {@code arrive}. */
    ARRIVED
  }
}
