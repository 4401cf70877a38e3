package io.agentsync.cli.live;

import io.agentsync.cli.monitor.PollResult;
import io.agentsync.model.report.ScopedName;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Reads the store on a thread of its own, so that keys work while the store is slow. Each result
 * has to be taken before the next read.
 */
public final class PollingThread implements AutoCloseable {

  private final Function<Optional<ScopedName>, PollResult> poll;
  private final PollInterval pollInterval;
  private Optional<PollResult> result = Optional.empty();
  private Optional<Throwable> failure = Optional.empty();
  private Optional<ScopedName> focus = Optional.empty();
  private Duration interval;
  private boolean urgent;
  private boolean closed;

  private PollingThread(
      Function<Optional<ScopedName>, PollResult> poll, PollInterval pollInterval) {
    this.poll = poll;
    this.pollInterval = pollInterval;
    this.interval = pollInterval.interval(Duration.ZERO);
  }

  /** Starts the thread. */
  public static PollingThread start(StorePoller poller, PollInterval pollInterval) {
    return start(poller::poll, pollInterval);
  }

  static PollingThread start(
      Function<Optional<ScopedName>, PollResult> poll, PollInterval pollInterval) {
    PollingThread polling = new PollingThread(poll, pollInterval);
    Thread.ofPlatform().daemon().name("sync-diag-poll").start(polling::run);
    return polling;
  }

  /** Waits for the next result; returns empty after the timeout. */
  synchronized Optional<PollResult> next(Duration timeout) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    while (result.isEmpty() && failure.isEmpty() && System.nanoTime() - end < 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    if (failure.isPresent()) {
      // The loop's thread restores the terminal before the failure is reported.
      throw failure.get() instanceof RuntimeException known
          ? known
          : new IllegalStateException(failure.get());
    }
    Optional<PollResult> taken = result;
    result = Optional.empty();
    notifyAll();
    return taken;
  }

  /** Selects the sync point to diagnose. A new selection is read immediately. */
  synchronized void focus(Optional<ScopedName> point) {
    if (!focus.equals(point)) {
      focus = point;
      urgent = point.isPresent();
      notifyAll();
    }
  }

  /** Returns the current time from one read to the next. */
  synchronized Duration interval() {
    return interval;
  }

  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
  }

  private void run() {
    try {
      Optional<Optional<ScopedName>> target = nextTarget();
      while (target.isPresent()) {
        long start = System.nanoTime();
        PollResult next = poll.apply(target.get());
        publish(next, Duration.ofNanos(System.nanoTime() - start));
        target = nextTarget();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  /** Returns the selection for the next read; empty if the thread should end. */
  private synchronized Optional<Optional<ScopedName>> nextTarget() {
    urgent = false;
    return closed ? Optional.empty() : Optional.of(focus);
  }

  /** Hands over a result, then pauses until it has been taken and the next read is due. */
  private synchronized void publish(PollResult next, Duration took) throws InterruptedException {
    result = Optional.of(next);
    interval = pollInterval.interval(took);
    notifyAll();
    long due = System.nanoTime() + pollInterval.pause(took).toNanos();
    while (!closed && !urgent && System.nanoTime() - due < 0) {
      TimeUnit.NANOSECONDS.timedWait(this, due - System.nanoTime());
    }
    while (!closed && !urgent && result.isPresent()) {
      wait();
    }
  }

  synchronized void fail(Throwable unexpected) {
    failure = Optional.of(unexpected);
    notifyAll();
  }
}
