package io.agentsync.internal.thread;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Runs the stages that applications add to the library's futures. Most stages return immediately,
 * and one thread is enough for them. But a stage may also call a model, or wait for a stage that is
 * queued behind it.
 *
 * <p>So a task goes to an idle thread or into the queue, and a timer watches the queue. If a task
 * has stayed there for a whole tick in which few tasks have finished, the pool adds threads, and
 * twice as many in each further tick. Each thread starts with a task of its own, so there are never
 * more busy threads than tasks. This class is thread-safe.
 */
public final class StagePool implements Executor {
  /** The manual states this limit. */
  private static final int MOST_THREADS = 2_000;

  /** Long enough that a pause of the JVM adds only one thread. */
  private static final Duration TICK = Duration.ofMillis(40);

  /** A thread that finishes this many tasks in a tick is not blocked. */
  private static final int QUICK_TASKS = 10;

  private static final String NAME = "agent-sync-stages";
  private static final ScopedValue<Stage> CURRENT = ScopedValue.newInstance();

  /** The pool of the whole JVM. */
  public static final StagePool SHARED =
      new StagePool(MOST_THREADS, check -> LimitedPool.later(check, TICK));

  /** One task. The sampler needs to know when its thread has moved on to another agent. */
  public static final class Stage {
    private volatile @Nullable Thread thread = Thread.currentThread();

    /** Returns the thread, until the task is over. */
    public Optional<Thread> thread() {
      return Optional.ofNullable(thread);
    }
  }

  private final int limit;
  private final Executor nextTick;
  private final ThreadPoolExecutor threads =
      PoolThreads.install(
          NAME,
          new ThreadPoolExecutor(
              0, Integer.MAX_VALUE, 0, TimeUnit.SECONDS, new SynchronousQueue<>()));

  private final Queue<Runnable> queue = new ArrayDeque<>();
  private int busy;
  private long taken;
  private long finished;
  private int growth = 1;
  private boolean watched;
  private boolean warned;

  StagePool(int limit, Executor nextTick) {
    this.limit = limit;
    this.nextTick = nextTick;
  }

  /** Returns the task that the calling thread is running, if it is a thread of such a pool. */
  public static Optional<Stage> current() {
    // The subtasks of a StructuredTaskScope inherit the value.
    return CURRENT.isBound() && Thread.currentThread().equals(CURRENT.get().thread)
        ? Optional.of(CURRENT.get())
        : Optional.empty();
  }

  /** Returns whether a thread with this name belongs to such a pool. */
  public static boolean owns(String thread) {
    return thread.equals(NAME);
  }

  @Override
  public synchronized void execute(Runnable task) {
    queue.add(task);
    Runnable first = queue.element();
    // Only a thread that is waiting for work takes this offer.
    if (busy < limit && threads.getQueue().offer(() -> drain(first))) {
      handedOver();
    } else if (busy == 0) {
      addThread();
    }
    watch();
  }

  private void addThread() {
    Runnable first = queue.element();
    threads.execute(() -> drain(first));
    handedOver();
  }

  private void handedOver() {
    queue.remove();
    taken++;
    busy++;
  }

  private void drain(Runnable first) {
    for (Runnable task = first; task != null; task = next()) {
      run(task);
    }
  }

  private synchronized @Nullable Runnable next() {
    finished++;
    if (queue.isEmpty()) {
      busy--;
      return null;
    }
    taken++;
    return queue.poll();
  }

  private static void run(Runnable task) {
    Stage stage = new Stage();
    try {
      // A stage may change the loader, which an idle thread must not keep.
      Threads.withLoader(
          StagePool.class.getClassLoader(),
          () -> ScopedValue.where(CURRENT, stage).run(() -> LimitedPool.run(task)));
    } finally {
      stage.thread = null;
      // One agent's interrupt must not reach the stage of another.
      var _ = Thread.interrupted();
    }
  }

  private void watch() {
    if (!watched && !queue.isEmpty()) {
      long submitted = taken + queue.size();
      long before = finished;
      nextTick.execute(() -> check(submitted, before));
      watched = true;
    }
  }

  /**
   * Adds threads if the last tick has left tasks in the queue because others have blocked.
   *
   * @param submitted the number of tasks that had been submitted when the tick began
   */
  private synchronized void check(long submitted, long finishedBefore) {
    watched = false;
    watch();
    if (taken >= submitted || finished - finishedBefore >= (long) QUICK_TASKS * growth) {
      growth = 1;
      return;
    }
    if (busy >= limit) {
      warnOnce();
      return;
    }
    for (int more = Math.min(Math.min(growth, queue.size()), limit - busy); more > 0; more--) {
      addThread();
    }
    growth = Math.min(2 * growth, limit);
  }

  private void warnOnce() {
    if (!warned) {
      warned = true;
      LoggerFactory.getLogger(StagePool.class)
          .warn(
              "{} stages of agent-sync's futures are running, which is the limit. Further stages wait until one of them returns. To run more, give an executor of your own to thenApplyAsync and the like.",
              limit);
    }
  }
}
