package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.SyncOutcome;

/** Words the causes of {@link EarlierWaitRules}, and a run that is reused. */
final class EarlierWaitText {

  private EarlierWaitText() {}

  static Wording differentSets(CauseText text) {
    String message =
        "%s refused for expecting a different %s"
            .formatted(text.agentsWere(), text.sameTeam() ? "quorum" : "team");
    String evidence =
        text.sameTeam()
            ? "%s and the others agree on the team {%s}, but not on the quorum"
                .formatted(text.first(), text.fact(Fact.TEAM))
            : "%s expected {%s}, but the others expected {%s}"
                .formatted(text.first(), text.fact(Fact.NAMES), text.fact(Fact.TEAM));
    String advice =
        "Give every agent the same %s and restart %s"
            .formatted(text.disputedSetting(), text.agents());
    return new Wording(message, evidence, advice);
  }

  static Wording goneOn(CauseText text) {
    String message =
        "%s arrived earlier but %s no longer waiting".formatted(text.agents(), text.be());
    String evidence = earlierWait(text);
    String advice =
        text.over() && text.fact(Fact.OUTCOME).equals(SyncOutcome.WITHDRAWN.name())
            ? "Make sure that %s %s not canceled while waiting"
                .formatted(text.agents(), text.agree("is", "are"))
            : text.over()
                ? "Start the agents closer together or use a longer timeout"
                : "Have %s retry".formatted(text.agents());
    return new Wording(message, evidence, advice);
  }

  static Wording runUsedAgain(CauseText text) {
    String message = "run %s is being reused".formatted(text.run().orElse("?"));
    String evidence =
        "%s already completed %s%s, so it received that outcome and its payloads without waiting"
            .formatted(text.first(), text.fact(Fact.POINT), text.when(Fact.SINCE));
    String advice =
        "Unless this is a restart, give each job its own run name, such as one that includes the date";
    return new Wording(message, evidence, advice);
  }

  private static String earlierWait(CauseText text) {
    String generation =
        "generation %s of %s".formatted(text.fact(Fact.GENERATION), text.fact(Fact.POINT));
    String outcome = text.fact(Fact.OUTCOME);
    if (outcome.equals(SyncOutcome.WITHDRAWN.name())) {
      return "%s was canceled or gave up in %s%s"
          .formatted(text.first(), generation, text.when(Fact.SINCE));
    }
    // The agents that were missing are not the reason for an abort, so naming them would mislead.
    boolean named =
        !outcome.equals(SyncOutcome.ABORTED.name())
            && !text.cause().get(Fact.NAMES).orElse("").isEmpty();
    String awaited = named ? " for " + Phrases.and(text.names(Fact.NAMES)) : "";
    return "%s waited%s in %s, which ended with %s%s"
        .formatted(text.first(), awaited, generation, outcome, text.when(Fact.SINCE));
  }
}
