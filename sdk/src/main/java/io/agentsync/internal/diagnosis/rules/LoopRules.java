package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.TrackRecord.Pass;
import io.agentsync.internal.diagnosis.facts.TrackRecord.Usage;
import io.agentsync.internal.diagnosis.reason.AfterRestart;
import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.RunningAgent.CatchingUp;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.reason.Timing;
import io.agentsync.internal.diagnosis.reason.WaitProblem.OutOfStep;
import io.agentsync.internal.diagnosis.reason.WaitProblem.RepeatedPhase;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rules for a team that goes through the same barriers again and again.
 *
 * @param horizon the time after which nothing counts
 */
public record LoopRules(LastSeenIndex lastSeenIndex, Instant horizon) {

  /** Fewer rounds than this are not a pattern. */
  private static final int LOOP = 3;

  /** Bounds the work for a large team, whose members usually share their sync points. */
  private static final int MOST_WAITERS = 10;

  /** Applies if a running agent has been restarted in a job or run, and has not arrived since. */
  static Optional<Absence> catchingUp(MissingAgent agent, Absence own) {
    Facts at = agent.at();
    Pass pass = usage(at).latest().get(agent.id());
    boolean replaying =
        own.reason() instanceof Busy
            && pass != null
            && pass.looping()
            && agent.startedAfter(agent.lastSeen().map(LastSeen::at).orElse(pass.at()))
            && at.scope().run().isPresent()
            && !at.isPhase();
    if (!replaying) {
      return Optional.empty();
    }
    return Optional.of(
        agent.because(
            new CatchingUp(Timing.IN_TIME, usage(at).completed(), own.reason().work()),
            at.past().missing().contains(agent.id()) ? Severity.WARNING : Severity.INFO));
  }

  /** Returns what a member of the team at an open sync point would do if it were restarted. */
  public AfterRestart afterRestart(String agent, Facts at) {
    if (at.gather().isPresent()
        || !at.status().required().contains(agent)
        || (usage(at).completed() == 0 && usage(at).phase().isEmpty())) {
      return AfterRestart.UNKNOWN;
    }
    if (at.isPhase()) {
      if (hasFailedInside(agent, at)) {
        return AfterRestart.DEADLOCKS;
      }
      return isTeamDown(at) ? AfterRestart.WAITS_ALONE : AfterRestart.REJOINS;
    }
    if (usesPhases(agent)) {
      return AfterRestart.UNKNOWN;
    }
    if (at.scope().run().isPresent()) {
      Pass pass = usage(at).latest().get(agent);
      return pass != null && pass.looping() ? AfterRestart.REPLAYS : AfterRestart.UNKNOWN;
    }
    return hasMetElsewhere(agent, at) ? AfterRestart.STARTS_OVER : AfterRestart.UNKNOWN;
  }

  /**
   * Returns the first other barrier that an agent has passed with a waiting agent, since the
   * waiting agent began. Nothing shows whether the agent's program would begin there again.
   */
  public Optional<String> firstPassedTogether(String agent, Facts at) {
    if (at.gather().isPresent() || at.scope().run().isPresent() || at.isPhase()) {
      return Optional.empty();
    }
    return at.status().arrived().stream()
        .filter(waiter -> !waiter.equals(agent))
        .limit(MOST_WAITERS)
        .flatMap(waiter -> sinceItBegan(waiter, at).stream())
        .filter(seen -> seen.hasPassed() && !seen.syncId().equals(at.status().syncId()))
        .sorted(Comparator.comparing(LastSeen::at))
        .filter(seen -> seen.sessions().containsKey(agent))
        .findFirst()
        .filter(seen -> seen.generation().flatMap(Generation::asPhase).isEmpty())
        .map(LastSeen::syncId);
  }

