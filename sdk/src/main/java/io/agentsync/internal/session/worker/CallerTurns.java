package io.agentsync.internal.session.worker;

import java.time.Duration;

/**
 * The turns in a store on this machine. The thread that asks for a turn takes it, which saves a
 * handoff. Turns are short, so calls need no time limits.
 */
final class CallerTurns implements Turns {

  private final TurnLock lock;

  CallerTurns(TurnLock lock) {
    this.lock = lock;
  }

  @Override
  public void take(Duration maxWait) {
    lock.takeRequested(maxWait);
  }

  /** Returns only when this thread or another one has taken the turn. */
  @Override
  public void requestAndTake() {
    lock.request();
    lock.lock();
    if (lock.requested()) {
      lock.takeOneAndUnlock(LONG_LOCK_WAIT);
    } else {
      lock.unlock();
    }
    take(LONG_LOCK_WAIT);
  }

  @Override
  public boolean inProgress() {
    return lock.isLocked();
  }

  @Override
  public void readHistory(Runnable read) {
    read.run();
  }

  @Override
  public long spareNanos() {
    return Long.MAX_VALUE;
  }
}
