package io.agentsync.internal.job;

import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.model.SyncStatus;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains a changed fan-out in terms of its inputs, because its caller never names a worker. */
final class FanOutText {

  private static final String USE_KEYS =
      "By default, an input is new if any of its fields has changed. To recognize inputs by an ID, use keyedBy from the first run on.";

  private static final String UNRECOGNIZABLE =
      "cannot be recognized in another run, so its work would be repeated every time.";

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

  static String usualReasons(boolean keyed) {
    return keyed
        ? "If the inputs are meant to be the same, make sure that keyedBy returns the same keys in every run."
        : "If the inputs are meant to be the same, look for a timestamp, a random ID or a map in another order, and identify the inputs with keyedBy.";
  }

  static String unrecognizable(String gatherId, int index, boolean keyed, String why) {
    return "The %s at index %d of \"%s\" %s %s %s"
        .formatted(
            keyed ? "key of the input" : "input",
            index,
            gatherId,
            UNRECOGNIZABLE,
            why,
            keyed
                ? "Let keyedBy return plain data, such as an ID."
                : "Identify the inputs with keyedBy.");
  }

  static String unrecognizableStep(String stepId, String why) {
    return "The input of \"%s\" %s %s Pass only the data that the result depends on."
        .formatted(stepId, UNRECOGNIZABLE, why);
  }

  static Optional<String> unusedResults(GatherSnapshot gather) {
    SyncStatus point = gather.status().point();
    Set<String> stored = gather.firstResults().keySet();
    Set<String> required = ids(point.required().stream());
    Set<String> all = ids(Stream.concat(stored.stream(), point.required().stream()));
    // A result that has a successor has been replaced.
    Set<String> unused =
        ids(stored.stream().filter(it -> !all.contains(WorkerNames.successorId(it))));
    long count = unused.stream().filter(it -> !required.contains(it)).count();
    if (count == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "%d stored %s no input of the fan-out \"%s\". %s"
            .formatted(
                count, count == 1 ? "result matches" : "results match", point.syncId(), USE_KEYS));
  }

  private static Set<String> ids(Stream<String> names) {
    return names.map(WorkerNames::idIn).collect(Collectors.toSet());
  }
}
