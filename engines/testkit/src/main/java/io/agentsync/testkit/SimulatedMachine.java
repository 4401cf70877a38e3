package io.agentsync.testkit;

import io.agentsync.journal.JournalStore;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The clocks of a simulated machine, which has its own boot ID and its own monotonic clock. Its
 * wall clock is wrong: an hour ahead if the machine's number is odd, and an hour behind if it is
 * even. Pass it to {@link io.agentsync.SynchronizerBuilder#time}.
 */
public final class SimulatedMachine implements TimeSource {

  private final Optional<Domain> domain;
  private final Duration wallError;
  private final long monotonicOffset;

  /** Creates the clocks of the machine with the given number. */
  public SimulatedMachine(long number) {
    this.domain = Optional.of(new Domain("machine-" + number, Optional.of("1")));
    this.wallError = Duration.ofHours(number % 2 == 0 ? -1 : 1);
    this.monotonicOffset = Duration.ofDays(1 + number % 100).toNanos();
  }

  /**
   * Returns whether a store can be shared by several machines. Only then does the test kit give
   * each process its own clocks.
   */
  static boolean canUse(JournalStore store) {
    return !store.onOneMachine() && store.serverClock().isPresent();
  }

  @Override
  public Moment now() {
    return new Moment(
        Instant.ofEpochMilli(System.currentTimeMillis()).plus(wallError),
        domain,
        System.nanoTime() + monotonicOffset);
  }
}
