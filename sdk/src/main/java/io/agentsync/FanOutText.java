package io.agentsync;

import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.model.SyncStatus;
import java.util.Optional;
import java.util.Set;

/** Explains a changed fan-out in terms of its inputs, because its caller never names a worker. */
final class FanOutText {

  private static final String USE_KEYS =
      "By default, an input is new if any of its fields has changed. To recognize inputs by an ID, use keyedBy from the first run on.";

  private FanOutText() {}

  static String mismatch(GatherSnapshot gather, Set<String> workers) {
    SyncStatus point = gather.status().point();
    String wayOut =
        gather.result().filter(it -> !it.success()).isPresent()
                && !gather.status().failures().isEmpty()
            ? "reopen the job first"
            : "give this fan-out a new ID";
    if (workers.equals(point.required())) {
      return "this fan-out was first run with another atLeast or quorum. Use the same options, or "
          + wayOut;
    }
    long same = workers.stream().filter(point.required()::contains).count();
    return "this fan-out was first run with other inputs (%d unchanged, %d new, %d missing). %s Pass the original inputs, or %s"
        .formatted(same, workers.size() - same, point.required().size() - same, USE_KEYS, wayOut);
  }

  static Optional<String> unusedResults(GatherSnapshot gather) {
    SyncStatus point = gather.status().point();
    long count =
        gather.firstResults().keySet().stream()
            .filter(it -> !point.required().contains(it))
            .count();
    if (count == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "%d stored %s no input of the fan-out \"%s\". %s"
            .formatted(
                count, count == 1 ? "result matches" : "results match", point.syncId(), USE_KEYS));
  }
}
