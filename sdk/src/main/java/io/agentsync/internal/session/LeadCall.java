package io.agentsync.internal.session;

import io.agentsync.internal.session.CallFuture.Outcome;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.worker.SyncPointWorker;
import io.agentsync.internal.syncpoint.LeadOperation;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.Success;
import io.agentsync.internal.thread.Threads;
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
 * @param publication publishes that future once it is settled, and so runs its stages
 * @param begun receives a future once the wait has begun. Canceling it makes the lead give up.
 * @param onResult receives results before the end, one at a time, if the request asks for them. If
 *     it throws an exception, the lead gives up.
 */
public record LeadCall(
    LeadOperation.Request request,
    Optional<Duration> lossGrace,
    Executor executor,
    Consumer<CallFuture<?>> publication,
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
    CallFuture<T> future =
        new CallFuture<>() {
          @Override
          Optional<String> stillWaiting() {
            return isSettled() || !worker.isAwaited()
                ? Optional.empty()
                : Optional.of(worker.stillWaiting());
          }

          @Override
          public void obtrudeValue(T value) {
            complete(value);
            super.obtrudeValue(value);
          }

          @Override
          public void obtrudeException(Throwable failure) {
            completeExceptionally(failure);
            super.obtrudeException(failure);
          }
        };
    Steps<T> steps = new Steps<>(future, this);
    LeadWait wait =
        new LeadWait(
            context,
            worker,
            request,
            lossGrace,
            news ->
                steps.add(
                    () -> news.stream().takeWhile(any -> steps.areWanted()).forEach(onResult)));
    wait.whenOver(() -> steps.add(() -> steps.end(Outcome.of(finish.apply(wait.answer())))));
    wait.begin(owner);
    wait.endWith(future);
    begun.accept(future);
    wait.awaitJoining();
    return future;
  }

  /** Runs the steps toward a future in order, until its outcome is known. */
  private static final class Steps<T> {
    private final CallFuture<T> future;
    private final LeadCall call;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

    Steps(CallFuture<T> future, LeadCall call) {
      this.future = future;
      this.call = call;
    }

    synchronized void add(Runnable step) {
      last =
          last.thenRunAsync(
              () -> Threads.withLoader(future.loader, () -> run(step)), call.executor);
    }

    boolean areWanted() {
      return future.outcome() == null;
    }

    void end(Outcome<T> outcome) {
      if (future.endWith(outcome)) {
        call.publication.accept(future);
      }
    }

    private void run(Runnable step) {
      try {
        if (areWanted()) {
          step.run();
        }
      } catch (Throwable failure) {
        end(Outcome.failure(failure));
      }
    }
  }
}
