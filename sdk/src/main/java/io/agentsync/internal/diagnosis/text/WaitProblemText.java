package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.WaitProblem;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Aborted;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Canceled;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Damaged;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Deadlock;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Incomplete;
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
record WaitProblemText(CauseText text) implements WaitProblem.Visitor<Wording> {

  private static final String SAME_ORDER =
      "Make sure that all agents use these sync points in the same order and the same number of times";

  @Override
  public Wording visit(Deadlock reason) {
    return new Wording(
        waitingForEachOther(),
        "each %s blocked at a sync point that needs %s"
            .formatted(
                text.isOrWas(),
                text.cause().agents().size() == 2 ? "the other" : "one of the others"),
        text.over() ? SAME_ORDER : "");
  }

  @Override
  public Wording visit(OutOfStep reason) {
    if (reason.restarted().isEmpty()) {
      return new Wording(
          waitingForEachOther(),
          "they %s at different places in a loop, so a repair would last for one round only"
              .formatted(text.be()),
          SAME_ORDER + ", and restart the whole team");
    }
    List<String> restarted = reason.restarted().known();
    boolean one = restarted.size() == 1 && !reason.restarted().cut();
    List<String> places =
        text.cause().waits().stream()
            .filter(it -> !Collections.disjoint(it.missing(), restarted))
            .map(Wait::syncId)
            .toList();
    return new Wording(
        Text.format(
            "%s: %s %s restarted and began again at %s",
            deadlock(), text.some(reason.restarted()), one ? "was" : "were", reason.syncId()),
        "the rest of the team %s waiting for %s %s"
            .formatted(
                text.isOrWas(),
                one ? "it" : "them",
                places.isEmpty() ? "at another sync point" : "at " + Phrases.some(places)),
        "Restart the whole team, and stop every agent before you start any. "
            + CauseText.USE_PHASES);
  }

  @Override
  public Wording visit(RepeatedPhase reason) {
    return new Wording(
        waitingForEachOther(),
        "they meet inside the phase %s, which only some of them have had to repeat after a restart"
            .formatted(reason.phase()),
        text.over()
            ? "Abort the wait at %s, so that every member does that phase again, and restart the whole team"
                .formatted(reason.phase())
            : "");
  }

  private Text waitingForEachOther() {
    return Text.format("%s: %s %s waiting for each other", deadlock(), text.agents(), text.be());
  }

  private String deadlock() {
    return text.over() || text.severity() == Severity.ERROR ? "deadlock" : "possible deadlock";
  }

  @Override
  public Wording visit(Aborted reason) {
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

  @Override
  public Wording visit(Canceled reason) {
    return new Wording(
        "%s was canceled by %s"
            .formatted(text.scope().job().map("job "::concat).orElse("the job"), reason.actor()),
        Text.quote(Phrases.reason(reason.note().map(CauseFacts::line))),
        "Nothing needs repair. To do the work after all, use a new job ID");
  }

  @Override
  public Wording visit(Damaged reason) {
    return new Wording(reason.syncId() + " has damaged records", reason.problem(), "");
  }

  @Override
  public Wording visit(Paused reason) {
    return new Wording(
        text.headline("did not run for " + Phrases.time(reason.length())),
        Text.format(
            "%s process was suspended or paused, for example by Ctrl-Z or a long garbage collection, and the deadline passed meanwhile%s",
            text.isOwnPause() ? "this" : text.agree("its", "their"),
            text.say("; still missing: %s", text.all(reason.missing()))),
        Text.of("Find out what paused ", text.agents()));
  }

  @Override
  public Wording visit(Outage reason) {
    return new Wording(
        "an outage made the store unreachable for at least " + Phrases.time(reason.length()),
        Text.of(
            "the deadline passed before all agents could reconnect; still missing: ",
            text.agents(),
            text.say("; tried to arrive during the outage: %s", text.all(reason.calling()))),
        "Check that the server is running and reachable");
  }

  @Override
  public Wording visit(Incomplete reason) {
    return new Wording(
        Text.format(
            "the recorded cause%s is %s", text.say(" for %s", text.agents()), reason.kind()),
        "its details are missing from the record",
        "Check the logs of the agents");
  }
}