  /** Returns where an agent was seen in its registration or, without one, in its session. */
  private List<LastSeen> sinceItBegan(String agent, Facts at) {
    Optional<Instant> registered = registeredAt(agent, at);
    Optional<String> session =
        lastSeenIndex.lastArrival(agent, horizon).flatMap(it -> it.sessionOf(agent));
    List<LastSeen> found = new ArrayList<>();
    for (LastSeen seen : lastSeenIndex.upTo(agent, horizon)) {
      boolean same =
          registered.isPresent()
              ? !seen.at().isBefore(registered.get())
              : (session.isPresent() && session.equals(seen.sessionOf(agent)));
      if (!same) {
        break;
      }
      found.add(seen);
    }
    return found;
  }

  /**
   * Returns whether an agent's last wait was a deadlock with a member that is still waiting here.
   */
  private boolean hasFailedInside(String agent, Facts phase) {
    Instant since = phase.status().startedAt().orElse(Instant.MAX);
    return lastSeenIndex
        .lastArrival(agent, horizon)
        .flatMap(seen -> seen.endBy(horizon))
        .filter(end -> end.due().isAfter(since))
        .flatMap(End::cause)
        .map(facts -> StoredReasons.read(facts).reason())
        .equals(Optional.of(new RepeatedPhase(phase.status().syncId())));
  }

