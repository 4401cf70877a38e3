package io.agentsync.model.report;

import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** The percentiles of some times, by the nearest-rank method. All are zero if there is no time. */
public final class Percentiles {

  private final List<Duration> sorted;

  public Percentiles(Collection<Duration> times) {
    this.sorted = times.stream().sorted().toList();
  }

  public static Duration median(Collection<Duration> times) {
    return new Percentiles(times).at(50);
  }

  /** Returns the shortest time that this percentage of the times does not exceed. */
  public Duration at(int percent) {
    int rank = (int) (((long) sorted.size() * percent + 99) / 100);
    return rank == 0 ? Duration.ZERO : sorted.get(rank - 1);
  }
}
