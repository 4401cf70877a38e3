package io.agentsync.internal.session;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets agents of one process share an append, as the group commit of databases does. Agents that
 * have met often arrive again at once: the first ones leave their records to the last one, without
 * which they could not meet anyway.
 *
 * <p>Safe for many threads. Times are by {@link System#nanoTime}.
 */
final class GroupCommit {

  private static final long LONGEST_DELAY = TimeUnit.MILLISECONDS.toNanos(5);

  private final AtomicInteger expected = new AtomicInteger();
  private volatile long until;

  GroupCommit(long now) {
    until = now;
  }

  /** Notes that so many agents of this process have met. */
  void met(int agents, long now) {
    until = now + LONGEST_DELAY;
    expected.set(agents);
  }

  /** Notes that an agent arrives; returns whether others are expected before {@link #until}. */
  boolean othersFollow(long now) {
    return expected.getAndDecrement() > 1 && until - now > 0;
  }

  /** Returns when the records are appended without the agents that have not come back. */
  long until() {
    return until;
  }
}
