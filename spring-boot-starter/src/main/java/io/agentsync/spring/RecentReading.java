package io.agentsync.spring;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Caches a read of the store for five seconds, so that all gauges share it. */
final class RecentReading<T> {

  private static final long VALID_NANOS = Duration.ofSeconds(5).toNanos();

  private final Supplier<List<T>> store;
  private @Nullable List<T> latest;
  private long validUntil = System.nanoTime();

  RecentReading(Supplier<List<T>> store) {
    this.store = store;
  }

  /** Computes a value from the latest read, or returns NaN if that read failed. */
  synchronized double number(ToLongFunction<Stream<T>> number) {
    if (System.nanoTime() - validUntil >= 0) {
      latest = null;
      validUntil = System.nanoTime() + VALID_NANOS;
      latest = store.get();
    }
    return latest == null ? Double.NaN : number.applyAsLong(latest.stream());
  }
}
