package io.agentsync.internal.session;

import io.agentsync.internal.thread.LimitedPool;
import io.agentsync.internal.thread.Threads;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The workers of one synchronizer that have started and not yet delivered. A shutdown
 * <em>drains</em> them: it admits no further worker, and waits for these (JOB-11). This class is
 * thread-safe.
 */
public final class RunningWorkers {

  private static final int STOPS_AT_ONCE = 16;
  private static final Duration TO_STOP = Duration.ofSeconds(3);

  @SuppressWarnings("ThreadLocalUsage") // A thread may work for several synchronizers at once.
  private final ThreadLocal<@Nullable Run> current = new ThreadLocal<>();

  private final Set<Run> running = new HashSet<>();
  private final Set<Runnable> afterDrain = new HashSet<>();
  private volatile boolean draining;

  /** The run of one worker, on the thread that was admitted. */
  public final class Run implements AutoCloseable {
    private final Optional<Run> parent;
    private final Optional<Run> outer = ofThisThread();
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();

    private Run(Optional<Run> parent) {
      this.parent = parent;
    }

    /** Lets the drain go on without this worker, and without those that are waiting for it. */
    private void abandon() {
      over.complete(false);
      parent.ifPresent(Run::abandon);
    }

    @Override
    public void close() {
      outer.ifPresentOrElse(current::set, current::remove);
      synchronized (RunningWorkers.this) {
        running.remove(this);
      }
      over.complete(true);
    }
  }

  /** Returns the worker that this thread is running. */
  public Optional<Run> ofThisThread() {
    return Optional.ofNullable(current.get());
  }

  /**
   * Lets a worker start on this thread, unless the drain has begun.
   *
   * @param parent the worker that needs this one's result. After a refusal, it cannot finish, so
   *     the drain does not wait for it.
   */
  public Optional<Run> admit(Optional<Run> parent) {
    synchronized (this) {
      if (!draining) {
        Run run = new Run(parent);
        running.add(run);
        current.set(run);
        return Optional.of(run);
      }
    }
    parent.ifPresent(Run::abandon);
    return Optional.empty();
  }

  public boolean isDraining() {
    return draining;
  }

  /** Runs an action at the end of the drain, unless a future is done by then. */
  public void afterDrain(CompletableFuture<?> unless, Runnable action) {
    boolean missed;
    synchronized (this) {
      missed = draining && running.isEmpty();
      afterDrain.add(action);
    }
    CallFuture.beforeStages(unless).whenComplete((value, failure) -> forget(action));
    if (missed) {
      action.run();
    }
  }

  private synchronized void forget(Runnable action) {
    afterDrain.remove(action);
  }

  /** Returns whether the running workers have finished in time. */
  boolean drain(long maxWaitNanos) {
    // A worker that closes its own synchronizer must not wait for itself.
    ofThisThread().ifPresent(Run::abandon);
    CompletableFuture<?>[] runs;
    synchronized (this) {
      draining = true;
      runs = running.stream().map(it -> it.over).toArray(CompletableFuture<?>[]::new);
    }
    boolean finished = Threads.await(maxWaitNanos, CompletableFuture.allOf(runs));
    List<Runnable> actions;
    synchronized (this) {
      running.clear();
      actions = List.copyOf(afterDrain);
    }
    // Together, because each may have to wait for a store that does not respond.
    LimitedPool pool = new LimitedPool("agent-sync-drain", STOPS_AT_ONCE);
    Threads.await(
        TO_STOP.toNanos(),
        CompletableFuture.allOf(
            actions.stream()
                .map(it -> CompletableFuture.runAsync(it, pool))
                .toArray(CompletableFuture<?>[]::new)));
    pool.close();
    return finished;
  }
}
