package io.agentsync.internal.inspect.health;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.SettledJob;
import io.agentsync.internal.judge.FailedRun;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.AgentTrouble.Concern;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds recent failures of programs under {@code resume} that the current state no longer shows,
 * because their jobs have been run again or cleaned up. The survey has seen the program of each
 * current job, so this class reads only the jobs that it points to, and those that have just been
 * cleaned up. An instance serves one check.
 */
public final class VanishedRuns {

  private final JobIndex jobs;
  private final TimeSource time;
  private final Instant since;
  private final Collection<Problem> problems;

  /** A failure, with the waits of its run. */
  public record Found(AgentTrouble program, List<WaitStatus> waits) {}

  /** Prepares a search that adds what it cannot read to {@code problems}. */
  public VanishedRuns(JobIndex jobs, TimeSource time, Instant since, Collection<Problem> problems) {
    this.jobs = jobs.withHistory();
    this.time = time;
    this.since = since;
    this.problems = problems;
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
   * Returns the failures that a survey does not show. If a wait answers for a failure, its concern
   * is {@code NONE}.
   *
   * @param failedWaits the marks of the {@link VanishedFailures}
   */
  public List<Found> besides(StoreReport current, Set<String> failedWaits) {
    Map<Scope, List<FailedRun>> runs = failedRuns(suspects(current));
    if (runs.isEmpty()) {
      return List.of();
    }
    StoreView store =
        jobs.view().whole(runs.keySet().stream().map(SyncSpaces::syncPoints).toList());
    List<Found> found = new ArrayList<>();
    runs.forEach((job, its) ->
        attempt(() -> {
          Map<JournalName, List<Generation>> waits = waitsOf(job, store);
          its.forEach(run -> found.add(describe(run, waits, failedWaits)));
        }));
    Set<String> shown =
        current.grouped().agents().stream().map(AgentTrouble::mark).collect(Collectors.toSet());
    found.removeIf(it -> shown.contains(it.program().mark()));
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
          && jobs.settled(job).map(VanishedRuns::mayHaveFailed).orElse(true)) {
        suspects.put(job, Instant.MAX);
      }
    }
    suspects.values().removeIf(since::isAfter);
    return suspects;
  }

  private static boolean mayHaveFailed(SettledJob job) {
    return !job.troubles().lastFailedRuns().isEmpty();
  }

  private Map<Scope, List<FailedRun>> failedRuns(Map<Scope, Instant> suspects) {
    if (suspects.isEmpty()) {
      return Map.of();
    }
    StoreView store =
        jobs.view()
            .prefetchWithHistory(suspects.keySet().stream().map(VanishedRuns::programOf).toList());
    Map<Scope, List<FailedRun>> runs = new LinkedHashMap<>();
    suspects.forEach((job, until) -> attempt(() -> runs.put(job, failedRunsOf(job, until, store))));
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

  private Found describe(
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
    return new Found(
        AgentTroubles.ofProgram(run.program(), leftBehind, concern),
        waits.stream().map(JobWait::status).toList());
  }

  private void attempt(Runnable read) {
    try {
      read.run();
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
    }
  }
}
