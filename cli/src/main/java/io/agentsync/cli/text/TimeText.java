package io.agentsync.cli.text;

import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Formats times for people. */
public final class TimeText {

  /** A holder class, because most subcommands need not load the names of months. */
  private static final class Dates {
    static final DateTimeFormatter FORMAT =
        DateTimeFormatter.ofPattern("MMM d HH:mm:ss", Locale.ENGLISH).withZone(ZoneOffset.UTC);
  }

  private TimeText() {}

  /** Returns a date and time in UTC, such as {@code Mar 5 14:02:11}. */
  public static String date(Instant time) {
    return Dates.FORMAT.format(time);
  }

  /** Returns the time of day in UTC, with the date unless it is today. */
  public static String timeOfDay(Instant time, Instant now) {
    String full = date(time);
    return time.truncatedTo(ChronoUnit.DAYS).equals(now.truncatedTo(ChronoUnit.DAYS))
        ? full.substring(full.lastIndexOf(' ') + 1)
        : full;
  }

  /** Returns the time since an event, such as {@code 12s ago}. */
  public static String ago(Instant then, Instant now) {
    return since(then, now) + " ago";
  }

  /** Returns the time since an event, such as {@code 12s}. */
  public static String since(Instant then, Instant now) {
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
  public static String exact(Duration time) {
    long tenths = time.toMillis() / 100;
    return tenths >= 10 && tenths < 100 && tenths % 10 > 0
        ? "%d.%ds".formatted(tenths / 10, tenths % 10)
        : length(time);
  }
}
