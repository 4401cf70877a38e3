package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.WaitProblem;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Aborted;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Canceled;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Cycle;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Cycle.Proof;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Damaged;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Deadlock;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Incomplete;
import io.agentsync.internal.diagnosis.reason.WaitProblem.MissedFailure;
import io.agentsync.internal.diagnosis.reason.WaitProblem.OutOfStep;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Outage;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Paused;
import io.agentsync.internal.diagnosis.reason.WaitProblem.RepeatedPhase;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Wait;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Words the reasons of a {@link WaitProblem}. */
record WaitProblemText(CauseText text) {

  private static final String SAME_ORDER =
      "Make sure that all agents use these sync points in the same order and the same number of times";

  static final String SAME_ID =
      "If the agents should meet at one sync point, check that they all use the same ID.";

  Wording of(WaitProblem reason) {
    return switch (reason) {
      case Deadlock it -> {
        String advice = it.untried() ? SAME_ID + " " + SAME_ORDER : SAME_ORDER;
        yield new Wording(waitingForEachOther(it), cycle(it), text.over() ? advice : "");
      }
      case OutOfStep it -> outOfStep(it);
      case RepeatedPhase it -> repeatedPhase(it);
      case MissedFailure it -> missedFailure(it);
      case Aborted it -> aborted(it);
      case Canceled it -> canceled(it);
      case Damaged it -> new Wording(it.syncId() + " has damaged records", it.problem(), "");
      case Paused it -> paused(it);
      case Outage it -> outage(it);
      case Incomplete it -> incomplete(it);
    };
  }

  private Wording outOfStep(OutOfStep reason) {
    if (reason.restarted().isEmpty()) {
      return new Wording(
          waitingForEachOther(reason),
          cycle(reason) + "; they have passed these sync points before",
          SAME_ORDER + ", and restart the whole team, because a repair lasts for one round only");
    }
    List<String> restarted = reason.restarted().known();
    boolean one = restarted.size() == 1 && !reason.restarted().cut();
    List<String> places =
        text.cause().waits().stream()
            .filter(it -> !Collections.disjoint(it.missing(), restarted))
            .map(Wait::syncId)
            .toList();
    Text who = text.some(reason.restarted());
    return new Wording(
        Text.format(
            "%s%s %s waiting at %s again",
            label(reason),
            who,
            one ? text.isOrWas() : text.over() ? "were" : "are",
            reason.syncId()),
        "the rest of the team has passed that sync point, and %s waiting for %s %s"
            .formatted(
                text.isOrWas(),
                one ? "it" : "them",
                places.isEmpty() ? "elsewhere" : "at " + Phrases.some(places)),
        reason.beforePhases() && !text.over()
            ? Text.EMPTY
            : Text.format(
                "If %s %s restarted, restart the whole team, and stop every agent before you start any",
                who, one ? "was" : "were"));
  }

  private Wording repeatedPhase(RepeatedPhase reason) {
    return new Wording(
        waitingForEachOther(reason),
        cycle(reason),
        text.over()
            ? "If a restart has led to this, abort the wait at %s, so that every member does that phase again, and restart the whole team"
                .formatted(reason.phase())
            : "");
  }

  private Wording missedFailure(MissedFailure reason) {
    Text reporter = Text.agent(reason.reporter());
    Text late = text.some(reason.missedBy());
    return new Wording(
        Text.format(
            "%s reported status FAILED at %s%s, which %s missed",
            reporter, reason.syncId(), text.say(" (%s)", reason.error()), late),
        Text.format(
            "%s arrived only after that report had ended the generation%s; %s",
            late, text.when(reason.at()), waitingForEachOther(reason)),
        text.over() ? Text.format("Fix the error in %s", reporter) : Text.EMPTY);
  }

  private Text waitingForEachOther(Cycle reason) {
    return Text.format("%s%s %s waiting for each other", label(reason), text.agents(), text.be());
  }

  private String cycle(Cycle reason) {
    return "each %s at a sync point that needs %s%s"
        .formatted(
            reason.proof() == Proof.ALL_BLOCKED
                ? text.isOrWas() + " blocked"
                : text.over() ? "had arrived" : "has arrived",
            text.cause().agents().size() == 2 ? "the other" : "one of the others",
            wayOut(reason));
  }

  private String wayOut(Cycle reason) {
    if (reason.proof() == Proof.UNSEEN) {
      return ", but one of them %s started virtual threads that could not be examined"
          .formatted(text.over() ? "had" : "has");
    }
    return !text.over() && text.severity() == Severity.INFO
        ? ", but one of them is still working and may yet arrive"
        : "";
  }

  private static String label(Cycle reason) {
    return reason.proof() == Proof.ALL_BLOCKED ? "deadlock: " : "";
  }

  private Wording aborted(Aborted reason) {
    if (reason.actor().isEmpty() && text.occasion() == CauseText.Occasion.EARLIER_ATTEMPT) {
      return new Wording(
          "replaced by a new attempt", Text.quote(Phrases.reason(reason.note())), "");
    }
    Optional<String> operator = reason.actor().filter(actor -> !actor.equals(End.BY_LIBRARY));
    return new Wording(
        Text.of("aborted", text.say(" by %s", reason.actor().map(Text::agent).orElse(Text.EMPTY))),
        Text.quote(Phrases.reason(reason.note().map(CauseFacts::line))),
        Text.format(
            "Check%s that it is safe to continue",
            text.say(" with %s", operator.map(Text::agent).orElse(Text.EMPTY))));
  }

  private Wording canceled(Canceled reason) {
    return new Wording(
        "%s was canceled by %s"
            .formatted(text.scope().job().map("job "::concat).orElse("the job"), reason.actor()),
        Text.quote(Phrases.reason(reason.note().map(CauseFacts::line))),
        "Nothing needs repair. To do the work after all, use a new job ID");
  }

  private Wording paused(Paused reason) {
    return new Wording(
        text.headline("did not run for " + Phrases.time(reason.length())),
        Text.format(
            "%s process was suspended or paused, for example by Ctrl-Z or a long garbage collection, and the deadline passed meanwhile%s",
            text.isOwnPause() ? "this" : text.agree("its", "their"),
            text.say("; still missing: %s", text.all(reason.missing()))),
        Text.format(
            "Check what paused %s, such as a debugger, and whether the missing agents were running",
            text.agents()));
  }

  private Wording outage(Outage reason) {
    return new Wording(
        "an outage made the store unreachable for at least " + Phrases.time(reason.length()),
        Text.of(
            "the deadline passed before all agents could reconnect; still missing: ",
            text.agents(),
            text.say("; tried to arrive during the outage: %s", text.all(reason.calling()))),
        "Check that the server is running and reachable");
  }

  private Wording incomplete(Incomplete reason) {
    return new Wording(
        Text.format(
            "the recorded cause%s is %s", text.say(" for %s", text.agents()), reason.kind()),
        "its details are missing from the record",
        "Check the logs of the agents");
  }
}
