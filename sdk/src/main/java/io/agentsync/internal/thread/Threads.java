package io.agentsync.internal.thread;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Creates daemon threads, and provides waits that ignore interrupts. */
public final class Threads {

  private static final long IDLE_SECONDS = 10;

  /** A thread that is stuck in a dead file system must not keep a process from exiting. */
  private static final long END_NANOS = TimeUnit.SECONDS.toNanos(10);

  private Threads() {}

  /** A wait that an interrupt ends. */
  public interface Wait {
    /** Waits for at most the given time, and returns false if it timed out. */
    boolean await(long time, TimeUnit unit) throws InterruptedException;
  }

  private record Daemons(String name) implements ThreadFactory {
    @Override
    public Thread newThread(Runnable work) {
      return daemon(name, work);
    }
  }

  /**
   * Returns a thread that is not started, and does not keep the JVM from exiting. It inherits no
   * thread-local values, because it may outlive the request that happens to create it.
   */
  public static Thread daemon(String name, Runnable work) {
    return asDaemon(new Thread(null, work, name, 0, false));
  }

  /**
   * Like {@link #daemon}, for a thread that works only for its creator, and inherits its values.
   */
  public static Thread child(String name, Runnable work) {
    return asDaemon(new Thread(work, name));
  }

  private static Thread asDaemon(Thread thread) {
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Returns one thread that exists only while it has work, and drops new and delayed work after its
   * shutdown.
   */
  public static ScheduledThreadPoolExecutor scheduler(String name) {
    ScheduledThreadPoolExecutor thread =
        new ScheduledThreadPoolExecutor(
            1, new Daemons(name), new ThreadPoolExecutor.DiscardPolicy()) {
          @Override
          protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
            BestEffort.reportFailureOf(task);
          }
        };
    thread.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    thread.allowCoreThreadTimeOut(true);
    thread.setRemoveOnCancelPolicy(true);
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return thread;
  }

  /** As {@link #scheduler}, but after its shutdown the calling thread does the work. */
  public static ExecutorService executor(String name) {
    return new ThreadPoolExecutor(
        0,
        1,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        new Daemons(name),
        (work, closed) -> work.run());
  }

  /** Returns a pool whose threads start on demand, and end with its shutdown. */
  public static ExecutorService pool(String name, int threads) {
    return Executors.newFixedThreadPool(threads, new Daemons(name));
  }

  /** Waits even if the thread is interrupted, and preserves the interrupt status. */
  public static boolean uninterruptibly(long nanos, Wait wait) {
    long start = System.nanoTime();
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return wait.await(
              nanos == Long.MAX_VALUE ? nanos : nanos - (System.nanoTime() - start),
              TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Waits uninterruptibly for a future; returns whether it is done. */
  public static boolean await(long nanos, Future<?> future) {
    return uninterruptibly(
        nanos,
        (time, unit) -> {
          try {
            future.get(time, unit);
            return true;
          } catch (ExecutionException | CancellationException | TimeoutException e) {
            return future.isDone();
          }
        });
  }

  /** Sleeps, even if the thread is interrupted. */
  public static void pause(long nanos) {
    uninterruptibly(nanos, new CountDownLatch(1)::await);
  }

  public static void pauseInterruptibly(Duration time) throws InterruptedException {
    boolean unused = new CountDownLatch(1).await(time.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Shuts an executor down, and waits at most ten seconds for its work. */
  public static void stop(ExecutorService executor) {
    executor.shutdown();
    if (!executor.isTerminated()) {
      uninterruptibly(END_NANOS, executor::awaitTermination);
    }
  }

  /** Waits at most ten seconds for another thread to end. */
  public static void join(Thread thread) {
    if (thread != Thread.currentThread()) {
      uninterruptibly(
          END_NANOS,
          (time, unit) -> {
            unit.timedJoin(thread, time);
            return !thread.isAlive();
          });
    }
  }
}
