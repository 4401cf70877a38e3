package io.agentsync.internal.job;

import java.util.List;
import io.agentsync.internal.diagnosis.text.GatherWarnings;
import io.agentsync.internal.rerun.ProgramRun;
import io.agentsync.internal.rerun.StoredWorkers;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.text.LoggerNames;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a step that one run calls again with the same input: it is retried after a failure, and
 * replayed with a warning after a success (JOB-10). It also recognizes a repeated batch. This class
 * is thread-safe.
 */
final class RepeatedSteps {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.JOB);

  private final ScopeContext context;

  /** The workers whose results this run has received, and whether it has been warned since. */
  private final Map<String, Boolean> warned = new ConcurrentHashMap<>();

  RepeatedSteps(ScopeContext context) {
    this.context = context;
  }

  /** Prepares a call, and returns whether it has given the step a new attempt. */
  boolean prepare(String stepId, Set<String> workers, StoredWorkers stored)
      throws InterruptedException {
    String worker = workers.iterator().next();
    if (stored.results().containsKey(worker) && warned.replace(worker, false, true)) {
      LOG.warn("{}", context.scope().withJob(GatherWarnings.ofRepeatedStep(stepId)));
    }
    if (!stored.hasEndedFor(workers) || !hasFailedInThisRun(stepId, workers, stored)) {
      return false;
    }
    context.job().resuming().retryStep(stepId);
    return true;
  }

  private boolean hasFailedInThisRun(String stepId, Set<String> workers, StoredWorkers stored) {
    ProgramRun program = context.program().orElse(null);
    if (program != null) {
      return program.takeFailureOf(context.gathers().journal(stepId));
    }
    return scriptBegan().flatMap(it -> stored.successSince(it, workers)).equals(Optional.of(false));
  }

  /**
   * Returns a test for the workers with which this run of a script has completed a batch. Call it
   * before the batch is resumed, which reopens a success that lacks some results.
   */
  Predicate<Set<String>> completed(String batchId) {
    Instant began = scriptBegan().orElse(null);
    if (began == null) {
      return any -> false;
    }
    StoredWorkers stored = context.job().resuming().workers(batchId).orElse(StoredWorkers.NONE);
    return workers -> stored.successSince(began, workers).orElse(false);
  }

  private Optional<Instant> scriptBegan() {
    List<Instant> enclosing = context.enclosingResumes();
    return enclosing.isEmpty() ? Optional.empty() : Optional.of(enclosing.getLast());
  }

  void succeeded(String worker) {
    warned.putIfAbsent(worker, false);
  }

  void forgetAll() {
    warned.clear();
  }
}
