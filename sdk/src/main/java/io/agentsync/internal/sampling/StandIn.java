package io.agentsync.internal.sampling;

import io.agentsync.internal.thread.Threads;
import java.lang.management.LockInfo;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Finds the owner of the lock on which a virtual thread is parked. The JVM names an owner only for
 * a platform thread, so one of ours parks with the same blocker. It never asks for the lock.
 */
final class StandIn implements AutoCloseable {

  private static final long POLL_NANOS = Duration.ofNanos(20_000).toNanos();
  private static final long GIVE_UP_NANOS = Duration.ofSeconds(2).toNanos();

  private final ThreadMXBean threads;
  private @Nullable Thread thread;
  private volatile @Nullable Object blocker;

  StandIn(ThreadMXBean threads) {
    this.threads = threads;
  }

  /** Returns what the JVM says about a thread that is parked on a blocker, if that is a lock. */
  @Nullable ThreadInfo parkOn(@Nullable Object lock) {
    if (lock == null || !isLock(lock)) {
      return null;
    }
    blocker = lock;
    if (thread == null) {
      thread = Threads.daemon("agent-sync-stand-in", this::stand);
      thread.start();
    }
    long start = System.nanoTime();
    while (System.nanoTime() - start < GIVE_UP_NANOS) {
      ThreadInfo info = threads.getThreadInfo(thread.threadId());
      LockInfo parkedOn = info == null ? null : info.getLockInfo();
      if (parkedOn != null && parkedOn.getIdentityHashCode() == System.identityHashCode(lock)) {
        return info;
      }
      LockSupport.unpark(thread);
      LockSupport.parkNanos(POLL_NANOS);
    }
    return null;
  }

  /** Latches and semaphores are in another package, and conditions are not named like this. */
  private static boolean isLock(Object blocker) {
    return blocker.getClass().getPackageName().equals(ReentrantLock.class.getPackageName())
        && blocker.getClass().getName().endsWith("Sync");
  }

  private void stand() {
    for (Object lock = blocker; lock != null; lock = blocker) {
      // A pending interrupt would end every pause immediately.
      Thread.interrupted();
      LockSupport.park(lock);
    }
  }

  @Override
  public void close() {
    blocker = null;
    LockSupport.unpark(thread);
  }
}
