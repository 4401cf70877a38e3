package io.agentsync.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A point in time, read from both the wall clock (for display) and the monotonic clock (for
 * measuring).
 *
 * @param wall the wall-clock time, which can jump forward or backward. In a store on a server, it
 *     is {@linkplain #hasServerTime the time of that server}.
 * @param domain the clock that {@code nanos} was read from, or empty if it is unknown
 * @param nanos the monotonic time in nanoseconds, which does not advance while the machine is
 *     suspended
 */
public record Moment(Instant wall, Optional<Domain> domain, long nanos) {

  private static final Instant EARLIEST = Instant.ofEpochSecond(-62_167_219_200L);
  private static final Instant LATEST = Instant.ofEpochMilli(253_402_300_799_999L);

  /** The longest time between two monotonic readings, about 292 years. */
  private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

  /** How far two machines may differ in their estimates of the server's time. */
  private static final Duration TOLERANCE = Duration.ofSeconds(1);

  /**
   * Clamps the wall-clock time to the years 0 through 9999, because other programs can write any
   * time into a record.
   */
  public Moment {
    wall = limited(wall);
  }

  /** Returns the wall-clock time plus a duration, capped at the end of the year 9999. */
  public Instant wallAfter(Duration time) {
    return limited(wall.plus(time));
  }

  private static Instant limited(Instant wall) {
    return wall.isBefore(EARLIEST) ? EARLIEST : wall.isAfter(LATEST) ? LATEST : wall;
  }

  /** Returns whether both moments were read from the same monotonic clock. */
  public boolean comparableWith(Moment other) {
    return domain.isPresent()
        && other.domain.isPresent()
        && domain.get().sharesClockWith(other.domain.get());
  }

  /** Returns whether {@link #wall} is the time of the store's server, which all machines share. */
  public boolean hasServerTime() {
    return domain.isPresent() && domain.get().hasServerTime();
  }

  /**
   * Returns the time from this moment to {@code later}: by the monotonic clock if the two are
   * {@linkplain #comparableWith comparable}, otherwise by the server's clock if both {@linkplain
   * #hasServerTime have its time}, and otherwise empty. The duration is negative if {@code later}
   * is in fact earlier.
   */
  public Optional<Duration> until(Moment later) {
    if (comparableWith(later)) {
      return Optional.of(Duration.ofNanos(later.nanos - nanos));
    }
    if (!hasServerTime() || !later.hasServerTime()) {
      return Optional.empty();
    }
    return Optional.of(
        later.wall.isBefore(wall) ? later.elapsedUntil(this).negated() : elapsedUntil(later));
  }

  /**
   * Returns how long ago this moment was, like {@link #until}. The result is also empty if the
   * server's clock puts this moment in the future, which means that the clock has jumped.
   */
  public Optional<Duration> ageAt(Moment now) {
    return comparableWith(now) || !wall.isAfter(now.wall.plus(TOLERANCE))
        ? until(now)
        : Optional.empty();
  }

  /**
   * Returns the time from this moment to {@code later}, for display. It uses the monotonic clock if
   * possible and the wall clock otherwise, and clamps the result to between zero and 292 years.
   */
  public Duration elapsedUntil(Moment later) {
    Duration shown =
        comparableWith(later)
            ? Duration.ofNanos(later.nanos - nanos)
            : Duration.between(wall, later.wall);
    return shown.isNegative() ? Duration.ZERO : shown.compareTo(LONGEST) > 0 ? LONGEST : shown;
  }

  /** An older name for {@link #elapsedUntil}. */
  public Duration shownUntil(Moment later) {
    return elapsedUntil(later);
  }
}
