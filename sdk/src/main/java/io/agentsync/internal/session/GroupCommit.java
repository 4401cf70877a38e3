package io.agentsync.internal.session;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets agents of one process share an append, as the group commit of databases does. Agents that
 * were told an outcome together often arrive again together: the first ones wait for the last one.
 *
 * <p>Safe for many threads.
 */
final class GroupCommit {

  /** A delay for less than that saves nothing. A file takes less, and a commit more. */
  private static final long SHORTEST_TRIP = TimeUnit.MICROSECONDS.toNanos(200);

  private static final long LONGEST_DELAY = Duration.ofMillis(5).toNanos();

  private final AtomicInteger expected = new AtomicInteger();
  private volatile long until;

  /**
   * Notes that agents were told an outcome.
   *
   * @param agents how many
   * @param trip how many nanoseconds an append takes; 0 if that is not known
   * @param now by {@link System#nanoTime}
   */
  void completed(int agents, long trip, long now) {
    // After an append of its own, an agent would be as late.
    until = trip < SHORTEST_TRIP ? now : now + Math.min(trip, LONGEST_DELAY);
    expected.set(agents);
  }

  /**
   * Notes that an agent arrives again.
   *
   * @param now by {@link System#nanoTime}
   * @return for how many nanoseconds it leaves its record to the agents that are still expected
   */
  long delay(long now) {
    boolean last = expected.getAndDecrement() <= 1;
    return last ? 0 : Math.max(0, until - now);
  }
}
