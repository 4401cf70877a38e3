package io.agentsync.internal.sampling;

import java.time.Duration;

/** Measures the share of recent time that the JVM has lost to garbage collection. */
final class GcMeter {

  /** Has a figure ready by the time an agent counts as stalled. */
  private static final long PERIOD_NANOS = Duration.ofSeconds(2).toNanos();

  /** A healthy JVM stays far below this percentage. */
  private static final int NOTABLE = 30;

  /** From this percentage, the diagnosis reports a lack of memory. */
  static final int THRASHING = 50;

  /**
   * A first figure this high counts after one round. Such a JVM runs the sampler so slowly that
   * another round would take several seconds.
   */
  private static final int SEVERE = 80;

  /** Smaller changes are ignored, because each new figure causes new samples. */
  private static final int CHANGE = 25;

  private long gcMillis = ThreadProbe.UNKNOWN;
  private long readAt;
  private int percent;
  private boolean hasFigure;

  /** Forgets all readings, and returns 0. */
  int reset() {
    gcMillis = ThreadProbe.UNKNOWN;
    percent = 0;
    hasFigure = false;
    return percent;
  }

  /** Takes a reading, and returns the percentage, or 0 if it is small or unknown. */
  int percent(long reading, long now) {
    if (gcMillis != ThreadProbe.UNKNOWN) {
      if (now - readAt < ThreadSampler.ROUND_NANOS) {
        return percent;
      }
      long elapsedMillis = Duration.ofNanos(now - readAt).toMillis();
      int measured = (int) Math.min(100, 100 * (reading - gcMillis) / elapsedMillis);
      if (now - readAt < PERIOD_NANOS && (hasFigure || measured < SEVERE)) {
        return percent;
      }
      hasFigure = true;
      if (Math.abs(measured - percent) >= CHANGE
          || measured < NOTABLE / 2
          || (measured >= THRASHING && percent < THRASHING)) {
        percent = measured < NOTABLE ? 0 : measured;
      }
    }
    gcMillis = reading;
    readAt = now;
    return percent;
  }
}
