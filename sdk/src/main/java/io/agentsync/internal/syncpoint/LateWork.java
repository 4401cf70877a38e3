package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.Workers.Fate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The starts and deliveries that reached an attempt of a gather after its end. They do not change
 * its outcome, but the next attempt takes over their successes (G-7, JOB-4).
 */
final class LateWork {

  /** The first success of each worker. */
  final Map<String, Fate> successes = new LinkedHashMap<>();

  final Map<String, FirstResult> results = new HashMap<>();
  final Set<String> delivered = new HashSet<>();
  final Set<String> started = new HashSet<>();

  void start(String worker) {
    started.add(worker);
  }

  /** Notes a delivery, and keeps its result if that is the worker's first. */
  void deliver(Deliver record, Fate fate, boolean hasSucceededBefore) {
    delivered.add(record.agent());
    if (fate.failure().isEmpty() && !hasSucceededBefore) {
      successes.putIfAbsent(record.agent(), fate);
      results.putIfAbsent(record.agent(), FirstResult.of(record));
    }
  }

  void forgetResults() {
    successes.replaceAll((worker, fate) -> fate.withoutResult());
  }
}
