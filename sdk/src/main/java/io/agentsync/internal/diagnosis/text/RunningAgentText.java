package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.Activity;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RunningAgent;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.RunningAgent.CatchingUp;
import io.agentsync.internal.diagnosis.reason.RunningAgent.ExecEnded;
import io.agentsync.internal.diagnosis.reason.RunningAgent.FailsRepeatedly;
import io.agentsync.internal.diagnosis.reason.RunningAgent.NeedsPerson;
import io.agentsync.internal.diagnosis.reason.RunningAgent.NoHeartbeat;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Stuck;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Suspended;
import io.agentsync.internal.diagnosis.reason.RunningAgent.TimeoutTooShort;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Unexamined;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;

/** Words the reasons of a {@link RunningAgent}. */
record RunningAgentText(CauseText text) {

  /** While the wait is open, {@link Remedies} offers a command instead. */
  private static final Advice ONLY_A_COMMAND = Advice.manual("");

  Wording of(RunningAgent reason) {
    return switch (reason) {
      case Busy it -> busy(it);
      case Unexamined it -> unexamined(it);
      case CatchingUp it -> catchingUp(it);
      case Stuck it -> stuck(it);
      case NoHeartbeat it -> noHeartbeat(it);
      case ExecEnded _ -> execEnded();
      case Suspended it -> suspended(it);
      case NeedsPerson it -> needsPerson(it);
      case FailsRepeatedly it -> failsRepeatedly(it);
      case TimeoutTooShort it -> timeoutTooShort(it);
    };
  }

  private Wording busy(Busy reason) {
    return switch (reason.timing()) {
      case IN_TIME ->
          late(
              reason,
              notYet(),
              text.givenUp()
                  ? moreTime(ONLY_A_COMMAND)
                  : new Advice(Text.of("Wait for ", text.agents()), new Action.Wait()));
      case NEAR -> late(reason, "may miss the deadline", ONLY_A_COMMAND);
      case PASSED ->
          late(reason, "did not " + text.kind().arrive() + " in time", moreTime(ONLY_A_COMMAND));
    };
  }

  private String notYet() {
    return "%s not %s yet".formatted(text.givenUp() ? "had" : text.have(), text.kind().arrived());
  }

  private Wording unexamined(Unexamined reason) {
    return new Wording(
        text.headline("did not " + text.kind().arrive() + " in time"),
        "there was no time to look for the cause",
        Text.format(
            "Run %s against this store to find the cause",
            Text.syncDiag(text.scope(), "diagnose", reason.target())));
  }

  private Wording catchingUp(CatchingUp reason) {
    return new Wording(
        text.headline(text.were() + " restarted"),
        Text.format(
            "in a %s, an agent that begins again at round 1 has to repeat %s; %s",
            text.scope().noun(), Phrases.count(reason.rounds(), "round"), progress().evidence()),
        Text.format(
            "If %s %s catching up, wait for %s, or restart the whole team in a new %s",
            text.agents(), text.are(), text.them(), text.scope().noun()));
  }

  private Wording stuck(Stuck reason) {
    String message =
        switch (reason.alarm()) {
          case DEADLOCK -> text.be() + " stuck in a deadlock of threads";
          case OVERDUE_STEP -> text.be() + " taking longer than expected";
          case UNUSUAL_PAUSE ->
              reason.work().activity().isStandstill()
                      && reason.work().activity() != Activity.STALLED
                  ? "stopped making progress"
                  : (text.over() ? "had" : text.have()) + " been quiet for unusually long";
        };
    Advice wait =
        Advice.manual(
            Text.of("Wait for ", text.agents(), text.renewed() ? "" : ", or extend the deadline"));
    return new Wording(
        text.headline(Text.of(message, action(reason))),
        progress().evidence(),
        progress().advice(moreTime(wait)));
  }

  private Wording noHeartbeat(NoHeartbeat reason) {
    Text evidence =
        Text.of(
            text.firstLocated(),
            " sent its last heartbeat",
            text.when(reason.sign().at()),
            progress().details());
    if (reason.written().isPresent()) {
      // CauseText adds the command itself, except after a gather, whose advice is about a rerun.
      String otherwise =
          text.spent()
              ? ". Otherwise, have %s run the heartbeat subcommand every 10 seconds"
                  .formatted(text.them())
              : "";
      return new Wording(
          text.headline(
              Text.of(text.over() ? "had" : text.have(), " sent no heartbeat", action(reason))),
          Text.of(evidence, "; it wrote to the store after that", lastWrite(reason)),
          Text.format(
              "If %s %s stopped or %s hanging, restart %s%s",
              text.agents(), text.have(), text.are(), text.toRestart(text.them()), otherwise));
    }
    Advice check =
        Advice.manual(
            Text.format(
                "Check whether %s %s hanging. If so, restart %s",
                text.located(), text.are(), text.toRestart(text.them())));
    return new Wording(
        text.headline(Text.of("stopped sending heartbeats", action(reason))),
        evidence,
        reason.work().activity() != Activity.UNKNOWN ? progress().advice(check) : check);
  }

