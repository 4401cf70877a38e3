package io.agentsync.internal.session;

import io.agentsync.internal.thread.Threads;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A future that is canceled when nothing is waiting for it anymore. Threads wait for it in {@link
 * #get()} and {@link #join}; so do the futures derived from it by {@link #thenApply} and the like.
 */
class AwaitedFuture<T> extends CompletableFuture<T> implements Threads.Wait {

  private final @Nullable AwaitedFuture<?> source;
  private final AtomicInteger threads = new AtomicInteger();

  /** Null until the first is derived: most callers only block. */
  private volatile @Nullable Set<AwaitedFuture<?>> derived;

  /**
   * @param source the future that this one is derived from; null if none
   */
  AwaitedFuture(@Nullable AwaitedFuture<?> source) {
    this.source = source;
  }

  /** Blocks for at most the given number of nanoseconds; returns whether the future is done. */
  boolean block(long nanos) throws InterruptedException {
    try {
      super.get(nanos, TimeUnit.NANOSECONDS);
    } catch (ExecutionException | CancellationException e) {
      return true;
    } catch (TimeoutException e) {
      return false;
    }
    return true;
  }

  /**
   * Waits for the result. An interrupt cancels the future; if the result was faster, it is returned
   * with the interrupt flag set.
   */
  @Override
  public final T get() throws InterruptedException, ExecutionException {
    blockOrCancel(Long.MAX_VALUE);
    return super.get();
  }

  /** As {@link #get()}. A timeout does not cancel the future: the caller may ask again. */
  @Override
  public final T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!blockOrCancel(unit.toNanos(timeout))) {
      throw new TimeoutException();
    }
    return super.get();
  }

  /** Waits for the result, even if the thread is interrupted. */
  @Override
  public final T join() {
    threads.incrementAndGet();
    try {
      blockUninterruptibly();
    } finally {
      threads.decrementAndGet();
    }
    return super.join();
  }

  /** Returns an independent future: cancelling it does not cancel this one. */
  @Override
  public final CompletableFuture<T> copy() {
    return minimalCompletionStage().toCompletableFuture();
  }

  @Override
  public final CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    return after(timeout, unit, this::completeExceptionally);
  }

  @Override
  public final CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
    return after(timeout, unit, late -> complete(value));
  }

  @Override
  public final <U> CompletableFuture<U> newIncompleteFuture() {
    AwaitedFuture<U> next = new AwaitedFuture<>(this);
    awaitedBy(next);
    return next;
  }

  @Override
  public final <U> CompletableFuture<U> thenCompose(
      Function<? super T, ? extends CompletionStage<U>> next) {
    return composed(next, super::thenCompose);
  }

  @Override
  public final <U> CompletableFuture<U> thenComposeAsync(
      Function<? super T, ? extends CompletionStage<U>> next) {
    return composed(next, super::thenComposeAsync);
  }

  @Override
  public final <U> CompletableFuture<U> thenComposeAsync(
      Function<? super T, ? extends CompletionStage<U>> next, Executor executor) {
    return composed(next, noted -> super.thenComposeAsync(noted, executor));
  }

  /** Lets the composed future wait for the second one, too, as soon as that exists. */
  private <U> CompletableFuture<U> composed(
      Function<? super T, ? extends CompletionStage<U>> next,
      Function<Function<T, CompletionStage<U>>, CompletableFuture<U>> composition) {
    CompletableFuture<CompletionStage<U>> second = new CompletableFuture<>();
    CompletableFuture<U> composed =
        composition.apply(
            value -> {
              CompletionStage<U> stage = next.apply(value);
              second.complete(stage);
              return stage;
            });
    second
        .minimalCompletionStage()
        .thenAccept(
            stage -> {
              if (stage instanceof AwaitedFuture<?> awaited
                  && composed instanceof AwaitedFuture<?> waiting) {
                awaited.awaitedBy(waiting);
              }
            });
    return composed;
  }

  private void awaitedBy(AwaitedFuture<?> next) {
    derivedFutures().add(next);
    next.minimalCompletionStage().whenComplete((value, failure) -> stoppedWaiting(next));
  }

  private void stoppedWaiting(AwaitedFuture<?> next) {
    Set<AwaitedFuture<?>> futures = derivedFutures();
    futures.remove(next);
    if (futures.isEmpty() && threads.get() == 0) {
      cancelUnlessDone();
    }
  }

  private Set<AwaitedFuture<?>> derivedFutures() {
    Set<AwaitedFuture<?>> known = derived;
    if (known != null) {
      return known;
    }
    synchronized (threads) {
      Set<AwaitedFuture<?>> created = derived == null ? ConcurrentHashMap.newKeySet() : derived;
      derived = created;
      return created;
    }
  }

  /** Blocks as {@link #block} does. An interrupt that is faster than the result cancels. */
  private boolean blockOrCancel(long nanos) throws InterruptedException {
    threads.incrementAndGet();
    InterruptedException interrupt;
    try {
      return block(nanos);
    } catch (InterruptedException e) {
      interrupt = e;
    } finally {
      threads.decrementAndGet();
    }
    interrupted();
    if (!isDone() || isCancelled()) {
      throw interrupt;
    }
    Thread.currentThread().interrupt();
    return true;
  }

  /** Cancels unless another thread waits; derived futures without a thread do not count. */
  private void interrupted() {
    if (!threadWaits()) {
      cancelUnlessDone();
    }
    if (source != null) {
      source.interrupted();
    }
  }

  private boolean threadWaits() {
    Set<AwaitedFuture<?>> futures = derived;
    return threads.get() > 0
        || (futures != null && futures.stream().anyMatch(AwaitedFuture::threadWaits));
  }

  private void cancelUnlessDone() {
    if (!isDone()) {
      cancel(false);
    }
  }

  /** Uses a copy: Java's timer is a derived future itself, and would count as waiting. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback completes this future.
  private CompletableFuture<T> after(long timeout, TimeUnit unit, Consumer<Throwable> completion) {
    copy()
        .orTimeout(timeout, unit)
        .exceptionallyAsync(
            // Withdrawing writes to the store, and the JVM has one thread for all its timers.
            failure -> {
              completion.accept(failure);
              return null;
            });
    return this;
  }

  /** Blocks until the future is done, and keeps an interrupt for later. */
  final void blockUninterruptibly() {
    Threads.uninterruptibly(Long.MAX_VALUE, this);
  }

  /** No lambda, so that a wait needs no heap. */
  @Override
  public final boolean await(long time, TimeUnit unit) throws InterruptedException {
    return block(unit.toNanos(time));
  }
}
