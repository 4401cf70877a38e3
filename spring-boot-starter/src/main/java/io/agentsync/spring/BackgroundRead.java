package io.agentsync.spring;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.text.Throwables;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One read of the store on another thread, which any number of callers can wait for or leave. */
final class BackgroundRead<T> {

  /**
   * How a read has ended: with either a value or a failure.
   *
   * @param at when it ended, in nanoseconds
   */
  record End<T>(@Nullable T value, @Nullable Throwable failure, long at, Duration took) {

    /** Returns why the read failed, or null if it did not. */
    @Nullable String error() {
      if (failure == null) {
        return null;
      }
      return failure instanceof AgentSyncException
          ? String.valueOf(failure.getMessage())
          : Throwables.withRoot(failure);
    }
  }

  private final LongSupplier nanos;
  private final long began;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile @Nullable End<T> end;

  private BackgroundRead(LongSupplier nanos) {
    this.nanos = nanos;
    this.began = nanos.getAsLong();
  }

  static <T> BackgroundRead<T> start(Supplier<T> read, Executor threads, LongSupplier nanos) {
    BackgroundRead<T> started = new BackgroundRead<>(nanos);
    threads.execute(() -> started.run(read));
    return started;
  }

  private void run(Supplier<T> read) {
    T value = null;
    Throwable failure = null;
    try {
      value = read.get();
    } catch (Throwable thrown) {
      failure = thrown;
    }
    long now = nanos.getAsLong();
    end = new End<>(value, failure, now, Duration.ofNanos(now - began));
    ended.countDown();
  }

  /** Returns how the read has ended, or null while it is running. */
  @Nullable End<T> end() {
    return end;
  }

  /** Returns how long ago the read began. */
  Duration age() {
    return Duration.ofNanos(nanos.getAsLong() - began);
  }

  /** Waits for the end, and returns null if the read is still running after the given time. */
  @Nullable End<T> await(Duration maxWait) throws InterruptedException {
    return end != null || ended.await(maxWait.toNanos(), TimeUnit.NANOSECONDS) ? end : null;
  }
}
