package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.RootCauses;
import io.agentsync.internal.syncpoint.FanOutStages;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what a missing agent is doing while it shows no progress. That is not an alarm, so it is
 * logged at the level INFO, once for each wait and step, and listeners are not notified. This class
 * is not thread-safe.
 */
final class PauseLog {

  private static final Logger LOG = LoggerFactory.getLogger(PauseLog.class);

  /** Keeps short waits out of the log. */
  private static final Duration LEAST_WAIT = Duration.ofSeconds(10);

  /** Bounds the memory of a process that runs for months. Forgetting only repeats a line. */
  private static final int MOST_REMEMBERED = 10_000;

  private final Set<List<Object>> logged = new LinkedHashSet<>();
  private final SharedNews news = new SharedNews();

  /** Returns the time from which pauses are logged for a wait. */
  static Instant startFor(SyncStatus point, Instant now) {
    return Sleeps.skipSinceStart(point, now).orElse(now).plus(LEAST_WAIT);
  }

  void log(Subject subject, RootCauses causes, Instant now) {
    SyncStatus point = subject.status();
    if (!LOG.isInfoEnabled() || now.isBefore(startFor(point, now))) {
      return;
    }
    for (Explanation pause : causes.pauses(point.syncId())) {
      if (logged.add(List.of(pause.scope(), point.syncId(), point.generation(), pause.key()))
          && news.claimCause(point.syncId(), pause.key(), pause, now)) {
        LOG.info(
            "This process is still waiting at {}: {}",
            pause.scope().inLog(point.syncId()),
            names(subject).show(Text.join(" ", pause.summary())));
      }
      if (logged.size() > MOST_REMEMBERED) {
        logged.remove(logged.iterator().next());
      }
    }
  }

  private static ShownNames names(Subject subject) {
    return ShownNames.of(
        subject.scope(),
        subject
            .newest()
            .flatMap(Generation::asGather)
            .flatMap(it -> FanOutStages.of(subject.name().id(), it)));
  }
}
