package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.CauseKind;
import java.util.stream.Collectors;

/** Words the causes of {@link RunningAgentRules} and {@link TrackRecordRules}. */
final class RunningAgentText {

  private static final String LONGER_TIMEOUT = "Use a longer timeout";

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
    return Alarm.in(text.cause())
        .map(alarm -> stuck(text, alarm))
        .orElseGet(() -> noHeartbeat(text));
  }

  private static Wording stuck(CauseText text, Alarm alarm) {
    String message =
        switch (alarm) {
          case DEADLOCK -> text.agentsAre() + " stuck in a deadlock of threads";
          case OVERDUE_STEP -> text.agentsAre() + " taking longer than expected";
          case UNUSUAL_PAUSE -> text.agents() + " stopped making progress";
        };
    String moreTime =
        text.over()
            ? LONGER_TIMEOUT
            : "Wait for %s, or extend the deadline".formatted(text.agents());
    return new Wording(
        message + action(text), ProgressText.evidence(text), ProgressText.advice(text, moreTime));
  }

  private static Wording noHeartbeat(CauseText text) {
    String message = text.agents() + " stopped sending heartbeats" + action(text);
    String evidence =
        text.first()
            + text.say(" (%s)", Fact.PROCESS)
            + " sent its last heartbeat"
            + text.when(Fact.SINCE)
            + ProgressText.details(text).stream().map("; "::concat).collect(Collectors.joining());
    String check =
        "Check whether %s %s hanging. If so, restart %s"
            .formatted(text.located(), text.agree("is", "are"), text.them());
    return new Wording(
        message, evidence, hasEvidence(text) ? ProgressText.advice(text, check) : check);
  }

  static Wording busy(CauseText text) {
    return late(
        text, text.agentsHave() + " not " + text.arrived() + " yet", "Wait for " + text.agents());
  }

  static Wording deadlineNear(CauseText text) {
    return late(text, text.agents() + " may miss the deadline", "");
  }

  static Wording deadlinePassed(CauseText text) {
    return late(
        text, text.agents() + " did not " + text.arrive() + " in time", longerTimeout(text));
  }

  private static Wording late(CauseText text, String message, String moreTime) {
    boolean rejected = Activity.in(text.cause()) == Activity.REJECTED;
    return new Wording(
        rejected
            ? text.agents()
                + " tried to "
                + text.arrive()
                + ", but "
                + text.agree("was", "were")
                + " rejected"
            : message + action(text),
        ProgressText.evidence(text),
        ProgressText.advice(text, moreTime));
  }

  static Wording failsRepeatedly(CauseText text) {
    String message =
        (text.over() ? text.agents() : text.agentsHave()) + " repeatedly failed to arrive";
    String evidence =
        "%s was missing from %s failed generations in a row; %s%s"
            .formatted(
                text.first(),
                text.fact(Fact.COUNT),
                ProgressText.evidence(text),
                text.lastAction());
    String whether = "Check whether %s %s ".formatted(text.located(), text.agree("is", "are"));
    String advice =
        hasEvidence(text)
            ? ProgressText.advice(
                text, whether + "skipping this sync point. If not, use a longer timeout")
            : whether
                + "hanging or skipping this sync point. Restart %s or remove %s from the team"
                    .formatted(text.them(), text.them());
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
    boolean known = text.has(Fact.PROGRESS) && (hasEvidence(text) || text.has(Fact.REJECTED));
    return new Wording(
        message,
        known ? evidence + "; " + ProgressText.evidence(text) : evidence,
        ProgressText.advice(text, longerTimeout(text)));
  }

  /** While the wait is open, {@link Remedies} offers a command instead. */
  private static String longerTimeout(CauseText text) {
    return text.over() ? LONGER_TIMEOUT : "";
  }

  private static boolean hasEvidence(CauseText text) {
    return Activity.in(text.cause()) != Activity.UNKNOWN;
  }

  private static String action(CauseText text) {
    return text.say(" (%s)", Fact.ACTION);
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
