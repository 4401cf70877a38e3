package io.agentsync.internal.session;

import io.agentsync.internal.thread.StagePool;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future whose asynchronous stages and timeouts use the {@link StagePool}. The common pool has
 * too few threads for stages that block, and the JVM has one thread for all its timers.
 */
class PooledFuture<T> extends CompletableFuture<T> {

  @Override
  public final Executor defaultExecutor() {
    return StagePool.SHARED;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new PooledFuture<>();
  }

  /** Returns an independent future: cancelling it does not cancel this one. */
  @Override
  public final CompletableFuture<T> copy() {
    CompletableFuture<T> copy = new PooledFuture<>();
    relayTo(copy);
    return copy;
  }

  /** Passes the outcome on, without deriving a future that would count as waiting for this one. */
  final void relayTo(CompletableFuture<T> other) {
    minimalCompletionStage()
        .whenComplete(
            (value, failure) -> {
              if (failure == null) {
                other.complete(value);
              } else {
                other.completeExceptionally(failure);
              }
            });
  }

  @Override
  public final CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    return after(timeout, unit, () -> completeExceptionally(timedOut()));
  }

  @Override
  public final CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
    return after(timeout, unit, () -> complete(value));
  }

  TimeoutException timedOut() {
    return new TimeoutException();
  }

  /** Uses a plain future: Java's timer is a derived future itself, and would count as waiting. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback completes this future.
  private CompletableFuture<T> after(long timeout, TimeUnit unit, Runnable completion) {
    minimalCompletionStage()
        .toCompletableFuture()
        .orTimeout(timeout, unit)
        .exceptionallyAsync(
            failure -> {
              if (!isDone()) {
                completion.run();
              }
              return null;
            },
            StagePool.SHARED);
    return this;
  }
}
