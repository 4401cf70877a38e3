package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.SyncOutcome;

/** Words the causes of {@link LatecomerRules}. */
final class LatecomerText {

  private static final String USE_A_RUN =
      "the job a run name (AGENT_SYNC_RUN or --run), so that a latecomer receives the outcome that it missed";

  private LatecomerText() {}

  static Wording of(CauseText text) {
    String outcome = text.fact(Fact.OUTCOME);
    if (outcome.equals(SyncOutcome.COMPLETED.name()) || outcome.equals(SyncOutcome.FORCED.name())) {
      return afterSuccess(text);
    }
    boolean timedOut = outcome.equals(SyncOutcome.TIMED_OUT.name());
    String message =
        "%s arrived %s generation %s had %s"
            .formatted(
                latecomers(text),
                after(text),
                text.fact(Fact.GENERATION),
                timedOut ? "timed out" : "ended");
    String evidence =
        "%s had been waiting at %s, but stopped%s"
            .formatted(text.agents(), text.fact(Fact.POINT), text.when(Fact.SINCE));
    if (text.has(Fact.POOL)) {
      return ThreadPoolText.latecomers(text, latecomers(text), message, evidence);
    }
    String advice;
    if (!text.over()) {
      advice = "Have %s retry".formatted(text.agents());
    } else if (timedOut) {
      advice =
          "Start %s earlier or give %s a longer timeout".formatted(latecomers(text), text.agents());
    } else {
      advice =
          "Restart %s sooner or give %s a longer loss grace period"
              .formatted(latecomers(text), text.agents());
    }
    return new Wording(message, evidence, advice);
  }

  private static Wording afterSuccess(CauseText text) {
    String message =
        "%s completed generation %s without %s"
            .formatted(text.agents(), text.fact(Fact.GENERATION), latecomers(text));
    String evidence =
        "that generation of %s ended with %s%s, and %s arrived %s that"
            .formatted(
                text.fact(Fact.POINT),
                text.fact(Fact.OUTCOME),
                text.when(Fact.SINCE),
                latecomers(text),
                after(text));
    String advice =
        text.over()
            ? "Give " + USE_A_RUN
            : "Unless %s going to arrive again, stop %s. Next time, give %s"
                .formatted(text.agentsAre(), latecomers(text), USE_A_RUN);
    return new Wording(message, evidence, advice);
  }

  private static String latecomers(CauseText text) {
    return Phrases.some(text.names(Fact.LATE));
  }

  /** Returns a phrase such as {@code 3s after}. */
  private static String after(CauseText text) {
    return text.instant(Fact.SINCE)
        .flatMap(
            end ->
                text.instant(Fact.BEGAN)
                    .filter(end::isBefore)
                    .map(arrival -> Phrases.since(end, arrival) + " after"))
        .orElse("just after");
  }
}
