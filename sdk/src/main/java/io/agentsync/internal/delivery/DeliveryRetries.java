package io.agentsync.internal.delivery;

import io.agentsync.internal.session.StoreErrors;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The retry loop of one {@link Courier}, which repeats a step through an outage or a full disk
 * (SP-12). The courier supplies the steps and the time limit. This class decides which errors are
 * worth a retry, how long to pause, and when to give up.
 *
 * <p>All steps share the limit, which counts from the first failure. After that, the retries
 * continue until the target's deadline, if it has one.
 */
final class DeliveryRetries {

  /** Short, so that the result arrives before a lead gives up on a worker that was cut off. */
  private static final long LONGEST_PAUSE_MILLIS = 1_000;

  /** The delivery that is being retried. */
  interface Target {
    /** Called once, before the first retry. */
    void announce(StoreException failure);

    /** Throws if the server is still unreachable, and does so sooner than a delivery would. */
    void probe();

    /** Returns the time until which to retry in any case. */
    Optional<Instant> deadline();

    boolean isClosed();
  }

  private final TimeSource time;
  private final Duration limit;
  private final Target target;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private DelayedWrites delays = new DelayedWrites();
  private @Nullable Moment firstFailure;
  private Instant deadline = Instant.MIN;

  DeliveryRetries(TimeSource time, Duration limit, Target target) {
    this.time = time;
    this.limit = limit;
    this.target = target;
  }

  void countIn(DelayedWrites shared) {
    delays = shared;
  }

  /** Runs a step until it succeeds, or throws its last error. An interrupt stays set. */
  <T> T run(Supplier<T> step) {
    try {
      return step.get();
    } catch (StoreException e) {
      throwUnlessWorthRetrying(e);
      delays.begin(e, StoreErrors.isFull(e));
      try {
        return retry(step, e);
      } finally {
        delays.end();
      }
    }
  }

  private <T> T retry(Supplier<T> step, StoreException first) {
    StoreException last = first;
    for (long pause = 50; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
      if (isStoppedWithin(pause)) {
        throw last;
      }
      try {
        if (last instanceof StoreUnreachableException) {
          target.probe();
        }
        return step.get();
      } catch (StoreException e) {
        throwUnlessWorthRetrying(e);
        last = e;
      }
    }
  }

  private void throwUnlessWorthRetrying(StoreException failure) {
    if (!StoreErrors.mayPass(failure) || isStoppedWithin(0) || !hasTimeAfter(failure)) {
      throw failure;
    }
  }

  /** Ends the retries. Any thread may call this. */
  void stop() {
    stopped.countDown();
  }

  /** Returns whether a step had to be retried. */
  boolean wereNeeded() {
    return firstFailure != null;
  }

  private boolean hasTimeAfter(StoreException failure) {
    Moment now = time.now();
    if (firstFailure == null) {
      firstFailure = now;
      target.announce(failure);
      return true;
    }
    if (firstFailure.elapsedUntil(now).compareTo(limit) < 0) {
      return true;
    }
    if (!now.wall().isBefore(deadline)) {
      deadline = target.deadline().orElse(Instant.MIN);
    }
    return now.wall().isBefore(deadline);
  }

  private boolean isStoppedWithin(long millis) {
    try {
      return stopped.await(millis, TimeUnit.MILLISECONDS) || target.isClosed();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
