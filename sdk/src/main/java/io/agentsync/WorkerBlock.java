package io.agentsync;

import io.agentsync.admin.CommandFailure;
import io.agentsync.admin.Courier;
import io.agentsync.admin.DelayedWrites;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.model.Delivery;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Scope;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the block of a worker, and delivers what it returns or throws.
 *
 * @param label the short name of the worker, for the log
 * @param inFailures how the log names the worker when it fails
 * @param failure returns what to record about an exception; empty if the worker was only stopped
 */
record WorkerBlock(
    Gathers gathers,
    String gatherId,
    String worker,
    String label,
    String inFailures,
    Need need,
    DelayedWrites delays,
    Function<Throwable, Optional<AgentFailure>> failure) {

  WorkerBlock(
      Gathers gathers,
      String gatherId,
      String worker,
      Need need,
      Function<Throwable, Optional<AgentFailure>> failure) {
    this(gathers, gatherId, worker, worker, worker, need, new DelayedWrites(), failure);
  }

  private static final Logger LOG = LoggerFactory.getLogger(WorkerBlock.class);

  interface Work<E extends Exception> {
    @Nullable Object call() throws E, InterruptedException;
  }

  /** The agent is still registered when it delivers, so that no lead finds it gone before that. */
  <E extends Exception> Delivery run(Work<E> block) throws E, InterruptedException {
    Delivery start = gathers.start(gatherId, worker);
    if (isUnneeded(start) || start.status() == Delivery.Status.ALREADY_DELIVERED) {
      return ResumedJobs.expectsReplays(gathers.synchronizer) ? start : logged(start);
    }
    WorkerFailure accepted = acceptedFailure().orElse(null);
    return logged(accepted == null ? runStarted(block) : courier().fail(accepted));
  }

  private Optional<WorkerFailure> acceptedFailure() {
    if (!gathers.keepsPartial()) {
      return Optional.empty();
    }
    return gathers.synchronizer.admin().gather(gatherId).map(it -> it.accepted().get(worker));
  }

  /** Does the same for a worker whose start has been recorded. */
  <E extends Exception> Delivery runStarted(Work<E> block) throws E, InterruptedException {
    Object result;
    try {
      result = FutureResults.await(block.call());
    } catch (Throwable thrown) {
      // A worker that was only stopped may be restarted within the grace period.
      if (failure.apply(thrown).isPresent()) {
        deliverFailure(thrown);
      } else {
        giveUp();
      }
      throw thrown;
    }
    if (result == null && need.wasStopped()) {
      // As a success, this would keep the worker from running in the next attempt.
      giveUp();
      return new Delivery(gatherId, worker, Delivery.Status.LATE);
    }
    try {
      return courier().deliver(result, gathers.shared.results);
    } catch (InvalidRequestException unusable) {
      deliverFailure(unusable);
      throw unusable;
    }
  }

  private void giveUp() {
    gathers
        .handle
        .present()
        .ifPresent(session -> session.gatherDeadlines().finished(gathers.name(gatherId), worker));
  }

  /** The frames come from the whole exception: often, only a future's wrapper has the user's. */
  private void deliverFailure(Throwable whole) {
    Throwable thrown = FutureResults.unwrap(whole);
    if (thrown instanceof CommandFailure command) {
      Failures.inSpiteOf(thrown, () -> deliverFailure(command.failure(), command.detail()));
      return;
    }
    log(thrown);
    Optional<String> failedWait = failure.apply(thrown).flatMap(AgentFailure::passedOn);
    Failures.inSpiteOf(thrown, () -> failedWait.ifPresent(courier()::passOn));
    Failures.inSpiteOf(
        thrown, () -> deliverFailure(WorkerFailure.threw(thrown), Failures.detail(whole)));
  }

  void deliverFailure(WorkerFailure reason, ErrorDetail detail) {
    Delivery receipt = courier().fail(reason, detail);
    // A job's gather may end early, and a failure after that loses nothing.
    if (!isUnneeded(receipt)) {
      logged(receipt);
    }
  }

  Courier courier() {
    return gathers.courier(gatherId, worker, label).countedIn(delays);
  }

  void log(Throwable thrown) {
    gathers.logFailure(gatherId, inFailures, thrown);
  }

  private boolean isUnneeded(Delivery receipt) {
    return receipt.status() == Delivery.Status.LATE && gathers.synchronizer.scope().isJob();
  }

  private Delivery logged(Delivery receipt) {
    return logged(receipt, label, gathers.synchronizer.scope());
  }

  /** Warns about a delivery that does not count, since few callers check their receipt. */
  static Delivery logged(Delivery receipt, String label, Scope scope) {
    if (receipt.status() != Delivery.Status.RECORDED) {
      LOG.warn(
          "{}", scope.withJob(new Delivery(receipt.gatherId(), label, receipt.status()).message()));
    }
    return receipt;
  }
}
