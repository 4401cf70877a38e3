package io.agentsync.internal.clock;

import io.agentsync.journal.ServerClock;
import io.agentsync.journal.ServerClock.Reading;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects readings of a server's clock, and relates them to the local monotonic clock. This class
 * is thread-safe, and holds no lock while it waits for the server.
 */
final class ClockReadings {

  /** A server reports its time to the millisecond or better. */
  private static final long RESOLUTION_NANOS = 1_000_000;

  /** If the local wall clock moves this far against the monotonic one, the machine has slept. */
  private static final Duration SLEEP = Duration.ofSeconds(1);

  private final TimeSource local;

  private @Nullable Reading newest;
  private @Nullable ClockBounds bounds;

  /** When the server last responded, with or without its time. */
  private @Nullable Moment answered;

  private Moment awakeSince;

  ClockReadings(TimeSource local) {
    this.local = local;
    this.awakeSince = local.now();
  }

  /** Asks the server for its time, and passes on any failure. */
  void measure(ServerClock server) {
    Optional<Reading> reading = server.read();
    synchronized (this) {
      reading.ifPresent(this::add);
      awakeSince = local.now();
      answered = awakeSince;
    }
  }

  /** Returns the bounds, including what the engine has learned by itself; null without any. */
  synchronized @Nullable ClockBounds bounds(ServerClock server) {
    server.latest().ifPresent(this::add);
    return bounds;
  }

  /** Returns whether the server has responded within the given time, without a sleep since. */
  synchronized boolean isYoungerThan(Duration age, Moment now) {
    return answered != null && answered.elapsedUntil(now).compareTo(age) < 0 && !hasSlept(now);
  }

  /** Returns whether the monotonic clock may have stood still since the last measurement. */
  synchronized boolean hasSlept(Moment now) {
    Duration byWall = Duration.between(awakeSince.wall(), now.wall());
    return byWall.minus(awakeSince.elapsedUntil(now)).compareTo(SLEEP) > 0;
  }

  private void add(Reading reading) {
    if (newest != null && reading.sentNanos() - newest.sentNanos() <= 0) {
      return;
    }
    newest = reading;
    long before = System.nanoTime();
    Moment now = local.now();
    long after = System.nanoTime();
    ClockBounds measured =
        new ClockBounds(
            now.nanos(),
            reading.time().plusNanos(before - reading.receivedNanos()),
            reading.time().plusNanos(after - reading.sentNanos() + RESOLUTION_NANOS));
    bounds = bounds == null ? measured : bounds.narrowedBy(measured);
    long age = before - reading.receivedNanos();
    answered = new Moment(now.wall().minusNanos(age), now.domain(), now.nanos() - age);
  }
}
