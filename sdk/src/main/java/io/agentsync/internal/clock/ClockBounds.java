package io.agentsync.internal.clock;

import java.time.Instant;

/**
 * What a process knows about the server's clock: at one reading of the local monotonic clock, it
 * showed a time between two bounds. The bounds for any other reading follow from these.
 *
 * @param nanos the reading of the local monotonic clock
 */
record ClockBounds(long nanos, Instant earliest, Instant latest) {

  /** The clocks of two machines usually drift apart by less than one part in this many. */
  private static final long DRIFT = 10_000;

  Instant earliestAt(long reading) {
    long passed = reading - nanos;
    return earliest.plusNanos(passed - Math.abs(passed) / DRIFT);
  }

  Instant latestAt(long reading) {
    long passed = reading - nanos;
    return latest.plusNanos(passed + Math.abs(passed) / DRIFT);
  }

  /**
   * Returns the bounds that agree with both measurements. If there are none, the server's clock has
   * jumped, and only the newer measurement counts.
   */
  ClockBounds narrowedBy(ClockBounds newer) {
    Instant from = earliestAt(newer.nanos);
    Instant to = latestAt(newer.nanos);
    if (from.isAfter(newer.latest) || to.isBefore(newer.earliest)) {
      return newer;
    }
    return new ClockBounds(
        newer.nanos,
        from.isAfter(newer.earliest) ? from : newer.earliest,
        to.isBefore(newer.latest) ? to : newer.latest);
  }
}
