package io.agentsync.cli.render;

import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.time.Instant;

/** Formats times for people, relative to now. */
public final class TimeText {

  private TimeText() {}

  /** Returns the time since an event, such as {@code 12s ago}. */
  public static String ago(Instant then, Instant now) {
    return since(then, now) + " ago";
  }

  /** Returns the time since an event, such as {@code 12s}. */
  static String since(Instant then, Instant now) {
    // Clocks of two machines differ by milliseconds, so a fraction would be noise.
    return length(Duration.ofSeconds(Duration.between(then, now).toSeconds()));
  }

  /** Returns the time until a deadline, such as {@code in 5m}. */
  public static String until(Instant deadline, Instant now) {
    return deadline.isBefore(now)
        ? "overdue by " + length(Duration.between(deadline, now))
        : "in " + length(Duration.between(now, deadline));
  }

  /** Returns a duration in its two largest units, such as {@code 1m20s}. */
  public static String length(Duration time) {
    // Between the clocks of two machines, an event may seem to lie in the future.
    return Phrases.time(time.isNegative() ? Duration.ZERO : time);
  }

  /** Returns a duration like {@link #length}, with tenths below 10 s. */
  static String exact(Duration time) {
    long tenths = time.toMillis() / 100;
    return tenths >= 10 && tenths < 100 && tenths % 10 > 0
        ? "%d.%ds".formatted(tenths / 10, tenths % 10)
        : length(time);
  }
}
