package io.agentsync.internal.session.worker;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets the agents in one process share an append, like group commit in a database. Agents that have
 * just met often arrive again immediately. The first ones queue their records and the last one
 * writes them all. This delays nobody, because the generation cannot complete without the last
 * agent.
 *
 * <p>This applies to blocking calls that have just met with nobody missing. If the last agent is
 * not back within 5 milliseconds, the listening thread appends the queued records.
 *
 * <p>This class is thread-safe. Times are {@link io.agentsync.internal.session.context.Ticker}
 * values.
 */
final class GroupCommit {

  /** Bounds how long an arrival stays unwritten if an expected agent does not come back. */
  private static final long LONGEST_DELAY = TimeUnit.MILLISECONDS.toNanos(5);

  private final AtomicInteger expected = new AtomicInteger();
  private volatile long until;

  GroupCommit(long now) {
    until = now;
  }

  /** Notes that this many agents of this process have met. */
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
