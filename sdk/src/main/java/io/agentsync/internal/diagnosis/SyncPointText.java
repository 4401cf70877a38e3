package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.Severity;

/** Words the causes that do not concern a single missing agent. */
final class SyncPointText {

  /** The actor in records that agent-sync writes on its own, for example after a reboot. */
  private static final String NO_OPERATOR = "agent-sync";

  private SyncPointText() {}

  static Wording deadlock(CauseText text) {
    String message =
        "%s: %s waiting for each other"
            .formatted(
                text.over() || text.severity() == Severity.ERROR ? "deadlock" : "possible deadlock",
                text.agentsAre());
    String evidence =
        "each %s blocked at a sync point that needs %s"
            .formatted(
                text.isOrWas(),
                text.cause().agents().size() == 2 ? "the other" : "one of the others");
    String advice =
        text.over()
            ? "Make sure that all agents use these sync points in the same order and the same number of times"
            : "";
    return new Wording(message, evidence, advice);
  }

  static Wording aborted(CauseText text) {
    String message = "aborted" + text.say(" by %s", Fact.NAME);
    String evidence = Phrases.reason(text.cause().get(Fact.TEXT));
    String advice =
        text.cause()
            .get(Fact.NAME)
            .filter(actor -> !actor.equals(NO_OPERATOR))
            .map("Check with %s that it is safe to continue"::formatted)
            .orElse("Check that it is safe to continue");
    return new Wording(message, evidence, advice);
  }

  static Wording damaged(CauseText text) {
    String message = text.fact(Fact.POINT) + " has damaged records";
    String evidence = Phrases.reason(text.cause().get(Fact.TEXT));
    String advice = "";
    return new Wording(message, evidence, advice);
  }
}
