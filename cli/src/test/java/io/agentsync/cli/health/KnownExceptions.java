package io.agentsync.cli.health;

/** The exceptions to the properties of {@link StoriesTest}, which released behavior requires. */
final class KnownExceptions {
  private KnownExceptions() {}

  /**
   * In a job, {@code exec} fails its agent after a signal, so that no lead keeps waiting for it.
   */
  static boolean stopIsFailure(Plot.Setting setting) {
    return setting.isUnderExec() && setting.inJob();
  }

  /**
   * Outside a job, {@code exec} leaves standard error to its command, and stores only the exit
   * code.
   */
  static boolean storesNoError(Plot.Setting setting) {
    return setting.isUnderExec() && !setting.inJob();
  }

  /**
   * In a job, a wait that has failed without an agent is the only alarm about that agent (JOB-9).
   */
  static boolean waitAnswersFor(Plot.Setting setting, boolean missedAWait) {
    return setting.inJob() && missedAWait;
  }

  /**
   * Outside a job, blocks with the same error are one problem. Other agents stay registered, and
   * are one each.
   */
  static boolean mergesErrors(Plot plot) {
    return !plot.setting.inJob() && plot.hasSharedAnError();
  }

  /**
   * An agent that passes on a failed wait keeps the status {@code ERROR}, unless it is a block, or
   * a class in a job.
   */
  private static boolean staysInError(Plot plot) {
    return plot.hasPassedOnAFailure();
  }

  /**
   * A wait blames a block's exception until it registers again. Any other agent that a
   * cleanup removes has just left.
   */
  private static boolean outlastsCleanup(Plot plot) {
    return plot.hasAwaitedARemovedFailure();
  }

  /**
   * A failed agent that a cleanup has removed has left, so its next start may begin a new run,
   * whose other agents get 30 seconds to start. A block that has thrown has only been restarted
   * (R-6).
   */
  private static boolean beginsANewRun(Plot plot) {
    return plot.hasCheckedANewRunEarly();
  }

  /**
   * A block's exception fails a wait immediately, whereas other agents have time to restart.
   */
  private static boolean hasNoGrace(Plot plot) {
    return plot.hasRepairedInGrace();
  }

  /**
   * The cleanup of a job deletes a dead Java agent's heartbeats (JOB-8). Its death then counts from
   * its last record, so a relapse is mailed up to a minute earlier than under {@code exec}.
   */
  private static boolean losesTimeOfDeath(Plot plot) {
    return plot.hasReopenedSoonAfterADeath();
  }

  /**
   * {@code phases} reports each phase as a step, which shows when a pause is unusually long. A Java
   * member has only the steps that it reports itself.
   */
  private static boolean needsReportedSteps(Plot plot) {
    return plot.hasPausedUnusually();
  }

  /** Returns whether the kind of agent matters for the rest of a story. */
  static boolean kindMatters(Plot plot) {
    return staysInError(plot)
        || hasNoGrace(plot)
        || needsReportedSteps(plot)
        || losesTimeOfDeath(plot)
        || (storesNoError(plot.setting) && plot.hasChangedAnError())
        || outlastsCleanup(plot)
        || beginsANewRun(plot)
        || mergesErrors(plot)
        || (stopIsFailure(plot.setting) && plot.hasStoppedAnAgent());
  }
}
