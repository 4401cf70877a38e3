package io.agentsync.internal.diagnosis.reason;

/** What an agent would do if it were restarted while the rest of its team keeps running. */
public enum AfterRestart {
  /** Nothing shows that its team is in a loop. */
  UNKNOWN,
  /** It continues where its team is (SP-23). */
  REJOINS,
  /** It begins at its first sync point, while the others may be waiting at a later one. */
  STARTS_OVER,
  /** It goes through all rounds that its job or run has completed (SP-4). */
  REPLAYS,
  /** It rejoins, but waits for the rest of its team, none of which is running either. */
  WAITS_ALONE,
  /** It repeats a meeting inside its phase, although the other agent has finished that phase. */
  DEADLOCKS;

  /** Returns whether the advice for a reason may be to restart its agents. */
  public static boolean mattersFor(Reason reason) {
    return reason instanceof EndedAgent
        || reason instanceof RunningAgent.Stuck
        || reason instanceof RunningAgent.NoHeartbeat
        || reason instanceof RunningAgent.ExecEnded
        || reason.work().lastProcess() == LastProcess.KILLED
        || reason instanceof RunningAgent.FailsRepeatedly;
  }
}
