package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;

/** Words the causes of {@link EndedAgentRules}, and a death after arriving. */
final class EndedAgentText {

  private EndedAgentText() {}

  static Wording died(CauseText text) {
    String evidence =
        death(text)
            + text.say("; error: %s", Fact.TEXT)
            + text.lastAction()
            + text.say("; %s", Fact.OBSERVED);
    boolean memory = ExitCodes.mayMeanOutOfMemory(text.number(Fact.EXIT));
    if (text.has(Fact.CRASHES)) {
      return new Wording(
          text.agents() + keeps(text) + " crashing",
          "%s %s %s times during this wait; its last process%s%s"
              .formatted(
                  text.first(),
                  text.over() ? "crashed" : "has crashed",
                  text.fact(Fact.CRASHES),
                  evidence,
                  restarted(text)),
          "Restarting has not helped. Check the %s of %s and fix the crash"
              .formatted(memory ? "log and the memory use" : "log", text.agents()));
    }
    String advice = "Restart " + text.agents();
    if (text.has(Fact.OBSERVED)) {
      advice =
          "Stop the processes that %s left running before you restart %s"
              .formatted(text.agents(), text.them());
    } else if (memory) {
      advice += " and check whether %s ran out of memory".formatted(text.agree("it", "they"));
    }
    return new Wording(text.agents() + " died", text.process() + evidence, advice);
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
    if (text.has(Fact.EXITS)) {
      return new Wording(
          text.agents() + keeps(text) + " exiting without " + text.arriving(),
          "%s %s %s times during this wait, most recently%s%s%s"
              .formatted(
                  text.first(),
                  text.over() ? "started and exited" : "has started and exited",
                  text.fact(Fact.EXITS),
                  text.lastSeen(),
                  text.lastAction(),
                  restarted(text)),
          "Restarting has not helped. Check the log of %s for a crash or an early exit"
              .formatted(text.agents()));
    }
    String message = text.agents() + " left without " + text.arriving();
    String evidence =
        text.first() + " was deregistered" + text.when(Fact.SINCE) + text.lastAction();
    String advice =
        "Restart %s and make sure that %s before exiting"
            .formatted(text.agents(), text.agree("it %ss", "they %s").formatted(text.arrive()));
    return new Wording(message, evidence, advice);
  }

  private static String keeps(CauseText text) {
    return text.over() ? " kept" : text.agree(" keeps", " keep");
  }

  private static String restarted(CauseText text) {
    return text.has(Fact.RESTARTED)
        ? "; it was restarted" + text.when(Fact.RESTARTED, "the end")
        : "";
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
          + ExitCodes.signal(text.number(Fact.EXIT))
          + text.when(Fact.SINCE).replaceFirst("^ ", ", ")
          + uptime;
    }
    if (text.has(Fact.RESTARTED)) {
      return " ended without recording an exit code";
    }
    return " is no longer running"
        + (text.has(Fact.SINCE)
            ? "; last seen" + text.say(" at %s", Fact.POINT) + text.lastSeen()
            : "");
  }
}
