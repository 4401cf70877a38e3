package io.agentsync.internal.session;

import io.agentsync.internal.session.worker.SyncPointWorker;
import io.agentsync.internal.syncpoint.LeadOperation;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * How a lead waits for a gather.
 *
 * @param lossGrace how long a worker has to be gone before it is lost; empty to wait for it anyway
 * @param maxWait when the lead gives up, which leaves the gather open; empty for never
 * @param begun receives a future before the thread blocks. Canceling it makes the lead give up.
 */
public record LeadCall(
    LeadOperation.Request request,
    Optional<Duration> lossGrace,
    Optional<Duration> maxWait,
    Consumer<CompletableFuture<?>> begun) {

  /** Blocks until the gather ends. Returns nothing if the lead has given up before that. */
  Optional<Answer> await(CallContext context, SyncPointWorker worker, StoreHandle owner) {
    BlockingCall<Optional<Answer>> call =
        new BlockingCall<>(worker, LeadOperation.of(request), lossGrace.orElse(null));
    CompletableFuture<Boolean> handle = new CompletableFuture<>();
    context.agents().waitAt(call, request.lead(), request.id());
    try {
      return call.runAndAwait(
          context,
          owner,
          maxWait,
          () -> {
            CompletableFuture<?> unused =
                handle.exceptionally(
                    canceled -> {
                      call.withdraw();
                      return false;
                    });
            begun.accept(handle);
          });
    } finally {
      handle.complete(true);
      context.agents().stopWaiting(call, request.lead());
    }
  }
}
