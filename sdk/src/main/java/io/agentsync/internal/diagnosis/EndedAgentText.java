package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;

/** Words the causes of {@link EndedAgentRules}, and a death after arriving. */
final class EndedAgentText {

  private EndedAgentText() {}

  static Wording died(CauseText text) {
    String message = text.agents() + " died";
    String evidence =
        text.process() + death(text) + text.say("; error: %s", Fact.TEXT) + text.lastAction();
    String advice = "Restart " + text.agents();
    return new Wording(message, evidence, advice);
  }

  static Wording failed(CauseText text) {
    String message = text.agentsHave() + " failed" + text.say(" (%s)", Fact.TEXT);
    String evidence =
        text.first()
            + " reported "
            + (text.has(Fact.GENERATION) ? "status FAILED" : "an error")
            + text.say(" at %s", Fact.POINT)
            + text.when(Fact.SINCE)
            + text.lastAction();
    String advice = "Fix the error and restart " + text.agents();
    return new Wording(message, evidence, advice);
  }

  static Wording diedWaiting(CauseText text) {
    String message = text.agents() + " died after arriving" + text.say(" at %s", Fact.POINT);
    String evidence =
        text.agree(
            "its process is no longer running, but its arrival still counts",
            "their processes are no longer running, but their arrivals still count");
    String advice = "Restart %s; the others will continue either way".formatted(text.agents());
    return new Wording(message, evidence, advice);
  }

  static Wording left(CauseText text) {
    String message = text.agents() + " left without arriving";
    String evidence =
        text.first() + " was deregistered" + text.when(Fact.SINCE) + text.lastAction();
    String advice =
        "Restart %s and make sure that %s before exiting"
            .formatted(text.agents(), text.agree("it arrives", "they arrive"));
    return new Wording(message, evidence, advice);
  }

  private static String death(CauseText text) {
    if (text.has(Fact.EXIT)) {
      String uptime =
          text.instant(Fact.BEGAN)
              .flatMap(
                  start ->
                      text.instant(Fact.SINCE)
                          .map(end -> ", after running for " + Phrases.since(start, end)))
              .orElse("");
      return " ended with exit code "
          + text.fact(Fact.EXIT)
          + text.when(Fact.SINCE).replaceFirst("^ ", ", ")
          + uptime;
    }
    return " is no longer running"
        + (text.has(Fact.SINCE)
            ? "; last seen" + text.say(" at %s", Fact.POINT) + text.lastSeen()
            : "");
  }
}
