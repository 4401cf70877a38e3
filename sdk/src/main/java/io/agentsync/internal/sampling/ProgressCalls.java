package io.agentsync.internal.sampling;

import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Passes the time of an agent's last call to {@code progress()} to the sampler, without a lock. */
final class ProgressCalls {
  private static final long NONE = Long.MIN_VALUE;

  /** The JVM's own clock, because a store's clock may have to ask its server. */
  private final TimeSource clock;

  private volatile long latest = NONE;
  private volatile long taken = NONE;

  ProgressCalls(TimeSource clock) {
    this.clock = clock;
  }

  void note() {
    latest = clock.now().nanos();
  }

  boolean hasNew() {
    return latest != taken;
  }

  /**
   * Returns the time of the latest call by the clock of {@code now}, unless it was taken before.
   */
  Optional<Moment> take(Moment now) {
    if (!hasNew()) {
      return Optional.empty();
    }
    taken = latest;
    long age = clock.now().nanos() - taken;
    return Optional.of(
        new Moment(
            now.wall().minusNanos(age).truncatedTo(ChronoUnit.MILLIS),
            now.domain(),
            now.nanos() - age));
  }
}
