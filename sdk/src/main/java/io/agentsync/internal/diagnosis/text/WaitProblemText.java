package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.WaitProblem;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Aborted;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Canceled;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Damaged;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Deadlock;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Incomplete;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Outage;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Paused;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Phrases;
import java.util.Optional;

/** Words the reasons of a {@link WaitProblem}. */
record WaitProblemText(CauseText text) implements WaitProblem.Visitor<Wording> {

  /** The actor in records that agent-sync writes on its own, for example after a reboot. */
  private static final String NO_OPERATOR = "agent-sync";

  @Override
  public Wording visit(Deadlock reason) {
    boolean certain = text.over() || text.severity() == Severity.ERROR;
    return new Wording(
        "%s: %s %s waiting for each other"
            .formatted(certain ? "deadlock" : "possible deadlock", text.agents(), text.be()),
        "each %s blocked at a sync point that needs %s"
            .formatted(
                text.isOrWas(),
                text.cause().agents().size() == 2 ? "the other" : "one of the others"),
        text.over()
            ? "Make sure that all agents use these sync points in the same order and the same number of times"
            : "");
  }

  @Override
  public Wording visit(Aborted reason) {
    if (reason.actor().isEmpty() && text.occasion() == CauseText.Occasion.EARLIER_ATTEMPT) {
      return new Wording("replaced by a new attempt", Phrases.reason(reason.note()), "");
    }
    Optional<String> operator = reason.actor().filter(actor -> !actor.equals(NO_OPERATOR));
    return new Wording(
        "aborted" + text.say(" by %s", reason.actor()),
        Phrases.reason(reason.note().map(CauseFacts::line)),
        "Check%s that it is safe to continue".formatted(text.say(" with %s", operator)));
  }

  @Override
  public Wording visit(Canceled reason) {
    return new Wording(
        "%s was canceled by %s"
            .formatted(text.scope().job().map("job "::concat).orElse("the job"), reason.actor()),
        Phrases.reason(reason.note().map(CauseFacts::line)),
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
        "%s process was suspended or paused, for example by Ctrl-Z or a long garbage collection, and the deadline passed meanwhile%s"
            .formatted(
                text.isOwnPause() ? "this" : text.agree("its", "their"),
                text.say("; still missing: %s", Optional.of(reason.missing().joined()))),
        "Find out what paused " + text.agents());
  }

  @Override
  public Wording visit(Outage reason) {
    return new Wording(
        "an outage made the store unreachable for at least " + Phrases.time(reason.length()),
        "the deadline passed before all agents could reconnect; still missing: "
            + text.agents()
            + text.say(
                "; tried to arrive during the outage: %s", Optional.of(reason.calling().joined())),
        "Check that the server is running and reachable");
  }

  @Override
  public Wording visit(Incomplete reason) {
    return new Wording(
        "the recorded cause%s is %s"
            .formatted(text.say(" for %s", Optional.of(text.agents())), reason.kind()),
        "its details are missing from the record",
        "Check the logs of the agents");
  }
}