  private boolean usesPhases(String agent) {
    for (LastSeen seen : lastSeenIndex.upTo(agent, horizon)) {
      if (seen.generation().flatMap(Generation::asPhase).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** A member that uses {@code Phases} is registered for as long as it is running. */
  private static boolean isTeamDown(Facts at) {
    return at.status().open()
        && at.status().required().stream()
            .flatMap(it -> at.registry().agent(it).stream())
            .allMatch(it -> it.liveness() == Liveness.DEAD);
  }

  /** Returns whether an agent shares another barrier with a teammate, since one of them began. */
  private boolean hasMetElsewhere(String agent, Facts at) {
    Set<String> team = at.status().required();
    Instant began =
        Stream.concat(Stream.of(agent), at.status().arrived().stream())
            .flatMap(it -> registeredAt(it, at).stream())
            .min(Comparator.naturalOrder())
            .orElse(Instant.MAX);
    for (LastSeen seen : lastSeenIndex.upTo(agent, horizon)) {
      if (seen.at().isBefore(began)) {
        break;
      }
      if (!seen.syncId().equals(at.status().syncId())
          && seen.workerOf().isEmpty()
          && team.stream().anyMatch(it -> !it.equals(agent) && wasAt(it, seen.syncId()))) {
        return true;
      }
    }
    return false;
  }

  private boolean wasAt(String agent, String syncId) {
    for (LastSeen seen : lastSeenIndex.upTo(agent, horizon)) {
      if (seen.syncId().equals(syncId)) {
        return seen.workerOf().isEmpty();
      }
    }
    return false;
  }

  /**
   * Applies to a deadlock that would come back after any repair.
   *
   * @param agents the agents that are waiting for each other
   * @param blocked the sync points that the deadlock blocks
   */
  public Optional<Reason> outOfStep(Set<String> agents, List<Facts> blocked) {
    List<Facts> cycle =
        blocked.stream()
            .filter(it -> !Collections.disjoint(agents, it.status().arrived()))
            .filter(it -> !Collections.disjoint(agents, it.status().missing()))
            .toList();
    if (cycle.isEmpty() || cycle.stream().anyMatch(it -> it.gather().isPresent())) {
      return Optional.empty();
    }
    Optional<Reason> repeated = repeatedPhase(agents, cycle);
    if (repeated.isPresent()) {
      return repeated;
    }
    Facts first = cycle.get(0);
    boolean inRun = first.scope().run().isPresent();
    boolean sameProcess = agents.stream().anyMatch(it -> isSameProcess(it, cycle));
    if (!inRun && (sameProcess || agents.stream().anyMatch(it -> isStillRegistered(it, cycle)))) {
      for (Facts point : cycle) {
        List<String> restarted =
            point.status().arrived().stream().filter(it -> wasRestarted(it, cycle)).toList();
        if (!restarted.isEmpty() && usage(point).completed() > 0 && !point.isPhase()) {
          return Optional.of(new OutOfStep(NameList.of(restarted), point.status().syncId()));
        }
      }
    }
    // Outside a run, a new process does not receive the outcome of a wait that it has missed.
    return (inRun || sameProcess) && isLoop(cycle)
        ? Optional.of(new OutOfStep(NameList.EMPTY, first.status().syncId()))
        : Optional.empty();
  }

  /** Applies if members meet inside a phase, and a restart has made only some of them repeat it. */
  private Optional<Reason> repeatedPhase(Set<String> agents, List<Facts> cycle) {
    List<Facts> phases = cycle.stream().filter(Facts::isPhase).toList();
    // In a job or run, a restarted member first replays its meetings, so the deadlock comes later.
    boolean restarted =
        agents.stream().anyMatch(it -> wasRestarted(it, cycle))
            || (cycle.get(0).scope().run().isPresent() && isLoop(cycle));
    return phases.size() == 1 && restarted
        ? Optional.of(new RepeatedPhase(phases.get(0).status().syncId()))
        : Optional.empty();
  }

  /**
   * After only a few rounds, the program may be about to end, so a first repair is worth trying.
   */
  private boolean isLoop(List<Facts> cycle) {
    long rounds = cycle.stream().mapToLong(it -> usage(it).completed()).min().orElse(0);
    return rounds >= LOOP || (rounds > 0 && cycle.stream().anyMatch(this::hasRelapsed));
  }

  /** Returns whether an agent that the last generation left out has moved on to miss this one. */
  private boolean hasRelapsed(Facts at) {
    Generation last = at.past().previous().filter(Generation::completed).orElse(null);
    if (last == null) {
      return false;
    }
    Instant repaired = last.end().orElseThrow().at().wall();
    return at.status().missing().stream()
        .filter(it -> !last.arrived().contains(it))
        .flatMap(it -> lastSeenIndex.lastArrival(it, horizon).stream())
        .anyMatch(seen -> !seen.at().isBefore(repaired));
  }

  private boolean wasRestarted(String agent, List<Facts> cycle) {
    Pass pass = lastPass(agent, cycle).orElse(null);
    if (pass == null) {
      return false;
    }
    // A script has a new session for each call, so a session proves a restart only after a loop.
    return registeredAt(agent, cycle.get(0))
        .map(pass.at()::isBefore)
        .orElseGet(() -> pass.looping() && !isSameProcess(agent, cycle));
  }

  private static boolean isStillRegistered(String agent, List<Facts> cycle) {
    return lastPass(agent, cycle)
        .flatMap(pass -> registeredAt(agent, cycle.get(0)).filter(it -> !it.isAfter(pass.at())))
        .isPresent();
  }

  /** Returns whether an agent is waiting in the session in which it has last passed a barrier. */
  private boolean isSameProcess(String agent, List<Facts> cycle) {
    Optional<String> session = lastPass(agent, cycle).flatMap(Pass::session);
    return session.isPresent()
        && lastSeenIndex.lastArrival(agent, horizon).flatMap(LastSeen::generation).stream()
            .flatMap(it -> it.claims().stream())
            .filter(claim -> claim.agent().equals(agent))
            .map(Arrive::session)
            .anyMatch(session::equals);
  }

  private static Optional<Pass> lastPass(String agent, List<Facts> cycle) {
    return cycle.stream()
        .flatMap(it -> Stream.ofNullable(usage(it).latest().get(agent)))
        .max(Comparator.comparing(Pass::at));
  }

  private static Optional<Instant> registeredAt(String agent, Facts at) {
    return at.registry().agent(agent).map(AgentInfo::registeredAt);
  }

  private static Usage usage(Facts at) {
    return at.past().usage();
  }
}
