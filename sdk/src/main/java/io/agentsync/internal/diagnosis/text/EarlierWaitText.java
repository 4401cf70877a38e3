package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.EarlierWait;
import io.agentsync.internal.diagnosis.reason.EarlierWait.GoneOn;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.EarlierWait.QuorumMismatch;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Refusal;
import io.agentsync.internal.diagnosis.reason.EarlierWait.RunReused;
import io.agentsync.internal.diagnosis.reason.EarlierWait.TeamMismatch;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Withdrew;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.report.Advice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the reasons of an {@link EarlierWait}. */
record EarlierWaitText(CauseText text) implements EarlierWait.Visitor<Wording> {

  /** Larger teams are too hard to compare by eye, so only their difference is shown. */
  private static final int SMALL_TEAM = 6;

  @Override
  public Wording visit(TeamMismatch reason) {
    boolean small =
        Stream.of(reason.expected(), reason.team())
            .allMatch(
                it ->
                    it.known().size() <= SMALL_TEAM
                        && !it.cut()
                        && text.all(it).equals(it.joined()));
    return refused(
        reason,
        "team",
        small
            ? "%s expected {%s}, but the others expected {%s}"
                .formatted(text.first(), text.all(reason.expected()), text.all(reason.team()))
            : difference(reason));
  }

  @Override
  public Wording visit(QuorumMismatch reason) {
    return refused(
        reason,
        "quorum",
        "%s and the others agree on the team {%s}, but not on the quorum"
            .formatted(text.first(), text.all(reason.team())));
  }

  @Override
  public Wording visit(Withdrew reason) {
    return goneOn(
        "%s was canceled or gave up in generation %s of %s%s"
            .formatted(text.first(), reason.generation(), reason.syncId(), text.when(reason.at())),
        Advice.manual(
            "Make sure that %s %s not canceled while waiting"
                .formatted(text.agents(), text.are())));
  }

  @Override
  public Wording visit(GoneOn reason) {
    // The agents that were missing are not the reason for an abort, so naming them would mislead.
    Optional<String> awaited =
        reason.awaited().filter(any -> reason.outcome() != SyncOutcome.ABORTED).map(text::some);
    return goneOn(
        "%s waited%s in generation %s of %s, which ended with %s%s"
            .formatted(
                text.first(),
                text.say(" for %s", awaited),
                reason.generation(),
                reason.syncId(),
                reason.outcome(),
                text.when(reason.ended())),
        Wording.longerTimeout("Start the agents closer together or use a longer timeout"));
  }

  @Override
  public Wording visit(Latecomer reason) {
    return new LatecomerText(text, reason).wording();
  }

  @Override
  public Wording visit(RunReused reason) {
    String name = text.scope().run().orElse("?");
    String evidence =
        "%s already completed %s%s, so it received that outcome and its payloads without waiting"
            .formatted(text.first(), reason.syncId(), text.when(reason.completed()));
    if (text.scope().isJob()) {
      return new Wording(
          "job %s is replaying a step".formatted(name),
          evidence,
          text.inGather()
              ? GatherWarnings.afterReplay(text.scope(), reason.syncId())
              : GatherWarnings.REPLAY_AT_BARRIER);
    }
    return new Wording(
        "run %s is being reused".formatted(name),
        evidence,
        text.inGather()
            ? GatherWarnings.NEW_ID
            : "Unless this is a restart, give each job its own run name, such as one that includes the date");
  }

  /** Returns what a refused agent and the others disagree on. */
  static String disputedSetting(Refusal refusal) {
    if (!(refusal instanceof TeamMismatch teams)) {
      return "quorum";
    }
    // Naming only part of the team is allowed, so the quorum must have differed as well.
    return teams.extra().isEmpty() && !teams.omitted().isEmpty() ? "team and quorum" : "team";
  }

  private Wording refused(Refusal reason, String what, String evidence) {
    return new Wording(
        text.headline(text.were() + " refused for expecting a different " + what),
        evidence,
        "Give every agent the same %s and restart %s"
            .formatted(disputedSetting(reason), text.agents()));
  }

  private String difference(TeamMismatch reason) {
    List<String> clauses = new ArrayList<>();
    if (!reason.extra().isEmpty()) {
      clauses.add("only %s expected %s".formatted(text.first(), text.some(reason.extra())));
    }
    if (!reason.omitted().isEmpty()) {
      clauses.add("only the others expected " + text.some(reason.omitted()));
    }
    return clauses.isEmpty() ? "the difference was not recorded" : String.join(", and ", clauses);
  }

  private Wording goneOn(String evidence, Advice afterTheEnd) {
    return new Wording(
        text.headline("arrived earlier but %s no longer waiting".formatted(text.be())),
        evidence,
        text.over() ? afterTheEnd : Advice.manual("Have %s retry".formatted(text.agents())));
  }
}
