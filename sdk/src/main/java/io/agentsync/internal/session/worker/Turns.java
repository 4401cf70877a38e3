package io.agentsync.internal.session.worker;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.syncpoint.SyncPoint;
import java.time.Duration;

/**
 * Decides which thread takes a {@link SyncPointWorker}'s turns, and what becomes of a call while a
 * turn is slow. {@link StoreMode} chooses the implementation.
 */
sealed interface Turns permits CallerTurns, BackgroundTurns {

  Duration LONG_LOCK_WAIT = JournalFollower.LOCK_TIMEOUT;

  /**
   * Keeps another process's lock from stalling the listening thread, which serves every sync point.
   */
  Duration SHORT_LOCK_WAIT = Duration.ofMillis(10);

  /**
   * Has turns taken until none is requested, unless another thread sees to that already.
   *
   * @param maxWait how long the calling thread may wait for other processes
   */
  void take(Duration maxWait);

  /** Requests a turn, and has it taken. */
  void requestAndTake();

  boolean inProgress();

  /** Runs a read of the history, so that this turn or a later one finds its result. */
  void readHistory(Runnable read);

  /** Returns for how long a turn may wait for something that it can do without; may be negative. */
  long spareNanos();

  /** Notes a call before it is queued. */
  default void callBegun(PendingOperation<?> call) {}

  /** Notes that the caller has been interrupted, or has canceled the call. */
  default void callCanceled(PendingOperation<?> call) {}

  /** Notes that an observer's maximum wait is over. */
  default void waitEnded(PendingOperation<?> call) {}

  /** Notes the state after a turn, on the thread that has the turn. */
  default void afterTurn(SyncPoint point, StoreOutage outage) {}
}
