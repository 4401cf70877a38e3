package io.agentsync.internal.inspect.health;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.diagnosis.FailedWaits;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Diagnoser;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncState;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitProblems;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds recent failures that the current state no longer shows, because their waits have been
 * repeated, reopened or cleaned up. This class is not thread-safe.
 */
public final class VanishedFailures {

  private final TimeSource time;
  private final Scope covered;
  private final Instant since;
  private final JobIndex jobs;

  /**
   * A failure, with the generation in which it happened.
   *
   * @param retry the open generation, if agents are waiting there and none has succeeded in between
   */
  private record Found(Explanation explanation, WaitStatus point, Optional<WaitStatus> retry) {}

  public VanishedFailures(JobIndex jobs, TimeSource time, Instant since) {
    this.time = time;
    this.covered = jobs.covered();
    this.since = since;
    this.jobs = jobs.withHistory();
  }

  /**
   * Returns the failures of waits and of {@link VanishedRuns} that a report does not show, and adds
   * what cannot be read to {@code problems}.
   */
  public List<HealthProblem> withRuns(StoreReport current, Collection<Problem> problems) {
    List<HealthProblem> all = new ArrayList<>();
    Set<String> marks = new HashSet<>();
    for (Found each : besides(current.points(), problems)) {
      all.add(WaitProblems.ofVanished(each.explanation(), each.point(), each.retry()));
      marks.addAll(all.getLast().marks());
    }
    for (VanishedRuns.Found run :
        new VanishedRuns(jobs, time, since, problems).besides(current, marks)) {
      all.add(
          AgentProblems.of(run.program()).toBuilder()
              .vanished(run.waits(), Optional.empty())
              .build());
    }
    return all;
  }

  private List<Found> besides(List<WaitStatus> current, Collection<Problem> problems) {
    Map<JournalName, WaitStatus> shown = new HashMap<>();
    List<String> moved = jobs.movedSince(since);
    jobs.include(moved);
    StoreView store = jobs.view().whole();
    Set<JournalName> names = removed(store, moved);
    for (WaitStatus point : current) {
      JournalName name = SyncSpaces.syncPoints(point.scope()).journal(point.status().syncId());
      shown.put(name, point);
      if (point.status().generation() > 1
          && !isFlawless(point.scope())
          && !point.status().endedAt().orElse(since).isBefore(since)) {
        names.add(name);
      }
    }
    SyncPointReader reader = new SyncPointReader(store.prefetchWithHistory(names));
    Map<JournalName, List<Generation>> suspects = new LinkedHashMap<>();
    Map<JournalName, Generation> open = new HashMap<>();
    for (JournalName name : names) {
      try {
        WaitStatus point = shown.get(name);
        long decisive = point == null ? Long.MAX_VALUE : point.decisiveGeneration();
        List<Generation> failed = new ArrayList<>();
        for (Generation each : recent(reader, name)) {
          if (each.number() < decisive && mayHaveFailed(each)) {
            failed.add(each);
          } else if (each.number() == decisive && each.open()) {
            open.put(name, each);
          }
        }
        suspects.put(name, failed);
      } catch (StoreUnreachableException e) {
        throw e;
      } catch (StoreException e) {
        problems.add(new Problem(e.place(), e.reason()));
      }
    }
    suspects.values().removeIf(List::isEmpty);
    suspects.keySet().removeIf(it -> jobs.cancellation(SyncSpaces.scopeOf(it.space())).isPresent());
    Registries agents =
        new Registries(store, time)
            .withAllOf(suspects.keySet().stream().map(JournalName::space).toList());
    suspects.keySet().stream()
        .map(JournalName::space)
        .filter(it -> !it.inJob() && it.run().isPresent())
        .findAny()
        .ifPresent(run -> agents.in(run).whole().recallRemovedSince(since, store));
    List<Found> found = new ArrayList<>();
    suspects.forEach((name, generations) -> {
      Diagnoser diagnoser =
          new Diagnoser(List.of(), agents.in(name.space()), id -> List.of(), time.now());
      Optional<WaitStatus> awaited =
          Optional.ofNullable(shown.get(name))
              .filter(it -> isAwaited(it, open.get(name), agents.in(name.space())));
      for (Generation each : generations) {
        Optional<WaitStatus> retry = awaited.filter(it -> haveAllFailed(each, it, generations));
        explain(diagnoser, name, each, retry).ifPresent(found::add);
      }
    });
    found.removeIf(VanishedFailures::wasRestart);
    // The attempts at one round of a phase are one failure.
    Set<List<?>> waits = new HashSet<>();
    current.stream().filter(it -> it.countsAs(SyncState.ERROR)).forEach(it -> waits.add(keyOf(it)));
    found.removeIf(it -> it.point().phase().isPresent() && !waits.add(keyOf(it.point())));
    return found;
  }

