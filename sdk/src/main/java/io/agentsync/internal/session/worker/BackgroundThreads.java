package io.agentsync.internal.session.worker;

import io.agentsync.internal.thread.LimitedPool;
import io.agentsync.internal.thread.Threads;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads on which a session talks to a server. */
final class BackgroundThreads implements Executor {

  /** An engine combines concurrent requests, so this many sync points share a round trip. */
  private static final int MOST_THREADS = 64;

  private final ScheduledThreadPoolExecutor timer = Threads.scheduler("agent-sync-time-limits");
  private final LimitedPool pool = new LimitedPool("agent-sync-worker", MOST_THREADS);

  /** Starts or queues a task. After {@link #close}, it may run on the calling thread. */
  @Override
  public void execute(Runnable task) {
    pool.execute(task);
  }

  /** Starts a task that ends an overdue call, and so must not wait behind slow reads. */
  void executeUrgently(Runnable task) {
    pool.executeUrgently(task);
  }

  /** Runs a task later. It must not block. */
  ScheduledFuture<?> schedule(Runnable task, long nanos) {
    return timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  /** Does not wait for reads in progress, which fail when the store is closed. */
  void close() {
    timer.shutdown();
    pool.close();
  }
}
