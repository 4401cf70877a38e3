package io.agentsync.model;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A snapshot of a gather, without its results. All names are sorted.
 *
 * @param point the gather's ID, run, state, deadline and outcome. Its required agents are the
 *     workers, and the ones that have delivered a result or a failure count as arrived.
 * @param expected the number of workers, or empty as long as there has been no lead
 * @param atLeast the minimum number of results, or empty if all are needed
 * @param leads the leads that are waiting, or that were waiting at the end
 * @param succeeded the workers whose results count
 * @param failures why the other workers have no result. While the gather is open, this omits the
 *     workers that are still awaited, which are {@code point().missing()}.
 * @param unexpected the workers that have delivered although the lead did not ask for them
 * @param late the workers that have delivered after the end
 * @param collected whether the leads have received the outcome
 * @param changedAt when a worker, a lead or an operator last changed the gather
 */
public record GatherStatus(
    SyncStatus point,
    Optional<Integer> expected,
    Optional<Integer> atLeast,
    Set<String> leads,
    Set<String> succeeded,
    Map<String, WorkerFailure> failures,
    Set<String> unexpected,
    Set<String> late,
    boolean collected,
    Instant changedAt) {

  public GatherStatus {
    leads = Names.sorted(leads);
    succeeded = Names.sorted(succeeded);
    failures = Collections.unmodifiableMap(new TreeMap<>(failures));
    unexpected = Names.sorted(unexpected);
    late = Names.sorted(late);
  }

  /** Returns how many of the expected workers are not known by name yet. */
  public int unnamed() {
    return Math.max(0, expected.orElse(0) - point.required().size());
  }
}
