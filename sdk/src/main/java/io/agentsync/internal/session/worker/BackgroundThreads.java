package io.agentsync.internal.session.worker;

import io.agentsync.internal.thread.Threads;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads on which a session talks to a server. No task waits for another, so there are as many
 * threads as sync points that are being read at the moment.
 */
final class BackgroundThreads implements Executor {

  /** Long enough to reuse a thread for the next poll. */
  private static final long IDLE_SECONDS = 10;

  private final ScheduledThreadPoolExecutor timer = Threads.scheduler("agent-sync-time-limits");
  private final ThreadPoolExecutor pool =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          task -> Threads.daemon("agent-sync-worker", task),
          (task, closed) -> task.run());

  /** Starts a task. After {@link #close}, runs it on the calling thread. */
  @Override
  public void execute(Runnable task) {
    pool.execute(task);
  }

  /** Runs a task later. It must not block. */
  ScheduledFuture<?> schedule(Runnable task, long nanos) {
    return timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  /** Does not wait for reads in progress, which fail when the store is closed. */
  void close() {
    timer.shutdown();
    pool.shutdown();
  }
}
