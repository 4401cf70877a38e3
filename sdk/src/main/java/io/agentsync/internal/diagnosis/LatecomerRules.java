package io.agentsync.internal.diagnosis;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rules for a wait in which the missing agent was on time, and the waiting agents came too late.
 * The cause still lists the missing agents, because they are the ones that have to come back, but
 * the failure is {@linkplain #responsible charged} to the latecomers.
 */
final class LatecomerRules {

  private LatecomerRules() {}

  /** Applies if the agent waited until the end of a generation that all waiting agents missed. */
  static Optional<Absence> missedItsWait(MissingAgent agent, Absence own) {
    CauseFacts cause = own.cause();
    if (cause.kind() != CauseKind.GONE_ON
        || !cause.get(Fact.POINT).equals(Optional.of(agent.here().syncId()))
        || cause.get(Fact.OUTCOME).equals(Optional.of(SyncOutcome.WITHDRAWN.name()))) {
      return Optional.empty();
    }
    return missedGeneration(agent)
        // The agents that were missing are not the reason for an abort.
        .filter(before -> before.end().orElseThrow().outcome() != SyncOutcome.ABORTED)
        .map(before -> new Absence(late(cause, agent, before), own.severity()));
  }

  /**
   * Applies if the agent was part of a quorum that all waiting agents missed, and has done nothing
   * since. That is no reason for an alarm, since the latecomers may be early for the next round.
   */
  static Optional<Absence> missedItsQuorum(MissingAgent agent, Absence own, boolean ending) {
    CauseKind kind = own.cause().kind();
    // In a run, a latecomer gets the completed outcome, and then comes for the next generation.
    if ((kind != CauseKind.BUSY && kind != CauseKind.LEFT) || agent.here().run().isPresent()) {
      return Optional.empty();
    }
    return missedGeneration(agent)
        .filter(before -> before.completed() && before.spec().quorum().isPresent())
        .filter(before -> agent.isOfThisJob(before) && !mayBeInTheNextRound(agent, before))
        .map(
            before -> {
              End end = before.end().orElseThrow();
              CauseFacts cause =
                  agent
                      .cause(CauseKind.GONE_ON)
                      .with(Fact.POINT, agent.here().syncId())
                      .with(Fact.GENERATION, before.number())
                      .with(Fact.OUTCOME, end.outcome())
                      .with(Fact.SINCE, end.due());
              CauseFacts late = late(cause, agent, before);
              return ending ? Absence.warning(late) : new Absence(late, own.severity());
            });
  }

  /** Returns the agents that are to blame for a failed wait, if they are latecomers. */
  static Optional<Set<String>> responsible(CauseText text, SyncStatus failed) {
    if (text.cause().kind() != CauseKind.GONE_ON || !text.has(Fact.LATE)) {
      return Optional.empty();
    }
    // The fact is cut short if there are many latecomers.
    return Optional.of(
        text.fact(Fact.POINT).equals(failed.syncId())
            ? failed.arrived()
            : text.names(Fact.LATE).stream()
                .filter(name -> !name.endsWith("..."))
                .collect(Collectors.toSet()));
  }

  /** Returns the previous generation, if the agent arrived there and no waiting agent did. */
  private static Optional<Generation> missedGeneration(MissingAgent agent) {
    Set<String> waiting = agent.here().arrived();
    return agent
        .at()
        .past()
        .previous()
        .filter(before -> !waiting.isEmpty() && before.arrived().contains(agent.id()))
        .filter(before -> waiting.stream().noneMatch(before::hasSeen))
        .filter(before -> before.spec().required().containsAll(waiting));
  }

  /** Returns whether the job appears to continue, so that the agent's own progress matters more. */
  private static boolean mayBeInTheNextRound(MissingAgent agent, Generation before) {
    Instant end = before.end().orElseThrow().due();
    if (agent.lastSighting().filter(seen -> seen.at().isAfter(end)).isPresent()) {
      return true;
    }
    if (!agent.isAtWork()) {
      return false;
    }
    // A process that was already running has received the outcome that it missed (SP-3).
    boolean newProcesses =
        agent.at().registry().died(before).contains(agent.id())
            || agent.here().arrived().stream()
                .map(agent::other)
                .allMatch(late -> late.registered().isEmpty() || late.startedAfter(end));
    return !newProcesses || agent.at().past().usage().rounds() > 1;
  }

  private static CauseFacts late(CauseFacts cause, MissingAgent agent, Generation before) {
    return cause
        .with(Fact.LATE, agent.here().arrived())
        .with(Fact.BEGAN, agent.waitBegan())
        .with(Fact.POOL, ThreadPoolRules.heldUpLatecomers(agent, before));
  }
}
