package io.agentsync.internal.session;

import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.thread.StagePool;
import io.agentsync.internal.thread.Threads;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The future that a call returns. Whichever thread completes a {@link CompletableFuture} also runs
 * its stages, which may block. So this future ends in two steps:
 *
 * <ol>
 *   <li>It is <em>settled</em>: its outcome is fixed, and blocked threads wake up.
 *   <li>It is <em>published</em>: the library {@linkplain #beforeStages reacts}, the future is
 *       completed, and its stages run. That usually happens in the {@link StagePool}.
 * </ol>
 *
 * <p>A thread that only asks for a settled outcome never runs a stage, because it may be an event
 * loop or have a timeout to keep. If the future has no stages, that thread completes the future
 * itself. Otherwise it gives the pool a moment, so that {@code allOf}, {@code state} and new stages
 * agree with its answer. If the pool is busy, it gets the outcome anyway.
 *
 * <p>A timed {@code get} also gives the earlier stages a second to finish, because a program may
 * exit right after it, and the pool's threads are daemons.
 */
public class CallFuture<T> extends AwaitedFuture<T> {

  /** Counts from the outcome, not from each question. The pool can add a thread in this time. */
  private static final long TO_PUBLISH_NANOS = Duration.ofMillis(120).toNanos();

  /** Also counts from the outcome. A longer wait would make an agent late for its next barrier. */
  private static final long FOR_STAGES_NANOS = Duration.ofSeconds(1).toNanos();

  /** A value, unless there is a failure. Compared by identity, to tell whose outcome counts. */
  static final class Outcome<T> {
    private final @Nullable T value;
    private final @Nullable Throwable failure;

    private Outcome(@Nullable T value, @Nullable Throwable failure) {
      this.value = value;
      this.failure = failure;
    }

    static <T> Outcome<T> of(T value) {
      return new Outcome<>(value, null);
    }

    static <T> Outcome<T> failure(Throwable failure) {
      return new Outcome<>(null, Objects.requireNonNull(failure));
    }

    @SuppressWarnings("NullAway") // A caller may complete a future with null.
    private CompletableFuture<T> passTo(CompletableFuture<T> future) {
      var _ = failure == null ? future.complete(value) : future.completeExceptionally(failure);
      return future;
    }
  }

  private final AtomicReference<@Nullable Outcome<T>> outcome = new AtomicReference<>();
  private final CountDownLatch settled = new CountDownLatch(1);

  /** Has only the library's own stages. */
  private final CompletableFuture<T> reactions = new CompletableFuture<>();

  private final AtomicBoolean inPool = new AtomicBoolean();
  private final CountDownLatch completing = new CountDownLatch(1);

  /** Several threads may publish at the same time, and the JDK shares the stages among them. */
  private final AtomicInteger publishers = new AtomicInteger();

  private final CountDownLatch published = new CountDownLatch(1);
  private volatile long decidedAt;
  private volatile @Nullable Thread reacting;

  /** Decides the race between the first stage and a thread that has found no stages. */
  private final AtomicReference<@Nullable Boolean> hasStages = new AtomicReference<>();

  CallFuture() {
    super(Thread.currentThread().getContextClassLoader());
  }

  /**
   * Returns a stage for the library's own reactions to the end of a call, such as withdrawing an
   * arrival. They come before the application's stages, and do not count as waiting for the future.
   */
  public static <T> CompletionStage<T> beforeStages(CompletableFuture<T> future) {
    return future instanceof CallFuture<T> call ? call.reactions : future.minimalCompletionStage();
  }

  /** Fails a future without running the application's stages on the calling thread. */
  public static void failInBackground(CompletableFuture<?> future, Throwable failure) {
    if (future instanceof CallFuture<?> call) {
      call.endWith(Outcome.failure(failure));
      call.publishInPool(UnaryOperator.identity());
    } else {
      future.completeExceptionally(failure);
    }
  }

  /** Settles this future after the library has reacted, and returns whether the outcome counts. */
  boolean endWith(Outcome<T> given) {
    if (!decide(given)) {
      return false;
    }
    react();
    wakeBlocked();
    return true;
  }

  /** Fixes the outcome, unless there already is one. */
  final boolean decide(Outcome<T> given) {
    if (outcome() == null) {
      decidedAt = Ticker.SYSTEM.nanos();
    }
    return outcome.compareAndSet(null, given);
  }

  final @Nullable Outcome<T> outcome() {
    return outcome.get();
  }

  final void wakeBlocked() {
    settled.countDown();
  }

  public final boolean isSettled() {
    return settled.getCount() == 0;
  }

  /** Runs the library's reactions to the outcome, unless another thread has. */
  final void react() {
    if (!reactions.isDone()) {
      reacting = Thread.currentThread();
      var _ = Objects.requireNonNull(outcome()).passTo(reactions);
      reacting = null;
    }
  }

  /** Completes this settled future, and runs its stages on the calling thread. */
  @SuppressWarnings("ReferenceEquality") // Only the same instance will do.
  public final void publish() {
    if (Thread.currentThread().getContextClassLoader() == loader) {
      // No lambda, so that a blocking call needs no heap.
      reactAndComplete();
    } else {
      Threads.withLoader(loader, this::reactAndComplete);
    }
  }

  @SuppressWarnings("NullAway") // A caller may complete a future with null.
  private void reactAndComplete() {
    Outcome<T> known = Objects.requireNonNull(outcome());
    reactIfSettled();
    publishers.incrementAndGet();
    try {
      completing.countDown();
      if (known.failure == null) {
        super.complete(known.value);
      } else {
        super.completeExceptionally(known.failure);
      }
    } finally {
      if (publishers.decrementAndGet() == 0) {
        published.countDown();
      }
    }
  }

  /** Until this future is settled, the reactions belong to the thread that is ending it. */
  private void reactIfSettled() {
    if (isSettled()) {
      react();
    }
  }

  /**
   * Has the pool publish this settled future.
   *
   * @param context wraps the task that runs the stages
   */
  public final void publishInPool(UnaryOperator<Runnable> context) {
    if (inPool.compareAndSet(false, true)) {
      StagePool.SHARED.execute(context.apply(this::publish));
    }
  }

  /** Publishes this settled future on the calling thread only if that runs no stage. */
  final void publishWithoutStages() {
    // A thread that asked may have completed this future before it was settled.
    react();
    if (!super.isDone() && !publishIfNoStages()) {
      publishInPool(UnaryOperator.identity());
    }
  }

  private boolean publishIfNoStages() {
    // The count includes what allOf and anyOf have added without asking this class.
    if (getNumberOfDependents() > 0 || agreeOnStages(false)) {
      return false;
    }
    publish();
    return true;
  }

  private boolean agreeOnStages(boolean proposal) {
    return Objects.requireNonNullElse(hasStages.compareAndExchange(null, proposal), proposal);
  }

  @Override
  final void beforeNewStage() {
    if (!agreeOnStages(true)) {
      // Otherwise, the thread that has found no stages could run this one.
      publish();
    }
  }

  @Override
  final boolean mayHaveStages() {
    // In this order, because a stage no longer counts as a dependent once it is running.
    return getNumberOfDependents() > 0 || outcome() != null;
  }

  @Override
  final void awaitStages(long maxNanos) {
    if (outcome() == null) {
      return;
    }
    if (!super.isDone() && !publishIfNoStages()) {
      reactIfSettled();
    }
    if (published.getCount() == 0 || mayWaitForItself() || isInAStage()) {
      return;
    }
    try {
      long left = decidedAt + FOR_STAGES_NANOS - Ticker.SYSTEM.nanos();
      var _ = awaitLatch(published, Math.min(left, maxNanos));
    } catch (InterruptedException e) {
      // The outcome was faster than the interrupt, so it stands.
      Thread.currentThread().interrupt();
    }
  }

  /**
   * A stage can run on any thread, so only the stack shows it. The task of {@code runAsync} or
   * {@code supplyAsync} is not a stage.
   */
  private static boolean isInAStage() {
    String jdk = CompletableFuture.class.getName();
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(StackWalker.StackFrame::getClassName)
                .anyMatch(it -> it.startsWith(jdk) && !it.startsWith(jdk + "$Async")));
  }

  private boolean mayWaitForItself() {
    return StagePool.current().isPresent() || Thread.currentThread().equals(reacting);
  }

  @Override
  final @Nullable CompletableFuture<T> standIn(long maxNanos) {
    Outcome<T> known = outcome();
    if (super.isDone() || known == null || publishIfNoStages()) {
      return null;
    }
    reactIfSettled();
    if (!mayWaitForItself()) {
      long left = decidedAt + TO_PUBLISH_NANOS - Ticker.SYSTEM.nanos();
      if (Threads.uninterruptibly(Math.min(left, maxNanos), completing::await)) {
        // The other thread has only one step left.
        while (!super.isDone()) {
          Threads.pause(10_000);
        }
      }
    }
    return super.isDone() ? null : known.passTo(new CompletableFuture<>());
  }

  /** Returns the value of a future that has one by now, and does not wait for its publication. */
  public static <T> Optional<T> valueOf(CompletableFuture<T> future) {
    return future instanceof CallFuture<T> call
        ? Optional.ofNullable(call.outcome()).map(it -> it.value)
        : Optional.of(future)
            .filter(it -> it.isDone() && !it.isCompletedExceptionally())
            .map(CompletableFuture::join);
  }

  @Override
  public final boolean isDone() {
    return standIn() != null || super.isDone();
  }

  @Override
  public final boolean isCancelled() {
    CompletableFuture<T> standIn = standIn();
    return standIn == null ? super.isCancelled() : standIn.isCancelled();
  }

  @Override
  public final boolean isCompletedExceptionally() {
    CompletableFuture<T> standIn = standIn();
    return standIn == null ? super.isCompletedExceptionally() : standIn.isCompletedExceptionally();
  }

  @Override
  public final T getNow(T absent) {
    CompletableFuture<T> standIn = standIn();
    return standIn == null ? super.getNow(absent) : standIn.getNow(absent);
  }

  /** The inherited method would not see the outcome while the pool is busy. */
  @Override
  @SuppressWarnings("NullAway")
  public final T resultNow() {
    if (!isDone() || isCompletedExceptionally()) {
      throw new IllegalStateException("The future has no result.");
    }
    return getNow(null);
  }

  /** See {@link #resultNow}. */
  @Override
  @SuppressWarnings("NullAway")
  public final Throwable exceptionNow() {
    try {
      var _ = isCancelled() ? null : getNow(null);
    } catch (CompletionException failure) {
      return Objects.requireNonNullElse(failure.getCause(), failure);
    }
    throw new IllegalStateException("The future has not failed.");
  }

  @Override
  public final boolean complete(T value) {
    return endAndPublish(Outcome.of(value), () -> {});
  }

  @Override
  public final boolean completeExceptionally(Throwable cause) {
    return endAndPublish(Outcome.failure(cause), () -> {});
  }

  @Override
  public final boolean cancel(boolean mayInterruptIfRunning) {
    return (!isDone() && completeExceptionally(new CancellationException())) || isCancelled();
  }

  @Override
  final void giveUp(boolean mayRunStages) {
    if (mayRunStages) {
      cancel(false);
    } else if (endWith(Outcome.failure(new CancellationException()))) {
      publishWithoutStages();
    }
  }

  @Override
  final void cancelAfter(Runnable cancelDerived) {
    // The arrival is withdrawn before any stage runs.
    endAndPublish(Outcome.failure(new CancellationException()), cancelDerived);
  }

  private boolean endAndPublish(Outcome<T> given, Runnable between) {
    boolean counts = !isDone() && endWith(given);
    between.run();
    if (counts) {
      publish();
    }
    return counts;
  }

  @Override
  public final CompletableFuture<T> completeAsync(
      Supplier<? extends T> supplier, Executor executor) {
    executor.execute(() -> {
      T value;
      try {
        value = supplier.get();
      } catch (Throwable failure) {
        completeExceptionally(failure);
        return;
      }
      complete(value);
    });
    return this;
  }

  @Override
  boolean block(long nanos) throws InterruptedException {
    return super.isDone() || awaitSettled(nanos);
  }

  boolean awaitSettled(long nanos) throws InterruptedException {
    return awaitLatch(settled, nanos);
  }

  private static boolean awaitLatch(CountDownLatch latch, long nanos) throws InterruptedException {
    if (Thread.currentThread() instanceof ForkJoinWorkerThread) {
      try {
        // Lets the pool run other agents meanwhile, for which this one may be waiting.
        ForkJoinPool.managedBlock(new Blocker(latch, nanos));
        return latch.getCount() == 0;
      } catch (RejectedExecutionException e) {
        // The pool has no thread left that could take the place of this one.
      }
    }
    return latch.await(nanos, TimeUnit.NANOSECONDS);
  }

  private record Blocker(CountDownLatch latch, long nanos) implements ForkJoinPool.ManagedBlocker {
    @Override
    public boolean isReleasable() {
      return latch.getCount() == 0;
    }

    @Override
    public boolean block() throws InterruptedException {
      var _ = latch.await(nanos, TimeUnit.NANOSECONDS);
      return true;
    }
  }
}
