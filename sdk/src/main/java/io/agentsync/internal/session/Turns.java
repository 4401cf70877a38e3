package io.agentsync.internal.session;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.thread.BestEffort;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which thread takes a {@link SyncPointWorker}'s turn. If the store is on this machine, the
 * thread that asks for a turn takes it, which saves a handoff. If the store is on a server, a
 * background thread does, so that a slow link blocks neither a caller nor the listening thread.
 */
final class Turns {

  static final Duration LONG_LOCK_WAIT = JournalFollower.LOCK_TIMEOUT;

  /**
   * Keeps another process's lock from stalling the listening thread, which serves every sync point.
   */
  static final Duration SHORT_LOCK_WAIT = Duration.ofMillis(10);

  private static final Logger LOG = LoggerFactory.getLogger(SyncPointWorker.class);
  private static final String UNEXPECTED =
      "An unexpected error occurred at a sync point. Its journal will be read again.";

  /** Held during a turn. */
  final ReentrantLock lock = new ReentrantLock();

  private final SyncPointWorker worker;
  private final @Nullable Executor background;
  private final AtomicBoolean handedOver = new AtomicBoolean();
  private volatile boolean requested;

  Turns(SyncPointWorker worker, @Nullable Executor background) {
    this.worker = worker;
    this.background = background;
  }

  void request() {
    requested = true;
  }

  boolean requested() {
    return requested;
  }

  boolean inProgress() {
    return handedOver.get() || lock.isLocked();
  }

  /** Requests a turn. If the store is on this machine, returns only when it has been taken. */
  void requestAndTake() {
    requested = true;
    if (background != null) {
      take(LONG_LOCK_WAIT);
      return;
    }
    lock.lock();
    if (requested) {
      takeOneAndUnlock(LONG_LOCK_WAIT);
      take(LONG_LOCK_WAIT);
    } else {
      unlockAndCatchUp();
    }
  }

  /** Releases the lock, and does what other threads have left to this one meanwhile. */
  void unlockAndCatchUp() {
    lock.unlock();
    worker.session.notifications.schedule(worker);
    take(LONG_LOCK_WAIT);
  }

  /**
   * Takes turns until none is requested, unless another thread does that already.
   *
   * @param maxWait how long the calling thread may wait for other processes
   */
  void take(Duration maxWait) {
    if (background == null) {
      takeHere(maxWait);
    } else if (requested && !lock.isLocked() && handedOver.compareAndSet(false, true)) {
      try {
        background.execute(this::takeOver);
      } catch (OutOfMemoryError noThread) {
        takeOver();
      }
    }
  }

  private void takeOver() {
    // Cleared first: while this thread runs a slow listener, another one has to take the turns.
    handedOver.set(false);
    takeHere(LONG_LOCK_WAIT);
  }

  private void takeHere(Duration maxWait) {
    boolean good = true;
    while (good && requested && lock.tryLock()) {
      good = takeOneAndUnlock(maxWait);
    }
  }

  /** Logs an unexpected error and returns false: it may belong to the request of another thread. */
  private boolean takeOneAndUnlock(Duration maxWait) {
    try {
      try {
        Runnable completions = workAndUnlock(maxWait);
        if (completions != null) {
          completions.run();
        }
        return true;
      } finally {
        worker.session.notifications.schedule(worker);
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
