package io.agentsync.internal.inspect.health;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.diagnosis.FailedWaits;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Diagnoser;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.Unreadable;
import io.agentsync.internal.judge.FailedRun;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncState;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.AgentTrouble.Concern;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitProblems;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds recent failures that the current state no longer shows. A failed wait may have been
 * repeated, reopened or cleaned up, and the job of a failed program may have been run again or
 * cleaned up.
 *
 * <p>An instance serves one check.
 */
public final class VanishedFailures {

  private final TimeSource time;
  private final Collection<Problem> problems;
  private final Instant since;
  private final JobIndex jobs;

  /**
   * A failure, with the generation in which it happened.
   *
   * @param retry the open generation, if agents are waiting there and none has succeeded in between
   */
  private record Found(Explanation explanation, WaitStatus point, Optional<WaitStatus> retry) {}

  /** Prepares a search that adds what it cannot read to {@code problems}. */
  public VanishedFailures(
      JobIndex jobs, TimeSource time, Instant since, Collection<Problem> problems) {
    this.time = time;
    this.problems = problems;
    this.since = since;
    this.jobs = jobs.withHistory();
  }

  /** Returns the failures that a report does not show. */
  public List<HealthProblem> besides(StoreReport current) {
    List<HealthProblem> all = new ArrayList<>();
    Set<String> marks = new HashSet<>();
    for (Found each : ofWaits(current.points())) {
      all.add(WaitProblems.ofVanished(each.explanation(), each.point(), each.retry()));
      marks.addAll(all.getLast().marks());
    }
    all.addAll(ofPrograms(current, marks));
    return all;
  }

  private List<Found> ofWaits(List<WaitStatus> current) {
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
      Unreadable.attempt(
          problems,
          () -> {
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
          });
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
    for (Space space : jobs.covered().run().isPresent() ? jobs.spaces() : jobs.runs()) {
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

  /** Returns the latest time at which a run may have failed, from the program's current journal. */
  static Optional<Instant> lastFailureOf(Biography program) {
    List<FailedRun> runs = FailedRun.allOf(program);
    // The runs before a rotation are in the history.
    Start first = program.starts().get(0);
    if (runs.isEmpty() && first.changes().getFirst().held().number() > 1) {
      return Optional.of(first.from());
    }
    return runs.stream().map(FailedRun::endedBy).max(Comparator.naturalOrder());
  }

  /**
   * Returns the failures of programs. If a wait answers for one, its concern is {@code NONE}. The
   * survey has seen the program of each current job, so this reads only the jobs that it points to,
   * and those that have just been cleaned up.
   *
   * @param failedWaits the marks of the vanished failures of waits
   */
  private List<HealthProblem> ofPrograms(StoreReport current, Set<String> failedWaits) {
    Map<Scope, List<FailedRun>> runs = failedRuns(suspects(current));
    if (runs.isEmpty()) {
      return List.of();
    }
    StoreView store =
        jobs.view().whole(runs.keySet().stream().map(SyncSpaces::syncPoints).toList());
    List<HealthProblem> found = new ArrayList<>();
    runs.forEach((job, its) ->
        Unreadable.attempt(
            problems,
            () -> {
              Map<JournalName, List<Generation>> waits = waitsOf(job, store);
              its.forEach(run -> found.add(describe(run, waits, failedWaits)));
            }));
    Set<String> shown =
        current.grouped().agents().stream().map(AgentTrouble::mark).collect(Collectors.toSet());
    found.removeIf(it -> shown.contains(it.trouble().orElseThrow().mark()));
    return found;
  }

  /**
   * Returns the jobs to read, each with the time of its last failure. A run that has failed since
   * the survey has not vanished, and is left to the next check.
   */
  private Map<Scope, Instant> suspects(StoreReport current) {
    Map<Scope, Instant> suspects = new TreeMap<>(Comparator.comparing(Scope::id));
    current.lastFailedRuns().forEach((job, at) -> suspects.put(Scope.ofJob(job), at));
    List<String> moved = jobs.movedSince(since);
    jobs.include(moved);
    for (String id : moved) {
      Scope job = Scope.ofJob(id);
      if (!jobs.current().contains(id)
          && jobs.settled(job).map(it -> !it.troubles().lastFailedRuns().isEmpty()).orElse(true)) {
        suspects.put(job, Instant.MAX);
      }
    }
    suspects.values().removeIf(since::isAfter);
    return suspects;
  }

  private Map<Scope, List<FailedRun>> failedRuns(Map<Scope, Instant> suspects) {
    if (suspects.isEmpty()) {
      return Map.of();
    }
    StoreView store =
        jobs.view()
            .prefetchWithHistory(
                suspects.keySet().stream().map(VanishedFailures::programOf).toList());
    Map<Scope, List<FailedRun>> runs = new LinkedHashMap<>();
    suspects.forEach((job, until) ->
        Unreadable.attempt(problems, () -> runs.put(job, failedRunsOf(job, until, store))));
    runs.values().removeIf(List::isEmpty);
    runs.keySet().removeIf(job -> jobs.cancellation(job).isPresent());
    return runs;
  }

  private List<FailedRun> failedRunsOf(Scope job, Instant until, StoreView store) {
    return FailedRun.allOf(AgentJournals.wholeBiography(store, programOf(job))).stream()
        .filter(it -> !it.endedBy().isBefore(since) && !it.endedBy().isAfter(until))
        .toList();
  }

  private static JournalName programOf(Scope job) {
    return AgentJournals.of(job, Programs.AGENT);
  }

  private static Map<JournalName, List<Generation>> waitsOf(Scope job, StoreView store) {
    SyncPointReader reader = new SyncPointReader(store);
    Map<JournalName, List<Generation>> waits = new TreeMap<>();
    for (JournalName name : reader.list(SyncSpaces.syncPoints(job))) {
      reader.read(name).ifPresent(it -> waits.put(name, it.state().generations()));
    }
    return waits;
  }

  private HealthProblem describe(
      FailedRun run, Map<JournalName, List<Generation>> generations, Set<String> failedWaits) {
    List<JobWait> waits = new ArrayList<>();
    generations.forEach((name, all) ->
        run.newestOf(all)
            .map(it -> Subject.of(name, it, time.now()))
            .ifPresent(it -> waits.add(it.forJudge(false, time.now(), session -> false))));
    List<JobWait> leftBehind = run.leftBehind(waits);
    boolean answered =
        run.hasPassedOn(waits)
            || generations.values().stream().anyMatch(run::hasMetStopIn)
            || leftBehind.stream()
                .map(it -> HealthProblem.mark(it.status().name(), it.status().firstGeneration()))
                .anyMatch(failedWaits::contains);
    Concern concern = answered ? Concern.NONE : Concern.FAILS_ITS_JOB;
    return AgentProblems.of(AgentTroubles.ofProgram(run.program(), leftBehind, concern)).toBuilder()
        .vanished(waits.stream().map(JobWait::status).toList(), Optional.empty())
        .build();
  }
}
