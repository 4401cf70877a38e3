package io.agentsync.internal.session;

import io.agentsync.internal.sampling.DerivedWaits;
import io.agentsync.internal.sampling.FutureWait.Use;
import io.agentsync.internal.thread.StagePool;
import io.agentsync.internal.thread.Threads;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A future that is canceled when nothing is waiting for it anymore. Threads wait for it in {@link
 * #get()} and {@link #join}; so do the futures derived from it by {@link #thenApply} and the like.
 */
public class AwaitedFuture<T> extends PooledFuture<T> implements Threads.Wait {

  private final @Nullable AwaitedFuture<?> source;

  /** The future that holds this one up: its source, or the second future of a composition. */
  private volatile @Nullable AwaitedFuture<?> awaited;

  /** The threads that are blocked here. The first one needs no heap. */
  private final List<Thread> threads = Collections.synchronizedList(new ArrayList<>(1));

  /** The threads whose last call here had a timeout, and whether one of their calls timed out. */
  private final Map<Thread, Use> timed = new ConcurrentHashMap<>();

  /** Whether another future can complete this one while its source is pending. */
  private volatile boolean hasAlternative;

  /** Null until the first is derived: most callers only block. */
  private volatile @Nullable Set<AwaitedFuture<?>> derived;

  /** Null until the library asks for it. See {@link #beforeStages}. */
  private volatile @Nullable CompletableFuture<T> outcome;

  /**
   * @param source the future that this one is derived from; null if none
   */
  AwaitedFuture(@Nullable AwaitedFuture<?> source) {
    this.source = source;
  }

  /**
   * Returns a stage for the library's own reactions to the end of a future, such as withdrawing an
   * arrival. They come before the application's stages, which may block, and do not count as
   * waiting for the future.
   */
  public static <T> CompletionStage<T> beforeStages(CompletableFuture<T> future) {
    return future instanceof AwaitedFuture<T> ours
        ? ours.outcome()
        : future.minimalCompletionStage();
  }

  /** Fails a future without running the application's stages on the calling thread. */
  public static void failInBackground(CompletableFuture<?> future, Throwable failure) {
    if (future instanceof AwaitedFuture<?> ours && !ours.isDone()) {
      ours.outcome().completeExceptionally(failure);
    }
    StagePool.SHARED.execute(() -> future.completeExceptionally(failure));
  }

  private CompletableFuture<T> outcome() {
    CompletableFuture<T> own;
    synchronized (threads) {
      if (outcome != null) {
        return outcome;
      }
      own = new CompletableFuture<>();
      outcome = own;
    }
    relayTo(own);
    return own;
  }

  /** A future runs its newest stage first, so this is repeated just before it is completed. */
  private void relayFirst() {
    CompletableFuture<T> own = outcome;
    if (own != null && !own.isDone()) {
      relayTo(own);
    }
  }

  /** Lets the library react to a value with which another thread is going to complete this. */
  final void announce(T value) {
    CompletableFuture<T> own = outcome;
    if (own != null) {
      own.complete(value);
    }
  }

  /** Returns whether this is done, or is about to be completed in the background. */
  final boolean isDecided() {
    CompletableFuture<T> own = outcome;
    return isDone() || (own != null && own.isDone());
  }

  @Override
  public boolean complete(T value) {
    relayFirst();
    return super.complete(value);
  }

  @Override
  public boolean completeExceptionally(Throwable cause) {
    relayFirst();
    return super.completeExceptionally(cause);
  }

  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    relayFirst();
    return super.cancel(mayInterruptIfRunning);
  }

  /** Says what this future is waiting for, if it stands for a wait that is not over. */
  Optional<String> stillWaiting() {
    return Optional.empty();
  }

  /** A polling loop calls this all the time, so it takes no lock of a worker and reads nothing. */
  @Override
  final TimeoutException timedOut() {
    return pendingWait().map(WaitTimeouts::create).orElseGet(TimeoutException::new);
  }

  /** Describes the wait that holds up this future. Without one, only stages are left. */
  private Optional<String> pendingWait() {
    AwaitedFuture<?> first = this;
    Set<AwaitedFuture<?>> seen = new HashSet<>();
    for (AwaitedFuture<?> next = awaited; next != null && seen.add(next); next = next.awaited) {
      first = next;
    }
    return first.stillWaiting();
  }

  /** Blocks for at most the given number of nanoseconds; returns whether the future is done. */
  boolean block(long nanos) throws InterruptedException {
    if (source != null) {
      DerivedWaits.begin(() -> pendingWait().isEmpty());
    }
    try {
      super.get(nanos, TimeUnit.NANOSECONDS);
    } catch (ExecutionException | CancellationException e) {
      return true;
    } catch (TimeoutException e) {
      return false;
    } finally {
      DerivedWaits.end();
    }
    return true;
  }

  /**
   * Waits for the result. An interrupt cancels the future; if the result was faster, it is returned
   * with the interrupt flag set.
   */
  @Override
  public final T get() throws InterruptedException, ExecutionException {
    timed.remove(Thread.currentThread());
    blockOrCancel(Long.MAX_VALUE);
    return super.get();
  }

  /** As {@link #get()}. A timeout does not cancel the future: the caller may ask again. */
  @Override
  public final T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    timed.putIfAbsent(Thread.currentThread(), Use.TIMED);
    if (!blockOrCancel(unit.toNanos(timeout))) {
      timed.put(Thread.currentThread(), Use.POLLING);
      throw timedOut();
    }
    return super.get();
  }

  /** Waits for the result, even if the thread is interrupted. */
  @Override
  public final T join() {
    timed.remove(Thread.currentThread());
    threads.add(Thread.currentThread());
    try {
      blockUninterruptibly();
    } finally {
      threads.remove(Thread.currentThread());
    }
    return super.join();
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

  @Override
  public final <U> CompletableFuture<U> applyToEither(
      CompletionStage<? extends T> other, Function<? super T, U> action) {
    return either(super.applyToEither(other, action));
  }

  @Override
  public final <U> CompletableFuture<U> applyToEitherAsync(
      CompletionStage<? extends T> other, Function<? super T, U> action) {
    return either(super.applyToEitherAsync(other, action));
  }

  @Override
  public final <U> CompletableFuture<U> applyToEitherAsync(
      CompletionStage<? extends T> other, Function<? super T, U> action, Executor executor) {
    return either(super.applyToEitherAsync(other, action, executor));
  }

  @Override
  public final CompletableFuture<Void> acceptEither(
      CompletionStage<? extends T> other, Consumer<? super T> action) {
    return either(super.acceptEither(other, action));
  }

  @Override
  public final CompletableFuture<Void> acceptEitherAsync(
      CompletionStage<? extends T> other, Consumer<? super T> action) {
    return either(super.acceptEitherAsync(other, action));
  }

  @Override
  public final CompletableFuture<Void> acceptEitherAsync(
      CompletionStage<? extends T> other, Consumer<? super T> action, Executor executor) {
    return either(super.acceptEitherAsync(other, action, executor));
  }

  @Override
  public final CompletableFuture<Void> runAfterEither(CompletionStage<?> other, Runnable action) {
    return either(super.runAfterEither(other, action));
  }

  @Override
  public final CompletableFuture<Void> runAfterEitherAsync(
      CompletionStage<?> other, Runnable action) {
    return either(super.runAfterEitherAsync(other, action));
  }

  @Override
  public final CompletableFuture<Void> runAfterEitherAsync(
      CompletionStage<?> other, Runnable action, Executor executor) {
    return either(super.runAfterEitherAsync(other, action, executor));
  }

  private static <U> CompletableFuture<U> either(CompletableFuture<U> next) {
    if (next instanceof AwaitedFuture<?> awaited) {
      awaited.hasAlternative = true;
    }
    return next;
  }

  /** Returns how a thread is using this future, or a derived future that needs its result. */
  final Use useWithDerived(Thread thread) {
    Use use = Use.NONE;
    Set<AwaitedFuture<?>> seen = new HashSet<>();
    // A chain of derived futures can be too long for a recursion.
    Deque<AwaitedFuture<?>> open = new ArrayDeque<>(List.of(this));
    while (!open.isEmpty()) {
      AwaitedFuture<?> future = open.remove();
      if (!future.hasAlternative && seen.add(future)) {
        use = use.or(future.ownUse(thread));
        Set<AwaitedFuture<?>> next = future.derived;
        if (next != null) {
          open.addAll(next);
        }
      }
    }
    return use;
  }

  private Use ownUse(Thread thread) {
    if (threads.contains(thread)) {
      return timed.getOrDefault(thread, Use.BLOCKED);
    }
    return timed.get(thread) == Use.POLLING ? Use.POLLING : Use.NONE;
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
              if (stage instanceof AwaitedFuture<?> later
                  && composed instanceof AwaitedFuture<?> waiting) {
                later.awaitedBy(waiting);
              }
            });
    return composed;
  }

  private void awaitedBy(AwaitedFuture<?> next) {
    next.awaited = this;
    derivedFutures().add(next);
    beforeStages(next).whenComplete((value, failure) -> stoppedWaiting(next));
  }

  private void stoppedWaiting(AwaitedFuture<?> next) {
    next.awaited = null;
    Set<AwaitedFuture<?>> futures = derivedFutures();
    futures.remove(next);
    if (futures.isEmpty() && threads.isEmpty()) {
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
    threads.add(Thread.currentThread());
    InterruptedException interrupt;
    try {
      return block(nanos);
    } catch (InterruptedException e) {
      interrupt = e;
    } finally {
      threads.remove(Thread.currentThread());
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
    return !threads.isEmpty()
        || (futures != null && futures.stream().anyMatch(AwaitedFuture::threadWaits));
  }

  private void cancelUnlessDone() {
    if (!isDone()) {
      cancel(false);
    }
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
