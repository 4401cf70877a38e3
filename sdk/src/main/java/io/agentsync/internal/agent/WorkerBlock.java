package io.agentsync.internal.agent;

import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.delivery.DelayedWrites;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.synchronizer.ResumedJobs;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.StoredFailure;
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
public record WorkerBlock(
    ScopeContext context,
    String gatherId,
    String worker,
    String label,
    String inFailures,
    Need need,
    DelayedWrites delays,
    Function<Throwable, Optional<AgentFailure>> failure) {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerBlock.class);

  public interface Work<E extends Exception> {
    @Nullable Object call() throws E, InterruptedException;
  }

  /** The agent is still registered when it delivers, so that no lead finds it gone before that. */
  <E extends Exception> Delivery run(Work<E> block) throws E, InterruptedException {
    Delivery start = new Deliveries(context).courier(gatherId, worker).start();
    if (isUnneeded(start) || start.status() == Delivery.Status.ALREADY_DELIVERED) {
      return ResumedJobs.expectsReplays(context) ? start : logged(start);
    }
    StoredFailure accepted = acceptedFailure().orElse(null);
    return logged(
        accepted == null ? runStarted(block) : courier().fail(accepted, ErrorDetail.NONE));
  }

  private Optional<StoredFailure> acceptedFailure() {
    if (!context.keepsPartial()) {
      return Optional.empty();
    }
    return context.gathers().read(gatherId).map(it -> it.accepted().get(worker));
  }

  /** Does the same for a worker whose start has been recorded. */
  public <E extends Exception> Delivery runStarted(Work<E> block) throws E, InterruptedException {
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
      return courier().deliver(result, context.resultWriter());
    } catch (InvalidRequestException unusable) {
      deliverFailure(unusable);
      throw unusable;
    }
  }

  /** Notes that this worker has started, but is not going to deliver. */
  public void giveUp() {
    context
        .handle()
        .present()
        .ifPresent(session ->
            session.gatherDeadlines().finished(context.gathers().journal(gatherId), worker));
  }

  /** The frames come from the whole exception: often, only a future's wrapper has the user's. */
  private void deliverFailure(Throwable whole) {
    Throwable thrown = FutureResults.unwrap(whole);
    if (thrown instanceof CommandFailure command) {
      Failures.inSpiteOf(thrown, () -> deliverFailure(command.stored(), command.detail()));
      return;
    }
    log(thrown);
    Optional<String> failedWait = failure.apply(thrown).flatMap(AgentFailure::passedOn);
    Failures.inSpiteOf(thrown, () -> failedWait.ifPresent(courier()::passOn));
    Failures.inSpiteOf(
        thrown,
        () ->
            deliverFailure(
                StoredFailure.after(thrown, WorkerFailure.threw(thrown)), Failures.detail(whole)));
  }

  public void deliverFailure(StoredFailure reason, ErrorDetail detail) {
    Delivery receipt = courier().fail(reason, detail);
    // A job's gather may end early, and a failure after that loses nothing.
    if (!isUnneeded(receipt)) {
      logged(receipt);
    }
  }

  public Courier courier() {
    return new Deliveries(context).courier(gatherId, worker, label).countedIn(delays);
  }

  public void log(Throwable thrown) {
    new Deliveries(context).logFailure(gatherId, inFailures, thrown);
  }

  private boolean isUnneeded(Delivery receipt) {
    return receipt.status() == Delivery.Status.LATE && context.scope().isJob();
  }

  private Delivery logged(Delivery receipt) {
    return logged(receipt, label, context.scope());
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
