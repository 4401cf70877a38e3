package io.agentsync.zookeeper;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how long a request waits for a response. ZooKeeper responds in order, so every response on
 * the connection is progress for the requests behind it, and restarts their timeouts.
 *
 * <p>Normally each request has the full timeout. A <em>shared</em> timeout runs from the start of
 * an outage instead, so requests made late in a long outage fail almost immediately.
 *
 * <p>The short timeout is one second, and is shared. It is for callers that do their own retrying,
 * and for notifications, which all waits in the process depend on.
 */
final class AnswerTimeout {

  private static final long SHORT_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MIN_SHORT_NANOS = Duration.ofMillis(20).toNanos();
  private static final long MIN_NANOS = Duration.ofMillis(200).toNanos();

  /**
   * The client reports only complete responses. This is enough for 5 MB at 10 Mbit/s, and for a
   * portion of records at 1 Mbit/s.
   */
  private static final long TRANSFER_NANOS = Duration.ofSeconds(4).toNanos();

  private final long nanos;
  private final long minNanos;
  private final boolean shared;
  private final Traffic traffic;

  /** What all timeouts of one connection know about it. Times are by {@link System#nanoTime}. */
  private static final class Traffic {
    /** When the current outage began, or 0 if there is none. */
    final AtomicLong outageStart = new AtomicLong();

    final AtomicInteger transfers = new AtomicInteger();
    volatile long lastAnswer = System.nanoTime();
  }

  AnswerTimeout(Duration timeout) {
    this(timeout.toNanos(), MIN_NANOS, false, new Traffic());
  }

  private AnswerTimeout(long nanos, long minNanos, boolean shared, Traffic traffic) {
    this.nanos = nanos;
    this.minNanos = minNanos;
    this.shared = shared;
    this.traffic = traffic;
  }

  /** Returns the short timeout for the same connection. */
  AnswerTimeout shortened() {
    return new AnswerTimeout(SHORT_NANOS, MIN_SHORT_NANOS, true, traffic);
  }

  /** Returns a timeout of the same length that runs from the start of an outage. */
  AnswerTimeout shared() {
    return new AnswerTimeout(nanos, minNanos, true, traffic);
  }

  /** Ends the outage, because a response has arrived or a connection has been made. */
  void answered() {
    traffic.lastAnswer = System.nanoTime();
    traffic.outageStart.set(0);
  }

  /**
   * Starts an outage, unless one is already in progress.
   *
   * @param start when the unanswered request began, by {@link System#nanoTime}
   */
  void unanswered(long start) {
    long since = later(start, traffic.lastAnswer);
    traffic.outageStart.compareAndSet(0, since == 0 ? 1 : since);
  }

  /** Returns whether a request has used up a timeout that was neither short nor cut short. */
  boolean hasWaitedInFull(long start) {
    return minNanos == MIN_NANOS && System.nanoTime() - start >= nanos;
  }

  boolean isInOutage() {
    return traffic.outageStart.get() != 0;
  }

  /** Gives all requests more time until {@link #transferEnded}, because they may have to queue. */
  void transferBegan() {
    traffic.transfers.incrementAndGet();
  }

  void transferEnded() {
    traffic.transfers.decrementAndGet();
  }

  /**
   * Returns how many more nanoseconds a request may wait for a connection. The result is positive
   * even during an outage.
   */
  long nanosLeft(long start) {
    return Math.max(nanosUntilEnd(start), minNanos);
  }

  /**
   * Returns how many more nanoseconds a request that has been sent may wait. Ask again after that
   * time, because the connection may have made progress.
   */
  long nanosLeftForAnswer(long start) {
    long extra = traffic.transfers.get() > 0 ? TRANSFER_NANOS : 0;
    return nanosUntilEnd(later(start, traffic.lastAnswer)) + extra;
  }

  /** Returns whether it is too late to send a request again. */
  boolean isOver(long start) {
    return nanosUntilEnd(start) <= 0;
  }

  private long nanosUntilEnd(long start) {
    long outage = shared ? traffic.outageStart.get() : 0;
    return (outage == 0 ? start : outage) + nanos - System.nanoTime();
  }

  private static long later(long one, long other) {
    return one - other > 0 ? one : other;
  }
}
