package io.agentsync.internal.session;

import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.worker.SyncPointWorker;
import io.agentsync.internal.syncpoint.LeadOperation;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.Success;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * How a lead waits for a gather: on its own thread, or with a future.
 *
 * @param lossGrace how long a worker has to be gone before it is lost; empty to wait for it anyway
 * @param executor runs the steps of a wait with a future
 * @param begun receives a future once the wait has begun. Canceling it makes the lead give up.
 * @param onResult receives results before the end, one at a time, if the request asks for them. If
 *     it throws an exception, the lead gives up.
 */
public record LeadCall(
    LeadOperation.Request request,
    Optional<Duration> lossGrace,
    Executor executor,
    Consumer<CompletableFuture<?>> begun,
    Consumer<Success> onResult) {

  /**
   * Blocks until the gather ends. Returns nothing if the lead has given up before that.
   *
   * @param maxWait when the lead gives up, which leaves the gather open; empty for never
   */
  Optional<Answer> await(
      CallContext context,
      SyncPointWorker worker,
      StoreHandle owner,
      Ticker ticker,
      Optional<Duration> maxWait) {
    BlockingQueue<List<Success>> news = new LinkedBlockingQueue<>();
    LeadWait wait = new LeadWait(context, worker, request, lossGrace, news::add);
    wait.whenOver(() -> news.add(List.of()));
    wait.begin(owner);
    CompletableFuture<Boolean> handle = new CompletableFuture<>();
    wait.endWith(handle);
    long end = ticker.nanos() + maxWait.orElse(Duration.ZERO).toNanos();
    try {
      begun.accept(handle);
      while (!wait.isOver()) {
        List<Success> next =
            maxWait.isEmpty() ? news.take() : news.poll(end - ticker.nanos(), TimeUnit.NANOSECONDS);
        if (next == null) {
          wait.timeOut();
          break;
        }
        next.forEach(onResult);
      }
      return wait.answer();
    } catch (InterruptedException e) {
      wait.withdraw();
      Thread.currentThread().interrupt();
      return wait.answer();
    } finally {
      handle.complete(true);
    }
  }

  /**
   * Begins the wait, and returns a future that makes the lead give up if it is canceled.
   *
   * @param finish makes the value of the future, after the last call of {@link #onResult}
   */
  <T> CompletableFuture<T> start(
      CallContext context,
      SyncPointWorker worker,
      StoreHandle owner,
      Function<Optional<Answer>, T> finish) {
    CompletableFuture<T> future =
        new AwaitedFuture<>(null) {
          @Override
          Optional<String> stillWaiting() {
            return isDone() || !worker.isAwaited()
                ? Optional.empty()
                : Optional.of(worker.stillWaiting());
          }
        };
    Steps steps = new Steps(future, executor);
    LeadWait wait =
        new LeadWait(
            context,
            worker,
            request,
            lossGrace,
            news ->
                steps.add(
                    () -> news.stream().takeWhile(any -> !future.isDone()).forEach(onResult)));
    wait.whenOver(() -> steps.add(() -> future.complete(finish.apply(wait.answer()))));
    wait.begin(owner);
    wait.endWith(future);
    begun.accept(future);
    wait.awaitJoining();
    return future;
  }

  /**
   * Runs the steps toward a future in order, until it is done. They may block, so they do not use
   * the session's one thread for callbacks.
   */
  private static final class Steps {
    private final CompletableFuture<?> future;
    private final Executor executor;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

    Steps(CompletableFuture<?> future, Executor executor) {
      this.executor = executor;
      this.future = future;
    }

    synchronized void add(Runnable step) {
      last = last.thenRunAsync(() -> run(step), executor);
    }

    private void run(Runnable step) {
      try {
        if (!future.isDone()) {
          step.run();
        }
      } catch (Throwable failure) {
        future.completeExceptionally(failure);
      }
    }
  }
}
