package io.agentsync.zookeeper;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how long a request waits for a response. The timeout runs from the start of an outage
 * rather than from each request, so requests made late in a long outage fail almost immediately.
 *
 * <p>The short timeout is one second. It is for callers that do their own retrying, and for
 * notifications, which all waits in the process depend on.
 */
final class AnswerTimeout {

  private static final long SHORT_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MIN_SHORT_NANOS = Duration.ofMillis(20).toNanos();
  private static final long MIN_NANOS = Duration.ofMillis(200).toNanos();

  private final long nanos;
  private final boolean shortened;

  /** When the current outage began, in {@link System#nanoTime} units, or 0 if there is none. */
  private final AtomicLong outageStart;

  AnswerTimeout(Duration timeout) {
    this(timeout.toNanos(), false, new AtomicLong());
  }

  private AnswerTimeout(long nanos, boolean shortened, AtomicLong outageStart) {
    this.nanos = nanos;
    this.shortened = shortened;
    this.outageStart = outageStart;
  }

  /** Returns the short timeout, which shares this one's record of outages. */
  AnswerTimeout shortened() {
    return new AnswerTimeout(nanos, true, outageStart);
  }

  /** Ends the outage, because a response has arrived or a connection has been made. */
  void answered() {
    outageStart.set(0);
  }

  /**
   * Starts an outage, unless one is already in progress.
   *
   * @param start when the unanswered request began, by {@link System#nanoTime}
   */
  void unanswered(long start) {
    outageStart.compareAndSet(0, start == 0 ? 1 : start);
  }

  /**
   * Returns how many more nanoseconds a request may wait. The result is positive even during an
   * outage.
   */
  long nanosLeft(long start) {
    return Math.max(nanosUntilEnd(start), shortened ? MIN_SHORT_NANOS : MIN_NANOS);
  }

  boolean isOver(long start) {
    return nanosUntilEnd(start) <= 0;
  }

  private long nanosUntilEnd(long start) {
    long outage = outageStart.get();
    long end = (outage == 0 ? start : outage) + (shortened ? SHORT_NANOS : nanos);
    return end - System.nanoTime();
  }
}
