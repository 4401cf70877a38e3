package io.agentsync.internal.job;

import io.agentsync.internal.diagnosis.text.GatherWarnings;
import io.agentsync.internal.lead.CollectedAttempts;
import io.agentsync.internal.rerun.ProgramRun;
import io.agentsync.internal.rerun.StoredWorkers;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.LoggerNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a step that one run calls again with the same input (JOB-10). It is retried after a
 * failure. After a success, it is refused under {@code resume} unless the program is retrying its
 * stages, and is replayed with a warning elsewhere. This class also recognizes a repeated batch,
 * and is thread-safe.
 */
final class RepeatedSteps {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.JOB);

  /**
   * A moment in the calls of this object.
   *
   * @param order is greater for a later moment
   * @param setbacks how often the program has had a reason to begin again
   */
  record Mark(long order, long setbacks) {}

  /** A call that has returned a result. */
  private record Received(Mark began, Mark ended) {}

  private final ScopeContext context;

  /** The last call by which this run has received the result of each worker. */
  private final Map<String, Received> received = new ConcurrentHashMap<>();

  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private final AtomicLong marks = new AtomicLong();
  private final AtomicLong setbacks = new AtomicLong();

  RepeatedSteps(ScopeContext context) {
    this.context = context;
  }

  Mark now() {
    long failedWaits = context.program().map(ProgramRun::failures).orElse(0L);
    return new Mark(marks.incrementAndGet(), setbacks.get() + failedWaits);
  }

  /** Notes a failure or a repair, after which a retry may replay each earlier step once. */
  void noteSetback() {
    setbacks.incrementAndGet();
  }

  /**
   * Prepares a call, and returns whether it has given the step a new attempt.
   *
   * @throws InvalidRequestException if the call would only get an earlier call's result
   */
  boolean prepare(String stepId, Mark began, Set<String> workers, StoredWorkers stored)
      throws InterruptedException {
    String worker = workers.iterator().next();
    Received earlier = stored.results().containsKey(worker) ? received.get(worker) : null;
    if (earlier != null) {
      if (context.program().isPresent() || scriptBegan().isPresent()) {
        refuseSecondRound(stepId, earlier, began);
      } else if (warned.add(worker)) {
        LOG.warn("{}", context.scope().withJob(GatherWarnings.ofRepeatedStep(stepId)));
      }
    }
    if (!stored.hasEndedFor(workers) || !hasFailedInThisRun(stepId, workers, stored)) {
      return false;
    }
    context.job().resuming().retryStep(stepId);
    return true;
  }

  /** A call that has overlapped the earlier one shares its result on purpose. */
  private void refuseSecondRound(String stepId, Received earlier, Mark began) {
    if (earlier.ended().order() < began.order() && earlier.began().setbacks() == began.setbacks()) {
      throw CollectedAttempts.secondRound(
          context,
          stepId,
          "If the calls differ in something else, such as the model, add that to the step's input. To replace the result, call redo first.");
    }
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

  void succeeded(String worker, Mark began) {
    received.put(worker, new Received(began, now()));
  }

  void forgetAll() {
    received.clear();
    warned.clear();
  }
}
