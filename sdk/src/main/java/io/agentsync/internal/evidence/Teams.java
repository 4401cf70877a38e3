package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.follow.PhaseMarks;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Space;
import io.agentsync.model.Liveness;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.report.PhaseStatus;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The teams among the sync points of one scope (SP-23). */
public final class Teams {

  private final Map<List<String>, Team> byPhases = new HashMap<>();

  public Teams(List<Subject> subjects, AgentFacts agents) {
    Map<String, PhaseStatus> barriers = new HashMap<>();
    for (Subject subject : subjects) {
      List<String> phases = phasesAt(subject);
      if (phases.contains(subject.name().id()) && !byPhases.containsKey(phases)) {
        if (barriers.isEmpty()) {
          subjects.forEach(it -> statusOf(it).ifPresent(its -> barriers.put(it.name().id(), its)));
        }
        Team team = Team.of(subject.scope(), phases, barriers);
        boolean running = team.everyone().stream().anyMatch(it -> runs(it, team.scope(), agents));
        byPhases.put(phases, agents.whole().withWishes(running ? team : team.stopped()));
      }
    }
  }

  /**
   * Returns the teams whose phases a cleanup has all removed, as it does if a team hangs for long.
   */
  public static List<Team> cleanedUp(
      StoreView store, Scope scope, List<WaitStatus> waits, AgentFacts agents) {
    Space space = SyncSpaces.syncPoints(scope);
    Map<String, PhaseStatus> removed;
    try {
      Set<String> phases = new HashSet<>(PhaseMarks.in(store, space));
      waits.stream()
          .filter(it -> it.scope().equals(scope))
          .forEach(it -> {
            phases.remove(it.status().syncId());
            it.team().ifPresent(team -> team.phases().forEach(phases::remove));
          });
      removed = tombstones(store, space, phases);
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      // The statistics and doctor report a damaged tombstone.
      return List.of();
    }
    return removed.values().stream()
        .map(PhaseStatus::phases)
        .filter(it -> !it.isEmpty())
        .distinct()
        .map(it -> Team.of(scope, it, removed))
        .map(agents.whole()::withWishes)
        .toList();
  }

  /** Derives a team again with its tombstones, which may be ahead of a phase from the history. */
  public static Team withRemovedPhases(StoreView store, Team team, List<Subject> subjects) {
    Map<String, PhaseStatus> known;
    try {
      known = tombstones(store, SyncSpaces.syncPoints(team.scope()), team.phases());
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      // The statistics and doctor report a damaged tombstone.
      return team;
    }
    subjects.forEach(it -> statusOf(it).ifPresent(its -> known.put(it.name().id(), its)));
    Team whole =
        Team.of(team.scope(), team.phases(), known).withWishes(team.applicants(), team.leaving());
    return team.running() ? whole : whole.stopped();
  }

  private static Map<String, PhaseStatus> tombstones(
      StoreView store, Space space, Collection<String> phases) {
    Map<String, PhaseStatus> removed = new HashMap<>();
    StoreView batch = store.prefetch(phases.stream().map(space::journal).toList());
    for (String id : phases) {
      if (SyncPointJournals.KIND.expectedHead(batch, space.journal(id))
          instanceof SyncRecord.Head head) {
        removed.put(id, PhaseAttempt.statusAt(head));
      }
    }
    return removed;
  }

  private static List<String> phasesAt(Subject subject) {
    return subject
        .newest()
        .flatMap(Generation::asPhase)
        .map(it -> it.status().phases())
        .orElse(List.of());
  }

  /** Includes a phase at which only members of an earlier version have arrived so far. */
  private static Optional<PhaseStatus> statusOf(Subject subject) {
    return subject.deserted().or(subject::newest).orElse(null) instanceof Barrier barrier
        ? Optional.of(barrier.attempt().status())
        : Optional.empty();
  }

  /** All runs share their agents, so an agent of that name may be working in another one. */
  private static boolean runs(String member, Scope scope, Facts.Registry agents) {
    return agents.agent(member).filter(it -> it.liveness() != Liveness.DEAD).isPresent()
        && agents.assignment(member).flatMap(Assignment::run).equals(scope.run());
  }

  /** Adds its team to the state of a sync point, if it is a phase. */
  WaitStatus addTo(WaitStatus wait, Subject subject) {
    return byPhases.isEmpty()
        ? wait
        : at(subject)
            .flatMap(team -> statusOf(subject).map(its -> wait.in(team, its)))
            .orElse(wait);
  }

  private Optional<Team> at(Subject subject) {
    return Optional.ofNullable(byPhases.get(phasesAt(subject)))
        .or(() ->
            byPhases.values().stream()
                .filter(it -> it.phases().contains(subject.name().id()))
                .findFirst());
  }

  public List<Team> all() {
    return List.copyOf(byPhases.values());
  }
}
