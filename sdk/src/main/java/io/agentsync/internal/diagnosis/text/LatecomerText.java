package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.EarlierWait.GoneOn;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Instant;

/** Words a wait for which the waiting agents came too late. */
record LatecomerText(CauseText text, Latecomer reason) {

  private static final String USE_A_RUN =
      "the job a run name (AGENT_SYNC_RUN or --run), so that a latecomer receives the outcome that it missed (in a loop, a script also needs --round, or else the phases subcommand)";

  Wording wording() {
    GoneOn missed = reason.missed();
    Text late = text.some(reason.late());
    if (reason.inTurn()) {
      return inTurn(late);
    }
    return missed.outcome().success() ? afterSuccess(missed, late) : afterFailure(missed, late);
  }

  /** No timeout would be long enough. */
  private Wording inTurn(Text late) {
    return new Wording(
        Text.format("%s arrived only after %s had stopped waiting", late, text.agents()),
        Text.format(
            "the agents share one process, and generation %s timed out just before that arrival",
            reason.missed().generation()),
        "Give every agent its own thread, so that they wait at the same time");
  }

  private Wording afterFailure(GoneOn missed, Text late) {
    boolean timedOut = missed.outcome() == SyncOutcome.TIMED_OUT;
    Advice advice;
    if (!text.over()) {
      advice = Advice.manual(Text.format("Have %s retry", text.agents()));
    } else if (timedOut) {
      advice = Wording.longerTimeout(Text.format("Start %s earlier or use a longer timeout", late));
    } else {
      advice =
          Advice.manual(Text.format("Restart %s sooner or use a longer loss grace period", late));
    }
    return new Wording(
        Text.format(
            "%s arrived %s generation %s had %s",
            late, after(), missed.generation(), timedOut ? "timed out" : "ended"),
        Text.format(
            "%s had been waiting at %s, but stopped%s",
            text.agents(), missed.syncId(), text.when(missed.ended())),
        advice);
  }

  private Wording afterSuccess(GoneOn missed, Text late) {
    return new Wording(
        text.headline(Text.format("completed generation %s without %s", missed.generation(), late)),
        Text.format(
            "that generation of %s ended with %s%s, and %s arrived %s that",
            missed.syncId(), missed.outcome(), text.when(missed.ended()), late, after()),
        text.over()
            ? "Give " + USE_A_RUN
            : Text.format(
                "Unless %s %s going to arrive again, stop %s. Next time, give %s",
                text.agents(), text.be(), late, USE_A_RUN));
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
