package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

/** Measures durations on a machine that may be busy with other work. */
final class Stopwatch {

  private Stopwatch() {}

  /** Fails unless the work finishes within the limit in one of three attempts. */
  static void assertFinishesWithin(Duration limit, Runnable work) {
    long best = Long.MAX_VALUE;
    for (int i = 0; i < 3 && best >= limit.toNanos(); i++) {
      long start = System.nanoTime();
      work.run();
      best = Math.min(best, System.nanoTime() - start);
    }
    assertThat(Duration.ofNanos(best)).isLessThan(limit);
  }
}
