package io.agentsync.internal.session.context;

import io.agentsync.model.TimeSource;
import java.time.Duration;

/**
 * The monotonic clock that paces a session's threads. It is separate from the {@link TimeSource},
 * which dates records and decides deadlines, because polling has to continue while an application's
 * test holds that clock still.
 */
public interface Ticker {

  Ticker SYSTEM = System::nanoTime;

  /** The polling interval, which bounds the delay that a lost notification can cause (W-1). */
  Duration TICK = Duration.ofSeconds(1);

  /** Returns the nanoseconds since an arbitrary origin. */
  long nanos();

  /** Returns the next full second, so that everything that polls shares a wake-up. */
  default long nextTick() {
    return tickAfter(nanos());
  }

  static long tickAfter(long nanos) {
    long tick = TICK.toNanos();
    return (Math.floorDiv(nanos, tick) + 1) * tick;
  }
}
