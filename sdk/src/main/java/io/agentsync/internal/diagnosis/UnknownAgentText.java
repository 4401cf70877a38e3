package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.Severity;
import java.util.Optional;

/** Words the causes of {@link UnknownAgentRules}. */
final class UnknownAgentText {

  private UnknownAgentText() {}

  static Wording neverStarted(CauseText text) {
    // An agent may work for a long time before it first uses a sync point, or use another store.
    String message =
        text.over()
            ? text.agentsWere() + " never seen in this store"
            : text.agentsHave()
                + (text.severity() == Severity.INFO
                    ? " not been seen yet"
                    : " not been seen in this store");
    String evidence = RunningAgentText.lastSign(text);
    String advice =
        "Start %s with this store%s"
                .formatted(text.agents(), text.run().map(name -> " in run " + name).orElse(""))
            + (text.over()
                ? " (if %s already running, register %s at startup so that %s progress can be seen)"
                    .formatted(
                        text.agree(text.agents() + " is", "they are"),
                        text.them(),
                        text.agree("its", "their"))
                : "");
    return new Wording(message, evidence, advice);
  }

  static Wording misspeltAgent(CauseText text) {
    String message =
        text.agents()
            + text.agree(" may be a typo", " may be typos")
            + text.say(" for %s", Fact.NAME);
    String evidence =
        "no agent named %s has been seen, but %s has".formatted(text.first(), text.fact(Fact.NAME));
    String advice =
        text.one()
            ? "Use the same name in every agent, either %s or %s"
                .formatted(text.agents(), text.fact(Fact.NAME))
            : "Use the same name for %s in every agent".formatted(text.fact(Fact.NAME));
    return new Wording(message, evidence, advice);
  }

  static Wording misspeltSyncPoint(CauseText text) {
    String message =
        "%s and %s look like two spellings of one sync point"
            .formatted(text.fact(Fact.POINT), text.fact(Fact.NAME));
    String evidence = "both require the same team {%s}".formatted(text.fact(Fact.TEAM));
    String advice = "Use the same spelling in every agent";
    return new Wording(message, evidence, advice);
  }

  static Wording otherRun(CauseText text) {
    String message = text.agentsAre() + " in a different run";
    String evidence =
        "%s arrived at %s %s%s, but the waiting agents %s %s"
            .formatted(
                text.first(),
                text.fact(Fact.POINT),
                place(text.cause().get(Fact.RUN)),
                text.when(Fact.SINCE),
                text.over() ? "were" : "are",
                place(text.run()));
    String advice = "Give every agent the same run (AGENT_SYNC_RUN or --run)";
    return new Wording(message, evidence, advice);
  }

  static Wording duplicateAgent(CauseText text) {
    String message =
        "more than one process arrived as "
            + text.fact(Fact.NAME)
            + (isItsOwnCopy(text) ? "" : ", while " + text.agents() + " never arrived");
    String evidence =
        "several processes%s share that name, and only the last payload counts"
            .formatted(text.say(" (%s)", Fact.PROCESS));
    String advice = "Give each process its own agent name, or each job its own run";
    return new Wording(message, evidence, advice);
  }

  static Wording waitsForItself(CauseText text) {
    String message =
        text.one()
            ? "%s and %s look like two spellings of one agent"
                .formatted(text.fact(Fact.NAME), text.agents())
            : "%s look like other spellings of %s".formatted(text.agents(), text.fact(Fact.NAME));
    String evidence =
        "%s has arrived, but no agent named %s has been seen"
            .formatted(text.fact(Fact.NAME), text.first());
    String advice = "Use the same spelling in every agent";
    return new Wording(message, evidence, advice);
  }

  private static boolean isItsOwnCopy(CauseText text) {
    return text.cause().agents().contains(text.fact(Fact.NAME));
  }

  static String place(Optional<String> run) {
    return run.map(name -> "in run " + name).orElse("outside any run");
  }
}
