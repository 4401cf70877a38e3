package io.agentsync.model.report;

import io.agentsync.model.Moment;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How long the machine has slept since some recorded events. Waiting, step and quiet times leave
 * that time out, as deadlines do (SP-11). A sleep shows as time that has passed on the wall clock,
 * but not on the monotonic clock, so none is found where those clocks cannot be compared.
 *
 * <p>To <em>skip</em> the sleep is to move an event forward by that time. The result is for
 * measuring only: do not show it as a timestamp, or compare it with the timestamps of other events.
 *
 * @param since the sleep since each event that has had one, by its timestamp in epoch milliseconds
 */
public record Sleeps(Map<Long, Duration> since) {

  public static final Sleeps NONE = new Sleeps(Map.of());

  /** A process reads its two clocks one after the other, and only estimates a server's time. */
  private static final Duration SHORTEST = Duration.ofSeconds(2);

  /** Measures the sleep since events of which a report keeps only the timestamps. */
  public static Sleeps between(Collection<Moment> events, Moment now) {
    Map<Long, Duration> since = new HashMap<>();
    for (Moment event : events) {
      Duration slept = slept(event, now);
      if (!slept.isZero()) {
        since.put(event.wall().toEpochMilli(), slept);
      }
    }
    return since.isEmpty() ? NONE : new Sleeps(since);
  }

  /** Returns a moment of which only the wall-clock time is known. */
  public static Moment wallOnly(Instant time) {
    return new Moment(time, Optional.empty(), 0);
  }

  /** Returns the moment at a time since which the machine has been awake until a later moment. */
  public static Moment countBack(Moment later, Instant time) {
    long nanos = wallOnly(time).elapsedUntil(later).toNanos();
    return new Moment(time, later.domain(), later.nanos() - nanos);
  }

  /** Returns the time from which to measure how long ago an event was. */
  public static Instant skip(Moment event, Moment now) {
    return event.wall().plus(slept(event, now));
  }

  /** Does the same for the start of a wait that has just been read, if the wait is open. */
  public static Optional<Instant> skipSinceStart(SyncStatus wait, Instant now) {
    return wait.startedAt().map(it -> wait.open() ? it.plus(slept(it, now, wait.waited())) : it);
  }

  /** Does the same for one of the measured events. Any other time stays as it is. */
  public Instant skipSince(Instant event) {
    return event.plus(since.getOrDefault(event.toEpochMilli(), Duration.ZERO));
  }

  public Sleeps and(Sleeps other) {
    Map<Long, Duration> both = new HashMap<>(since);
    both.putAll(other.since);
    return new Sleeps(both);
  }

  private static Duration slept(Moment event, Moment now) {
    return event.comparableWith(now)
        ? slept(event.wall(), now.wall(), event.elapsedUntil(now))
        : Duration.ZERO;
  }

  private static Duration slept(Instant event, Instant now, Duration awake) {
    Duration slept = Duration.between(event, now).minus(awake);
    // Without rounding, each read would find a slightly different deadline.
    return slept.compareTo(SHORTEST) < 0
        ? Duration.ZERO
        : Duration.ofSeconds(slept.plusMillis(500).toSeconds());
  }
}
