package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.reason.EarlierWait.GoneOn;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Rules for a wait in which the missing agent was on time, and the waiting agents came too late.
 * The cause still lists the missing agents, because they are the ones that have to come back, but
 * the failure is {@linkplain #responsible charged} to the latecomers.
 */
public final class LatecomerRules {

  private LatecomerRules() {}

  /**
   * Applies if one process lets its agents wait one after another, as a loop in a single thread
   * does: the agent's wait here has timed out, and the waiting agents came from the same session
   * just after the previous generation timed out.
   */
  static Optional<Absence> waitedInTurn(MissingAgent agent, Absence own) {
    Generation before = agent.at().past().previous().orElse(null);
    Generation open = before == null ? null : agent.generation().orElse(null);
    LastSeen seen =
        agent.lastFailure().filter(it -> it.syncId().equals(agent.here().syncId())).orElse(null);
    boolean hasOnlyMovedOn = own.reason() instanceof GoneOn || own.reason() instanceof Left;
    if (before == null || open == null || seen == null || !hasOnlyMovedOn) {
      return Optional.empty();
    }
    Optional<String> session = sessionInTurn(before, open);
    // A pool with too few threads has the same effect, and ThreadPoolRules can name it.
    boolean inPool = JournalCauses.stored(before).flatMap(RootCause::pool).isPresent();
    if (inPool || session.isEmpty() || !session.equals(seen.sessionOf(agent.id()))) {
      return Optional.empty();
    }
    Latecomer reason =
        new Latecomer(
            endOf(before, seen.syncId()),
            NameList.of(open.arrived()),
            Optional.of(agent.waitBegan()),
            true);
    return Optional.of(agent.warning(reason));
  }

  /** Returns the only session of two generations, if one began when the other had timed out. */
  private static Optional<String> sessionInTurn(Generation before, Generation next) {
    End end = before.end().orElseThrow();
    Optional<String> session = next.first().flatMap(Arrive::session);
    boolean inTurn =
        end.outcome() == SyncOutcome.TIMED_OUT
            && next.claims().stream()
                .allMatch(
                    it ->
                        !before.hasSeen(it.agent())
                            && it.session().equals(session)
                            && end.at().elapsedUntil(it.at()).compareTo(ThreadPoolRules.MOMENT) < 0)
            && before.claims().stream().allMatch(it -> it.session().equals(session))
            && allMissed(next.arrived(), before);
    return inTurn ? session : Optional.empty();
  }

  /** Applies if the agent waited until the end of a generation that all waiting agents missed. */
  static Optional<Absence> missedItsWait(MissingAgent agent, Absence own) {
    if (!(own.reason() instanceof GoneOn gone) || !gone.syncId().equals(agent.here().syncId())) {
      return Optional.empty();
    }
    return missedGeneration(agent)
        // The agents that were missing are not the reason for an abort.
        .filter(before -> before.end().orElseThrow().outcome() != SyncOutcome.ABORTED)
        .map(before -> new Absence(late(gone, agent, before), own.severity()));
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
        .filter(before -> agent.isOfThisJob(before) && !mayBeInTheNextRound(agent, before))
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
            && !(before.completed() && inRun)
            && end.due().isAfter(began.minus(MissingAgent.SAME_JOB));
    return late
        ? Optional.of(
            RootCause.of(
                new Latecomer(
                    endOf(before, syncId),
                    NameList.of(failed.arrived()),
                    Optional.of(began),
                    sessionInTurn(before, failed).isPresent()),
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
        .at()
        .past()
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
            || agent.here().arrived().stream()
                .map(agent::other)
                .allMatch(late -> late.registered().isEmpty() || late.startedAfter(end));
    return !newProcesses || agent.at().past().usage().rounds() > 1;
  }

  private static RootCause late(GoneOn missed, MissingAgent agent, Generation before) {
    Latecomer reason =
        new Latecomer(
            missed, NameList.of(agent.here().arrived()), Optional.of(agent.waitBegan()), false);
    return RootCause.of(reason, Set.of(agent.id()))
        .inPool(ThreadPoolRules.heldUpLatecomers(agent, before));
  }
}
