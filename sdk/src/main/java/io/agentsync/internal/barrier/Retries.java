package io.agentsync.internal.barrier;

import io.agentsync.internal.session.StoreErrors;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.LoggerNames;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Paces the attempts of a member's call, and logs the 1st, 2nd, 4th, 8th failure, and so on. */
final class Retries {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.PHASES);

  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);

  private final String agent;
  private final String place;
  private final TimeSource time;
  private final Predicate<List<?>> claim;
  private boolean logged;
  private long failures;
  private long attemptBegan;
  private long interval = SHORTEST_PAUSE.toNanos();

  Retries(String agent, String place, TimeSource time, Predicate<List<?>> claim) {
    this.claim = claim;
    this.time = time;
    this.attemptBegan = time.now().nanos();
    this.agent = agent;
    this.place = place;
  }

  boolean anyFailed() {
    return failures > 0;
  }

  void resetInterval() {
    interval = SHORTEST_PAUSE.toNanos();
  }

  /** Pauses after an error that may pass, and throws any other. */
  void after(StoreException failure) throws InterruptedException {
    if (!StoreErrors.mayPass(failure)) {
      throw failure;
    }
    after(String.valueOf(failure.getMessage()));
  }

  void after(String reason) throws InterruptedException {
    if (Long.bitCount(++failures) == 1 && claim.test(List.of(place, failures))) {
      logged = true;
      LOG.warn(
          "Agent {} keeps waiting at {}, after attempt {} failed: {}",
          agent,
          place,
          failures,
          reason);
    }
    long left = interval - Math.max(0, time.now().nanos() - attemptBegan);
    Threads.pauseInterruptibly(Duration.ofNanos(Math.max(SHORTEST_PAUSE.toNanos(), left)));
    interval = Math.min(2 * interval, PhaseAttempt.LONGEST_INTERVAL.toNanos());
    attemptBegan = time.now().nanos();
  }

  void succeeded() {
    if (logged && claim.test(List.of(place))) {
      LOG.info("Agent {} has passed {}.", agent, place);
    }
  }
}
