package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.CauseKind;

/** Words the causes of {@link RunningAgentRules} and {@link TrackRecordRules}. */
final class RunningAgentText {

  private RunningAgentText() {}

  static Wording needsPerson(CauseText text) {
    String message =
        text.agents()
            + (text.over() ? " needed" : text.agree(" needs", " need"))
            + " input from a person"
            + text.say(" (%s)", Fact.TEXT);
    String evidence =
        text.first()
            + " asked"
            + text.when(Fact.SINCE)
            + (text.over() ? " and got no response" : " and has had no response");
    String advice = "Respond to " + text.located();
    return new Wording(message, evidence, advice);
  }

  static Wording stopped(CauseText text) {
    String message = text.agentsAre() + " suspended";
    String evidence =
        text.process()
            + " was stopped, for example by Ctrl-Z or by reading from the terminal in the background"
            + text.lastAction();
    String advice =
        "Resume %s with fg or with %s"
            .formatted(
                text.first(),
                text.cause()
                    .get(Fact.PROCESS)
                    .map(label -> label.replaceFirst("^pid (\\d+)", "\"kill -CONT $1\""))
                    .orElse("kill -CONT"));
    return new Wording(message, evidence, advice);
  }

  static Wording silent(CauseText text) {
    String message = text.agents() + " stopped sending heartbeats" + text.say(" (%s)", Fact.ACTION);
    String evidence =
        text.first()
            + text.say(" (%s)", Fact.PROCESS)
            + " sent its last heartbeat"
            + text.when(Fact.SINCE);
    String advice =
        "Check whether %s %s hanging. If so, restart %s"
            .formatted(text.located(), text.agree("is", "are"), text.them());
    return new Wording(message, evidence, advice);
  }

  static Wording busy(CauseText text) {
    String message = text.agentsHave() + " not arrived yet" + text.say(" (%s)", Fact.ACTION);
    String evidence = lastSign(text);
    String advice = "Wait for " + text.agents();
    return new Wording(message, evidence, advice);
  }

  static Wording deadlineNear(CauseText text) {
    String message = text.agents() + " may miss the deadline" + text.say(" (%s)", Fact.ACTION);
    String evidence = lastSign(text);
    String advice = "";
    return new Wording(message, evidence, advice);
  }

  static Wording deadlinePassed(CauseText text) {
    String message = text.agents() + " did not arrive in time" + text.say(" (%s)", Fact.ACTION);
    String evidence = lastSign(text);
    String advice = text.over() ? "Use a longer timeout" : "";
    return new Wording(message, evidence, advice);
  }

  static Wording failsRepeatedly(CauseText text) {
    String message =
        (text.over() ? text.agents() : text.agentsHave()) + " repeatedly failed to arrive";
    String evidence =
        "%s was missing from %s failed generations in a row; %s%s"
            .formatted(text.first(), text.fact(Fact.COUNT), lastSign(text), text.lastAction());
    String advice =
        "Check whether %s %s hanging or skipping this sync point. Restart %s or remove %s from the team"
            .formatted(text.located(), text.agree("is", "are"), text.them(), text.them());
    return new Wording(message, evidence, advice);
  }

  static Wording timeoutTooShort(CauseText text) {
    String message = "the timeout %s too short for %s".formatted(text.isOrWas(), text.agents());
    String evidence =
        "%s usually takes %s, but the timeout %s %s"
            .formatted(
                text.fact(Fact.POINT),
                text.length(Fact.USUAL),
                text.isOrWas(),
                text.length(Fact.TIMEOUT));
    String advice = text.over() ? "Use a longer timeout" : "";
    return new Wording(message, evidence, advice);
  }

  static String lastSign(CauseText text) {
    if (text.has(Fact.POINT)) {
      return "%s is not registered and was last seen at %s%s"
          .formatted(text.first(), text.fact(Fact.POINT), text.when(Fact.SINCE));
    }
    if (text.has(Fact.SINCE)) {
      String agent = text.first() + text.say(" (%s)", Fact.PROCESS);
      if (text.when(Fact.BEGAN).isEmpty()) {
        return agent + " was last seen" + text.lastSeen();
      }
      String seen = text.when(Fact.SINCE, "the end");
      return "%s started%s and was last seen%s"
          .formatted(agent, text.when(Fact.BEGAN), seen.isEmpty() ? " at the end" : seen);
    }
    return text.cause().kind() == CauseKind.DEADLINE_PASSED
        ? "nothing else is known about " + text.agents()
        : "there %s no record of %s in the registry or at any other sync point"
            .formatted(text.isOrWas(), text.agents());
  }
}
