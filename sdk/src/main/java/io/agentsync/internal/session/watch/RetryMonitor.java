package io.agentsync.internal.session.watch;

import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.GiveUp;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Times the grace period in which the failed workers of a gather may start again (JOB-2). This
 * class is not thread-safe.
 */
final class RetryMonitor {
  /** When this process first saw each failure, in case its time cannot be compared (SP-11). */
  private final Map<String, Moment> firstSeen = new HashMap<>();

  /** Returns a record for each failure whose grace period is over. */
  List<GiveUp> due(Gather open, OperationIds ids, Moment now) {
    List<GiveUp> due = new ArrayList<>();
    for (Deliver failure : open.awaitedRetries()) {
      Duration grace = open.plan().orElseThrow().endRules().retryGrace().orElseThrow();
      Moment seen = firstSeen.computeIfAbsent(failure.op(), op -> now);
      if (failure.at().ageAt(now).orElse(seen.elapsedUntil(now)).compareTo(grace) >= 0) {
        due.add(new GiveUp(ids.next(), failure.agent(), failure.op(), now));
      }
    }
    return due;
  }
}
