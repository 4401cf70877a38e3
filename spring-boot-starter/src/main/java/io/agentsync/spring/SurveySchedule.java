package io.agentsync.spring;

import io.agentsync.admin.ServiceHealth;
import io.agentsync.model.AgentSyncException;
import io.agentsync.spring.BackgroundRead.End;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the whole store is surveyed, and which survey is shown. Only one runs at a time.
 *
 * <p>A single failed survey does not replace a successful one, and is retried without the long
 * pause. It may have run into an outage, which {@link ReachabilityCheck} reports for exactly as
 * long as the outage lasts.
 */
final class SurveySchedule {

  static final Duration SHORTEST_PAUSE = Duration.ofSeconds(5);

  /** A survey that has hung for an hour must not delay the next one by a day. */
  static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

  /** Keeps the surveys below 5% of one core. */
  private static final int PAUSE_FACTOR = 20;

  private static final Logger LOG = LoggerFactory.getLogger(SurveySchedule.class);

  private final Supplier<ServiceHealth> survey;
  private final Executor threads;
  private final LongSupplier nanos;
  private @Nullable BackgroundRead<ServiceHealth> running;
  private @Nullable End<ServiceHealth> shown;
  private boolean lastFailed;
  private long dueAt;

  SurveySchedule(Supplier<ServiceHealth> survey, Executor threads, LongSupplier nanos) {
    this.survey = survey;
    this.threads = threads;
    this.nanos = nanos;
    this.dueAt = nanos.getAsLong();
  }

  /** Returns the survey to show, or null until the first one has ended. */
  synchronized @Nullable End<ServiceHealth> shown() {
    collect();
    return shown;
  }

  /** Starts a survey if one is due. Only if there is none to show yet, it waits for the end. */
  void refresh(Duration maxWait) throws InterruptedException {
    BackgroundRead<ServiceHealth> first;
    synchronized (this) {
      collect();
      if (running == null && nanos.getAsLong() - dueAt >= 0) {
        running = BackgroundRead.start(survey, threads, nanos);
      }
      first = shown == null ? running : null;
    }
    if (first != null) {
      first.await(maxWait);
    }
  }

  /** Ends the pause after a failed survey, because an outage may have been the reason. */
  synchronized void noteOutage() {
    collect();
    if (lastFailed) {
      dueAt = nanos.getAsLong();
    }
  }

  private void collect() {
    End<ServiceHealth> end = running == null ? null : running.end();
    if (end == null) {
      return;
    }
    Throwable failure = end.failure();
    boolean firstFailure = failure != null && !lastFailed;
    running = null;
    lastFailed = failure != null;
    dueAt = end.at() + (firstFailure ? ReachabilityCheck.PAUSE : pauseAfter(end.took())).toNanos();
    if (!firstFailure || shown == null) {
      shown = end;
    }
    if (firstFailure && !(failure instanceof AgentSyncException)) {
      LOG.warn("The store could not be read for the health indicator and the gauges.", failure);
    }
  }

  private static Duration pauseAfter(Duration took) {
    long pause = Math.max(took.multipliedBy(PAUSE_FACTOR).toNanos(), SHORTEST_PAUSE.toNanos());
    return Duration.ofNanos(Math.min(pause, LONGEST_PAUSE.toNanos()));
  }
}
