package io.agentsync.internal.job;

import io.agentsync.internal.origin.FileTimes;
import io.agentsync.internal.rerun.JobStages;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.report.StageHistory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the stages of one {@code SyncJob} have to know about each other to tell whose change of a
 * file it was (JOB-16). This class is thread-safe.
 */
final class JobFiles {

  private final ScopeContext context;

  /** When this run has first called each stage. The store does not record a replay. */
  private final Map<String, Instant> reached = new ConcurrentHashMap<>();

  /** The workers of those calls, once the job has files. */
  private final Map<String, Set<String>> workers = new ConcurrentHashMap<>();

  /** When the last worker ended that may have written the file of another stage. */
  private final AtomicLong lastEnd = new AtomicLong();

  private volatile boolean anyPaths;

  /** When the caller has last come with files that it may just have edited. */
  private volatile Instant entered = Instant.EPOCH;

  JobFiles(ScopeContext context) {
    this.context = context;
  }

  void beginRun() {
    reached.clear();
    workers.clear();
    entered = Instant.now();
  }

  /** Notes a call of a stage, and returns its files. */
  InputFiles ofStage(String id, List<Map<String, Path>> paths) {
    reached.putIfAbsent(id, context.time().now().wall());
    InputFiles files = new InputFiles(this, id, paths, mayHaveFiles());
    if (files.any()) {
      anyPaths = true;
      if (context.program().isEmpty()) {
        entered = Instant.now();
      }
    }
    return files;
  }

  /** A script's earlier stages have run in other processes. */
  private boolean mayHaveFiles() {
    return anyPaths || scriptRun().isPresent();
  }

  /** Notes the workers of a call, whether they run or are replayed. */
  void noteWorkers(String stage, Set<String> names) {
    if (mayHaveFiles()) {
      workers.computeIfAbsent(stage, any -> ConcurrentHashMap.newKeySet()).addAll(names);
    }
  }

  /** Returns whether this run has called a stage, but not yet with the input of a worker. */
  boolean hasYetToReach(String stage, String worker) {
    Set<String> passed = workers.get(stage);
    return passed != null && !passed.contains(worker);
  }

  /** Returns the run of {@code sync-diag resume} that this process belongs to. */
  Optional<Long> scriptRun() {
    return context.enclosingResumes().stream().findFirst().map(Instant::toEpochMilli);
  }

  /** Reads all stages of the job. */
  List<StageHistory> histories() {
    return new JobStages(context.store(), context.scope().id())
        .histories(scriptRun()).stream().map(this::inThisRun).toList();
  }

  private StageHistory inThisRun(StageHistory stored) {
    Instant here = reached.get(stored.id());
    return here == null
        ? stored
        : new StageHistory(
            stored.id(),
            stored.firstCall(),
            stored.works(),
            Optional.of(here),
            stored.lastFailure());
  }

  /** Reads when a stage was first called. */
  Optional<Instant> firstCallOf(String id) {
    return context
        .gathers()
        .reader()
        .read(context.gathers().journal(id), it -> it.queries().firstOpenedAt().wall());
  }

  void noteEnd(long millis) {
    lastEnd.accumulateAndGet(millis, Math::max);
  }

  /** Waits a few milliseconds, so that the caller's last edit cannot pass for a worker's write. */
  void beforeWrites() {
    // A worker's start is rounded down.
    FileTimes.awaitTimesAfter(entered.plusMillis(2));
  }

  /** Does the same for the caller's next edit. */
  void afterWrites() {
    FileTimes.awaitTimesAfter(Instant.ofEpochMilli(lastEnd.get()));
  }
}
