package io.agentsync;

import io.agentsync.admin.Courier;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.model.Delivery;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.WorkerFailure;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the block of a worker, and delivers what it returns or throws. */
record WorkerBlock(Gathers gathers, String gatherId, JoinedAgent joined) {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerBlock.class);

  /** The agent is still registered when it delivers, so that no lead finds it gone before that. */
  <E extends Exception> Delivery run(Agent worker, Agent.Task<?, E> block)
      throws E, InterruptedException {
    Delivery start = gathers.start(gatherId, worker.name());
    if (start.status() == Delivery.Status.ALREADY_DELIVERED) {
      return logged(start);
    }
    Object result;
    try {
      result = FutureResults.await(block.call(worker));
    } catch (Throwable thrown) {
      // A worker that was only stopped may be restarted within the grace period.
      if (joined.failure(thrown).isPresent()) {
        deliverFailure(worker, FutureResults.unwrap(thrown));
      }
      throw thrown;
    }
    try {
      return logged(gathers.deliver(gatherId, worker.name(), result));
    } catch (InvalidRequestException unusable) {
      deliverFailure(worker, unusable);
      throw unusable;
    }
  }

  private void deliverFailure(Agent worker, Throwable thrown) {
    Courier courier = gathers.courier(gatherId, worker.name());
    Optional<String> failedWait = joined.failure(thrown).flatMap(AgentFailure::passedOn);
    Failures.inSpiteOf(thrown, () -> failedWait.ifPresent(courier::passOn));
    Failures.inSpiteOf(thrown, () -> logged(courier.fail(WorkerFailure.threw(thrown))));
  }

  /** Warns about a delivery that does not count, since few callers check their receipt. */
  static Delivery logged(Delivery receipt) {
    if (receipt.status() != Delivery.Status.RECORDED) {
      LOG.warn("{}", receipt.message());
    }
    return receipt;
  }
}
