package io.agentsync;

import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.model.SyncStatus;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Explains a changed fan-out in terms of its inputs, because its caller never names a worker. */
final class FanOutText {

  private static final String USE_KEYS =
      "By default, an input is new if any of its fields has changed. To recognize inputs by an ID, use keyedBy from the first run on.";

  static final String UNREADABLE =
      "To repeat only the workers whose stored results cannot be read, run the job again with the same ID, inside job.resume(...).";

  private FanOutText() {}

  static String mismatch(GatherSnapshot gather, Set<String> workers) {
    SyncStatus point = gather.status().point();

    if (workers.equals(point.required())) {
      return "this fan-out was first run with another atLeast or quorum. Use the same options, or run the job inside job.resume(...)";
    }
    long same = workers.stream().filter(point.required()::contains).count();
    return "this fan-out was first run with other inputs (%d unchanged, %d new, %d missing). %s Pass the original inputs, or run the job inside job.resume(...), which works on the new inputs and keeps the other results"
        .formatted(same, workers.size() - same, point.required().size() - same, USE_KEYS);
  }

  static String unrecognizable(String gatherId, boolean step, @Nullable Object input) {
    return "%s of \"%s\" (a %s) cannot be recognized in another run, so its work would be repeated every time. It contains something that cannot be read, such as a lambda, a connection or a class whose module is not open to io.agentsync. %s"
        .formatted(
            step ? "The input" : "An input",
            gatherId,
            Objects.requireNonNull(input).getClass().getName(),
            step
                ? "Pass only the data that the result depends on."
                : "Identify the inputs with keyedBy.");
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
