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
   * Returns the warning for an arrival that has brought a new payload to a completed generation.
   *
   * @param generation the sync point with the generation's number, as in {@code review#1}
   */
  public static String ofLostPayload(Scope scope, String agent, String generation) {
    return "%s already completed %s, so that outcome is replayed, and the new payload was not sent. %s."
        .formatted(agent, scope.inLog(generation), howToRepeat(scope));
  }
}
