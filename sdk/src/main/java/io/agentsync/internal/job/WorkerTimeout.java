package io.agentsync.internal.job;

import io.agentsync.internal.thread.Threads;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The running timer of one worker's timeout. */
final class WorkerTimeout {

  private static final ScheduledExecutorService TIMER = Threads.scheduler("agent-sync-timeouts");

  /** The clock may be a test's, which jumps. */
  private static final long LONGEST_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  private final TimeSource time;
  private final Moment start;
  private final Duration limit;
  private final Runnable onExpiry;
  private @Nullable Future<?> next;
  private boolean canceled;

  private WorkerTimeout(TimeSource time, Duration limit, Runnable onExpiry) {
    this.time = time;
    this.start = time.now();
    this.limit = limit;
    this.onExpiry = onExpiry;
  }

  /**
   * Starts a timer.
   *
   * @param onExpiry must not block, because all timers share one thread
   */
  static WorkerTimeout start(TimeSource time, Duration limit, Runnable onExpiry) {
    WorkerTimeout timeout = new WorkerTimeout(time, limit, onExpiry);
    timeout.checkAfter(limit);
    return timeout;
  }

  private synchronized void checkAfter(Duration left) {
    if (!canceled) {
      long pause = Math.min(left.toNanos(), LONGEST_PAUSE_NANOS);
      next = TIMER.schedule(this::check, pause, TimeUnit.NANOSECONDS);
    }
  }

  private void check() {
    Duration left = limit.minus(start.elapsedUntil(time.now()));
    if (left.compareTo(Duration.ZERO) > 0) {
      checkAfter(left);
    } else {
      onExpiry.run();
    }
  }

  synchronized void cancel() {
    canceled = true;
    if (next != null) {
      next.cancel(false);
    }
  }
}
