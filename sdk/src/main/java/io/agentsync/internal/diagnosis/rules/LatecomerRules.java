package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.EarlierWait.GoneOn;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.Guess;
import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.Style;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.MissedGeneration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rules for a wait in which the missing agent was on time, and the waiting agents came too late.
 * The cause still lists the missing agents, because they are the ones that have to come back, but
 * the failure is {@linkplain #responsible charged} to the latecomers.
 */
public final class LatecomerRules {

  private LatecomerRules() {}

  /**
   * Applies if agents wait one after another on one thread: the agent's wait here has timed out,
   * and the waiting agents came on a thread of the previous generation, in the agent's process.
   */
  static Optional<Absence> waitedInTurn(MissingAgent agent) {
    Generation before = agent.at().past().previous().orElse(null);
    Generation open = before == null ? null : agent.generation().orElse(null);
    if (before == null || open == null) {
      return Optional.empty();
    }
    return agent
        .lastFailure()
        .filter(it -> it.syncId().equals(agent.here().syncId()) && areInTurn(before, open))
        .filter(it -> it.sessionOf(agent.id()).equals(open.first().flatMap(Arrive::session)))
        .map(it -> endOf(before, it.syncId()))
        .map(it ->
            new Latecomer(it, NameList.of(open.arrived()), Optional.of(agent.waitBegan()), true))
        .map(agent::warning);
  }

  /** A thread with two arrivals in one generation does not block, and so holds up no agent. */
  private static boolean areInTurn(Generation before, Generation next) {
    Map<List<?>, Long> earlier = arrivalsByThread(before);
    // A sample that shows a full pool says more.
    return before.end().orElseThrow().outcome() == SyncOutcome.TIMED_OUT
        && sampledPool(before).isEmpty()
        && allMissed(next.arrived(), before)
        && next.claims().stream().allMatch(it -> it.caller().isThread())
        && arrivalsByThread(next).entrySet().stream()
            .allMatch(it -> it.getValue() == 1 && earlier.getOrDefault(it.getKey(), 0L) == 1);
  }

  private static Map<List<?>, Long> arrivalsByThread(Generation generation) {
    return generation.claims().stream()
        .collect(
            Collectors.groupingBy(
                it -> List.of(it.session(), it.caller().thread()), Collectors.counting()));
  }

  private static Optional<Guess> sampledPool(Generation failed) {
    return JournalCauses.stored(failed)
        .flatMap(RootCause::hint)
        .filter(it -> it.kind() == Guess.Kind.IN_POOL);
  }

  /**
   * Applies if the agent waited until the end of a generation that all waiting agents missed. The
   * cause is {@code GONE_ON}, which names the latecomers once the wait has failed.
   */
  static Optional<Absence> missedItsWait(MissingAgent agent, Absence own) {
    if (!(own.reason() instanceof GoneOn gone) || !gone.syncId().equals(agent.here().syncId())) {
      return Optional.empty();
    }
    return missedGeneration(agent)
        // The agents that were missing are not the reason for an abort.
        .filter(before -> before.end().orElseThrow().outcome() != SyncOutcome.ABORTED)
        .filter(before -> !wereHeldUp(agent.here().arrived(), before))
        .filter(before -> !wereWaitingElsewhere(agent, before))
        .map(before -> new Absence(late(gone, agent, before), own.severity()));
  }

  /** An agent that was waiting elsewhere when a generation failed has not started too late. */
  private static boolean wereHeldUp(Set<String> late, Generation missed) {
    return JournalCauses.stored(missed).stream()
        .flatMap(it -> it.waits().stream())
        .flatMap(it -> it.arrived().stream())
        .anyMatch(late::contains);
  }

  /**
   * The stored cause may omit a latecomer's wait, because it holds only one chain of waits. Earlier
   * versions stored no chain from a barrier that can do without some agents.
   */
  private static boolean wereWaitingElsewhere(MissingAgent agent, Generation missed) {
    Instant due = missed.end().orElseThrow().due();
    return agent.here().arrived().stream().anyMatch(late -> agent.other(late).wasWaitingAt(due));
  }

  /**
   * Applies if the agent was part of a quorum that all waiting agents missed, and has done nothing
   * since. That is no reason for an alarm, since the latecomers may be early for the next round.
   */
  static Optional<Absence> missedItsQuorum(MissingAgent agent, Absence own, boolean ending) {
    boolean unremarkable = own.reason() instanceof Busy || own.reason() instanceof Left;
    // In a run, a latecomer gets the completed outcome, and then comes for the next generation.
    if (!unremarkable || agent.here().run().isPresent()) {
      return Optional.empty();
    }
    return missedGeneration(agent)
        .filter(before -> before.completed() && before.spec().quorum().isPresent())
        .filter(before -> !mayBeInTheNextRound(agent, before))
        .map(before -> late(endOf(before, agent.here().syncId()), agent, before))
        .map(late -> new Absence(late, ending ? Severity.WARNING : own.severity()));
  }

  /**
   * Applies both rules to a failed generation as far as its journal alone allows.
   *
   * @param before the generation before it
   */
  public static Optional<RootCause> inJournal(
      String syncId, boolean inRun, Generation before, Generation failed) {
    End end = before.end().orElseThrow();
    Instant began = failed.first().map(first -> first.at()).orElse(failed.openedAt()).wall();
    boolean late =
        allMissed(failed.arrived(), before)
            && before.arrived().containsAll(failed.missing())
            && end.outcome() != SyncOutcome.ABORTED
            && !wereHeldUp(failed.arrived(), before)
            && !(before.completed() && inRun)
            && Present.isRecent(end.due(), began);
    return late
        ? Optional.of(
            RootCause.of(
                new Latecomer(
                    endOf(before, syncId),
                    NameList.of(failed.arrived()),
                    Optional.of(began),
                    areInTurn(before, failed)),
                failed.missing()))
        : Optional.empty();
  }

  /** Returns the latecomers, who are to blame for a failed wait. */
  public static Set<String> responsible(Latecomer reason, SyncStatus failed) {
    // The stored list is cut short if there are many latecomers.
    return reason.missed().syncId().equals(failed.syncId())
        ? failed.arrived()
        : Set.copyOf(reason.late().known());
  }

  /** Returns the previous generation, if the agent arrived there and no waiting agent did. */
  private static Optional<Generation> missedGeneration(MissingAgent agent) {
    return agent
        .previous()
        .filter(before -> before.arrived().contains(agent.id()))
        .filter(before -> allMissed(agent.here().arrived(), before));
  }

  private static boolean allMissed(Set<String> waiting, Generation before) {
    return !waiting.isEmpty()
        && waiting.stream().noneMatch(before::hasSeen)
        && before.spec().required().containsAll(waiting);
  }

  private static GoneOn endOf(Generation before, String syncId) {
    End end = before.end().orElseThrow();
    return new GoneOn(
        syncId, before.number(), end.outcome(), Optional.of(end.due()), Optional.empty());
  }

  /** Returns whether the job appears to continue, so that the agent's own progress matters more. */
  private static boolean mayBeInTheNextRound(MissingAgent agent, Generation before) {
    Instant end = before.end().orElseThrow().due();
    if (agent.lastSeen().filter(seen -> seen.at().isAfter(end)).isPresent()) {
      return true;
    }
    if (!agent.isAtWork()) {
      return false;
    }
    // A process that was already running has received the outcome that it missed (SP-3).
    boolean newProcesses =
        agent.at().registry().died(before).contains(agent.id())
            || areAllWaitingInSync(agent)
            || agent.here().arrived().stream()
                .noneMatch(late -> Past.ranDuringPreviousGeneration(late, agent.at()));
    return !newProcesses || agent.at().past().usage().rounds() > 1;
  }

  /** Each {@code sync} is a new process, however long its script has been running. */
  private static boolean areAllWaitingInSync(MissingAgent agent) {
    return agent.styleOfWaiters() == Style.SCRIPT
        && agent.generation().orElseThrow().claims().stream().allMatch(Arrive::blocking);
  }

  private static RootCause late(GoneOn missed, MissingAgent agent, Generation before) {
    Latecomer reason =
        new Latecomer(
            missed, NameList.of(agent.here().arrived()), Optional.of(agent.waitBegan()), false);
    RootCause cause = RootCause.of(reason, Set.of(agent.id()));
    Guess pool = sampledPool(before).orElse(null);
    if (pool == null || before.completed()) {
      return cause;
    }
    boolean sameProcess =
        before.claims().stream()
            .flatMap(it -> it.session().stream())
            .anyMatch(agent.waitingSessions()::contains);
    return sameProcess ? cause.hinting(pool) : cause;
  }

  /** Finds out whether agents are waiting for others that had already waited for them. */
  public static Optional<MissedGeneration> missedGeneration(Facts facts) {
    SyncStatus open = facts.status();
    Generation before = facts.past().previous().orElse(null);
    if (!open.open() || before == null) {
      return Optional.empty();
    }
    End end = before.end().orElseThrow();
    Set<String> late = new HashSet<>(open.arrived());
    late.removeAll(before.arrived());
    if (!Present.isRecent(end.due(), open.startedAt().orElse(facts.now()))) {
      // An agent that was already at work then is late, however long it took.
      late.removeIf(agent -> !Past.ranDuringPreviousGeneration(agent, facts));
    }
    Set<String> gone = new HashSet<>(before.arrived());
    gone.retainAll(open.missing());
    // An agent that has been restarted since may be on its way.
    gone.removeIf(agent -> Past.startedAfterPreviousGeneration(agent, facts));
    return late.isEmpty() || gone.isEmpty()
        ? Optional.empty()
        : Optional.of(new MissedGeneration(before.number(), end.outcome(), end.due(), late, gone));
  }
}
