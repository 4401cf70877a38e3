package io.agentsync.model;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Validates timeouts.
 *
 * @hidden
 */
public final class Timeouts {

  /** Keeps deadlines far from overflowing the monotonic clock's nanoseconds. */
  private static final Duration LONGEST = Duration.ofDays(3650);

  private Timeouts() {}

  /**
   * Returns {@code timeout}, truncated to whole milliseconds.
   *
   * @throws InvalidRequestException if the timeout is null, shorter than 1 millisecond or longer
   *     than 10 years
   */
  public static Duration require(@Nullable Duration timeout) {
    return require("A timeout", timeout);
  }

  /**
   * Like {@link #require(Duration)}, with {@code what} as the subject of the error message, such as
   * "An extension".
   */
  public static Duration require(String what, @Nullable Duration timeout) {
    if (timeout == null) {
      throw new InvalidRequestException(what + " must not be null.");
    }
    if (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(LONGEST) > 0) {
      throw new InvalidRequestException(
          "%s of %s is out of range. Use at least 1ms and at most 3650d (10 years)."
              .formatted(what, Durations.format(timeout)));
    }
    return Duration.ofMillis(timeout.toMillis());
  }
}