  /** Returns whether an agent that has not died is waiting in the open generation. */
  private static boolean isAwaited(WaitStatus wait, @Nullable Generation open, AgentFacts agents) {
    return open != null
        && !wait.calledOff()
        && (!wait.missing().isEmpty() || wait.unnamed() > 0)
        && !agents.died(open).containsAll(wait.waiting());
  }

  /** Returns whether every generation from {@code first} up to the open one has failed. */
  private static boolean haveAllFailed(Generation first, WaitStatus open, List<Generation> failed) {
    return failed.stream().filter(it -> it.number() >= first.number()).count()
        == open.status().generation() - first.number();
  }

  /** A team just keeps waiting if an attempt fails during a deployment. */
  private static boolean wasRestart(Found failure) {
    Instant failed = failure.explanation().since().orElse(Instant.MAX);
    return failure.point().phase().isPresent()
        && Explanation.mayBeRestarting(failure.explanation().stoppedAt(), failed);
  }

  private static List<?> keyOf(WaitStatus wait) {
    return List.of(wait.name(), wait.firstGeneration());
  }

  private boolean mayHaveFailed(Generation wait) {
    return wait.end().filter(end -> end.at().wall().isBefore(since)).isEmpty()
        && !wait.isExcusedByProgram()
        && wait.asGather().filter(it -> it.queries().wasCutShortByRedo()).isEmpty()
        && wait.asGather().filter(it -> it.reopened() && it.queries().hasOnlyStopped()).isEmpty()
        && (wait.state() == SyncState.ERROR
            || (wait instanceof Gather gather && !gather.queries().collected()));
  }

  private Optional<Found> explain(
      Diagnoser diagnoser, JournalName name, Generation wait, Optional<WaitStatus> retry) {
    // A cleanup aborts a gather that has never had a lead, which is no failure in itself.
    Optional<Explanation> cause =
        wait instanceof Gather gather
                && (gather.state() != SyncState.ERROR
                    || gather.queries().abandoned()
                    || (gather.plan().isEmpty() && !gather.reopened()))
            ? diagnoser.lostLead(name, gather)
            : diagnoser
                .failure(name, wait, TrackRecord.NONE)
                .map(it -> FailedWaits.explain(List.of(it)).get(0));
    return cause
        .filter(it -> it.isFailure() && !it.since().orElse(since).isBefore(since))
        .map(it ->
            new Found(
                it,
                Subject.of(name, wait, time.now()).describe(false, time.now(), Audience.ANYONE),
                retry));
  }

  /** Reads the whole history only if the current journal does not go back far enough. */
  private Collection<Generation> recent(SyncPointReader reader, JournalName name) {
    List<Generation> latest =
        reader.read(name).map(it -> it.state().generations()).orElse(List.of());
    if (!latest.isEmpty()
        && (latest.get(0).number() == 1 || latest.get(0).openedAt().wall().isBefore(since))) {
      return latest;
    }
    Map<Long, Generation> all = new TreeMap<>();
    reader.readAll(
        name,
        past ->
            past.state().generations().stream()
                .filter(this::mayHaveFailed)
                .forEach(it -> all.put(it.number(), it)));
    latest.forEach(it -> all.put(it.number(), it));
    return all.values();
  }

  private boolean isFlawless(Scope scope) {
    return jobs.settled(scope).filter(it -> it.outline().flawless()).isPresent();
  }

  /** Returns the waits that cleanups have moved to the history recently. */
  private Set<JournalName> removed(StoreView store, List<String> movedJobs) {
    Set<JournalName> names = new TreeSet<>();
    for (Space space : covered.run().isPresent() ? jobs.spaces() : jobs.runs()) {
      if (!space.inJob()) {
        store
            .readTombstones(space, store.tombstones(space))
            .forEach((name, tombstone) -> {
              if (isRecent(tombstone)) {
                names.add(name);
              }
            });
      }
    }
    movedJobs.stream()
        .map(Scope::ofJob)
        .filter(it -> !isFlawless(it))
        .forEach(it -> names.addAll(store.list(SyncSpaces.syncPoints(it))));
    return names;
  }

  private boolean isRecent(byte[] tombstone) {
    try {
      return SyncPointJournals.KIND.decode(tombstone) instanceof SyncRecord.Head head
          && head.at().filter(at -> at.wall().isBefore(since)).isEmpty();
    } catch (DamagedRecordException | UnknownFormatException e) {
      // Reading the sync point reports the damage.
      return true;
    }
  }
}
