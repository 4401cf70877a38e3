package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.EarlierWait.GoneOn;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.Style;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Instant;

/** Words a wait for which the waiting agents came too late. */
record LatecomerText(CauseText text, Latecomer reason) {

  private static final String ONLY_SHARED =
      "scripts get the first outcome only in a shared job or run";

  Wording wording() {
    GoneOn missed = reason.missed();
    Text late = text.some(reason.late());
    if (reason.inTurn()) {
      return inTurn(late);
    }
    return missed.outcome().success() ? afterSuccess(missed, late) : afterFailure(missed, late);
  }

  /** Returns whether the missed generation has failed before its deadline. */
  static boolean followsLoss(Latecomer reason) {
    SyncOutcome outcome = reason.missed().outcome();
    return !reason.inTurn() && !outcome.success() && outcome != SyncOutcome.TIMED_OUT;
  }

  /** No timeout would be long enough. */
  private Wording inTurn(Text late) {
    return new Wording(
        Text.format("%s arrived only after %s had stopped waiting", late, text.agents()),
        Text.format(
            "that arrival came from the same thread as one in generation %s, so the agents waited in turn",
            reason.missed().generation()),
        "If that thread runs one agent after another, give every agent its own thread, as Agents.executeAll does");
  }

  private Wording afterFailure(GoneOn missed, Text late) {
    boolean timedOut = missed.outcome() == SyncOutcome.TIMED_OUT;
    Advice advice;
    if (!text.over()) {
      advice = EarlierWaitText.retry(text);
    } else if (timedOut) {
      advice =
          Wording.longerTimeout(
              Text.format(
                  "Unless that was an earlier run, start %s earlier or use a longer timeout",
                  late));
    } else {
      advice = Advice.manual("Restart a lost agent sooner or use a longer loss grace period");
    }
    return new Wording(
        Text.format(
            "%s arrived %s generation %s had %s",
            late, after(), missed.generation(), timedOut ? "timed out" : "ended"),
        Text.format(
            "%s had been waiting at %s, in a generation that ended%s",
            text.agents(), missed.syncId(), text.when(missed.ended())),
        advice);
  }

  private Wording afterSuccess(GoneOn missed, Text late) {
    return new Wording(
        text.headline(Text.format("completed generation %s without %s", missed.generation(), late)),
        Text.format(
            "that generation of %s ended with %s%s, and %s arrived %s that",
            missed.syncId(), missed.outcome(), text.when(missed.ended()), late, after()),
        adviceAfterSuccess(late));
  }

  /** Each call of a script begins anew (SP-3), so starting the scripts together does not help. */
  private Text adviceAfterSuccess(Text late) {
    Style style = text.cause().style();
    boolean mayBeScript = reason.followsCompletion() && style != Style.JAVA;
    if (!text.over()) {
      return Text.format(
          "Unless %s %s going to arrive again, stop %s%s",
          text.agents(), text.be(), late, mayBeScript ? ". Late " + ONLY_SHARED : "");
    } else if (!mayBeScript) {
      return Text.format("Start %s together with %s", late, text.agents());
    }
    return style == Style.SCRIPT
        ? Text.of("Late ", ONLY_SHARED, ". Give every agent the same new --job or --run")
        : Text.format("Start %s together with %s (late %s)", late, text.agents(), ONLY_SHARED);
  }

  /** Returns a phrase such as {@code 3s after}. */
  private String after() {
    Instant end = reason.missed().ended().orElse(Instant.MAX);
    return reason
        .arrived()
        .filter(end::isBefore)
        .map(arrival -> Phrases.since(end, arrival) + " after")
        .orElse("just after");
  }
}
