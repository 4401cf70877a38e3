package io.agentsync.internal.session.worker;

import io.agentsync.internal.thread.BestEffort;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one thread at a time take the turns of a {@link SyncPointWorker}. A thread that finds the
 * lock held leaves its request to the holder, which checks for requests after unlocking.
 */
final class TurnLock {

  private static final Logger LOG = LoggerFactory.getLogger(SyncPointWorker.class);
  private static final String UNEXPECTED =
      "An unexpected error occurred at a sync point. Its journal will be read again.";

  private final ReentrantLock lock = new ReentrantLock();
  private final SyncPointWorker worker;
  private final Notifications notifications;
  private volatile boolean requested;

  TurnLock(SyncPointWorker worker, Notifications notifications) {
    this.worker = worker;
    this.notifications = notifications;
  }

  void request() {
    requested = true;
  }

  boolean requested() {
    return requested;
  }

  boolean isLocked() {
    return lock.isLocked();
  }

  void lock() {
    lock.lock();
  }

  boolean tryLock() {
    return lock.tryLock();
  }

  /** Releases the lock without a turn. The caller then has to see to the requested turns. */
  void unlock() {
    lock.unlock();
    notifications.schedule(worker);
  }

  /** Takes turns on this thread until none is requested, unless another thread holds the lock. */
  void takeRequested(Duration maxWait) {
    boolean good = true;
    while (good && requested && lock.tryLock()) {
      good = takeOneAndUnlock(maxWait);
    }
  }

  /** Logs an unexpected error and returns false: it may belong to the request of another thread. */
  boolean takeOneAndUnlock(Duration maxWait) {
    try {
      try {
        Runnable completions = workAndUnlock(maxWait);
        if (completions != null) {
          completions.run();
        }
        return true;
      } finally {
        notifications.schedule(worker);
      }
    } catch (RuntimeException | Error e) {
      BestEffort.log(LOG, UNEXPECTED, e);
      return false;
    }
  }

  private @Nullable Runnable workAndUnlock(Duration maxWait) {
    requested = false;
    try {
      return worker.turn(maxWait);
    } catch (RuntimeException | Error e) {
      // The next turn finds what is left.
      requested = true;
      throw e;
    } finally {
      try {
        worker.planNextPoll();
      } catch (RuntimeException | Error e) {
        BestEffort.log(LOG, UNEXPECTED, e);
      } finally {
        lock.unlock();
      }
    }
  }
}
