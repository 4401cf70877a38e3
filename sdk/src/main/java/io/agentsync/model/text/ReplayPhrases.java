package io.agentsync.model.text;

/** The sentences about replayed barriers that the SDK and the tool share. */
public final class ReplayPhrases {

  private ReplayPhrases() {}

  /** Says how to get past the outcomes that a job or run remembers, without a final period. */
  public static String howToRepeat(Scope scope) {
    return "To repeat the work or to do new work, run all agents with a new "
        + (scope.isJob() ? "job ID" : "run name");
  }

  /**
   * Returns the error for a replay in a job that has completed.
   *
   * @param culprit the agent that has brought another payload, or else a teammate that was refused
   */
  public static String ofRefusal(Scope job, String syncId, String agent, String culprit) {
    return "%s cannot replay %s, because job %s has already completed, and %s. %s. To get the stored outcome anyway, run the whole program under resume."
        .formatted(
            agent,
            syncId,
            job.id(),
            culprit.equals(agent)
                ? "this payload differs from the stored one"
                : "its teammate " + culprit + " has just been refused",
            howToRepeat(job));
  }

  /**
   * Returns the warning for an arrival that has brought a new payload to a completed generation.
   *
   * @param generation the sync point with the generation's number, as in {@code review#1}
   */
  public static String ofLostPayload(Scope scope, String agent, String generation) {
    return "%s already completed %s, so that outcome is replayed, and the new payload was not sent. %s."
        .formatted(agent, scope.inLog(generation), howToRepeat(scope));
  }
}