  private String lastWrite(NoHeartbeat reason) {
    String when = text.when(reason.written());
    return when.isEmpty() ? "" : ", most recently" + when;
  }

  private Wording execEnded() {
    return new Wording(
        text.headline(text.agree("has lost its exec", "have lost their exec processes")),
        Text.of(
            "exec has ended without recording an exit code, and ",
            text.process(),
            " is not visible from here",
            text.lastAction()),
        Text.format(
            "Check whether %s %s still running. If not, restart %s",
            text.located(), text.are(), text.toRestart(text.them())));
  }

  private Wording suspended(Suspended reason) {
    String command =
        reason
            .pid()
            .map(pid -> "\"kill -CONT " + pid.number() + "\" on " + pid.host())
            .orElse("kill -CONT");
    return new Wording(
        text.headline(text.be() + " suspended"),
        Text.of(
            text.process(),
            " was stopped, for example by Ctrl-Z or by reading from the terminal in the background",
            text.lastAction()),
        Text.format("Resume %s with fg, with %s, or in its debugger", text.first(), command));
  }

  private Wording needsPerson(NeedsPerson reason) {
    String needs = text.over() ? "needed" : text.agree("needs", "need");
    return new Wording(
        text.headline(Text.of(needs, " input from a person", text.say(" (%s)", reason.request()))),
        Text.format(
            "%s asked%s and %s no response",
            text.first(), text.when(reason.sign().at()), text.over() ? "got" : "has had"),
        Text.of("Respond to ", text.located()));
  }

  private Wording failsRepeatedly(FailsRepeatedly reason) {
    Text whether = Text.format("Check whether %s %s ", text.located(), text.are());
    return new Wording(
        text.headline((text.over() ? "" : text.have() + " ") + "repeatedly failed to arrive"),
        Text.format(
            "%s was missing from %s failed generations in a row; %s%s",
            text.first(),
            reason.generations(),
            progress().evidence(),
            text.say("; last reported: %s", reason.sign().currentAction())),
        reason.work().activity() != Activity.UNKNOWN
            ? progress()
                .advice(
                    Wording.longerTimeout(
                        Text.of(whether, "skipping this sync point. If not, use a longer timeout")))
            : Advice.manual(
                Text.of(
                    whether,
                    Text.format(
                        "hanging or skipping this sync point. If so, restart %s or remove %s from the team",
                        text.toRestart(text.them()),
                        text.concernsWholeTeam() ? text.agents() : text.them()))));
  }

  private Wording timeoutTooShort(TimeoutTooShort reason) {
    String evidence =
        "%s usually takes %s, but the timeout %s %s"
            .formatted(
                reason.syncId(),
                Phrases.time(reason.usual()),
                text.isOrWas(),
                Phrases.time(reason.timeout()));
    boolean known =
        reason.work().progress().isPresent()
            && (reason.work().activity() != Activity.UNKNOWN
                || reason.work().rejected().isPresent());
    return new Wording(
        text.headline(text.over() && !text.givenUp() ? "did not arrive in time" : notYet()),
        known ? Text.of(evidence, "; ", progress().evidence()) : evidence,
        progress().advice(moreTime(ONLY_A_COMMAND)));
  }

  private Wording late(Busy reason, String message, Advice moreTime) {
    String rejected = "tried to %s, but %s rejected".formatted(text.kind().arrive(), text.were());
    return new Wording(
        text.headline(
            reason.work().activity() == Activity.REJECTED
                ? rejected
                : Text.of(message, action(reason))),
        progress().evidence(),
        progress().advice(moreTime));
  }

  private Advice moreTime(Advice whileOpen) {
    if (text.givenUp()) {
      return Advice.manual(Text.format("Give %s more time", text.agents()));
    }
    if (text.over() && text.renewed()) {
      return Advice.manual("Keep the lead running, because the gather times out only without it");
    }
    return text.over() ? Wording.longerTimeout("Use a longer timeout") : whileOpen;
  }

  private ProgressText progress() {
    return ProgressText.of(text);
  }

  private Text action(Reason reason) {
    return text.say(" (%s)", reason.sign().currentAction());
  }
}
