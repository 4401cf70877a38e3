package io.agentsync.spring;

import io.agentsync.model.Durations;
import io.agentsync.spring.BackgroundRead.End;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Finds out whether the store responds, with one small read that all callers share. */
final class ReachabilityCheck {

  static final Duration PAUSE = Duration.ofSeconds(1);
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** During an outage, a caller waits only long enough to notice that the store is back. */
  static final Duration TIMEOUT_IN_OUTAGE = Duration.ofSeconds(1);

  private final Runnable smallRead;
  private final Executor threads;
  private final LongSupplier nanos;
  private @Nullable BackgroundRead<Boolean> newest;
  private volatile @Nullable String previousError;

  ReachabilityCheck(Runnable smallRead, Executor threads, LongSupplier nanos) {
    this.smallRead = smallRead;
    this.threads = threads;
    this.nanos = nanos;
  }

  /** Returns why the store cannot be reached, or null if it can. */
  @Nullable String error() throws InterruptedException {
    BackgroundRead<Boolean> read = startIfDue();
    String known = previousError;
    End<Boolean> end = read.await((known == null ? TIMEOUT : TIMEOUT_IN_OUTAGE).minus(read.age()));
    if (end != null) {
      return end.error();
    }
    return known != null
        ? known
        : "The store has not responded for %s. Check that it is running and reachable."
            .formatted(Durations.format(TIMEOUT));
  }

  private synchronized BackgroundRead<Boolean> startIfDue() {
    if (newest != null) {
      End<Boolean> end = newest.end();
      if (end == null || nanos.getAsLong() - end.at() < PAUSE.toNanos()) {
        return newest;
      }
      previousError = end.error();
    }
    newest =
        BackgroundRead.start(
            () -> {
              smallRead.run();
              return true;
            },
            threads,
            nanos);
    return newest;
  }
}
