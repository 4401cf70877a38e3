package io.agentsync.internal.sampling;

import java.time.Duration;

/** Measures the share of recent time that the JVM has lost to garbage collection. */
final class GcMeter {

  /** Has a figure ready by the time an agent counts as stalled. */
  private static final long PERIOD_NANOS = Duration.ofSeconds(2).toNanos();

  /** A healthy JVM stays far below this percentage. */
  private static final int NOTABLE = 30;

  /** Smaller changes are ignored, because each new figure causes new samples. */
  private static final int CHANGE = 25;

  private long gcMillis = ThreadProbe.UNKNOWN;
  private long readAt;
  private int percent;

  /** Forgets all readings, and returns 0. */
  int reset() {
    gcMillis = ThreadProbe.UNKNOWN;
    percent = 0;
    return percent;
  }

  /** Takes a reading, and returns the percentage, or 0 if it is small or unknown. */
  int percent(long reading, long now) {
    if (gcMillis != ThreadProbe.UNKNOWN) {
      if (now - readAt < PERIOD_NANOS) {
        return percent;
      }
      long elapsedMillis = Duration.ofNanos(now - readAt).toMillis();
      int measured = (int) Math.min(100, 100 * (reading - gcMillis) / elapsedMillis);
      if (Math.abs(measured - percent) >= CHANGE || measured < NOTABLE / 2) {
        percent = measured < NOTABLE ? 0 : measured;
      }
    }
    gcMillis = reading;
    readAt = now;
    return percent;
  }
}
