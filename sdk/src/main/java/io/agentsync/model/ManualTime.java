package io.agentsync.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A clock that moves only when a test changes it. Pass it to {@link
 * io.agentsync.SynchronizerBuilder#time}. Waiting agents notice a change within one second of real
 * time. This class is thread-safe.
 */
public class ManualTime implements TimeSource {

  private int boots = 1;
  private Moment present =
      new Moment(Instant.parse("2025-01-01T08:00:00Z"), boot(boots), 1_000_000_000L);

  /** Creates a clock that is set to 08:00 UTC on January 1, 2025. */
  public ManualTime() {}

  @Override
  public synchronized Moment now() {
    return present;
  }

  /** Advances both the wall clock and the monotonic clock. */
  public synchronized void advance(Duration time) {
    present =
        new Moment(present.wall().plus(time), present.domain(), present.nanos() + time.toNanos());
  }

  /** Simulates a suspended machine by advancing only the wall clock. */
  public synchronized void sleep(Duration time) {
    setWall(present.wall().plus(time));
  }

  /** Sets only the wall clock, as an operator or a time server might. */
  public synchronized void setWall(Instant wall) {
    present = new Moment(wall, present.domain(), present.nanos());
  }

  /** Simulates a reboot: the monotonic clock restarts from zero in a new {@link Domain}. */
  public synchronized void reboot() {
    boots++;
    present = new Moment(present.wall(), boot(boots), 0);
  }

  private static Optional<Domain> boot(int number) {
    return Optional.of(new Domain("boot-" + number, Optional.of("1")));
  }
}
