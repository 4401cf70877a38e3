package io.agentsync.internal.syncpoint;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a journal says about the order and the display names of a fan-out's inputs (JOB-14). All
 * attempts share one instance. No outcome depends on it.
 */
final class KnownInputs {

  private final Map<String, String> names = new HashMap<>();

  /** By attempt, as in {@link InputChanges#order}. */
  private final Map<Long, List<Integer>> orders = new HashMap<>();

  private final Set<String> applied = new HashSet<>();

  void apply(String op, long attempt, InputChanges changes) {
    if (!changes.isEmpty() && applied.add(op)) {
      changes.names().forEach(this::name);
      if (!changes.order().isEmpty()) {
        orders.put(attempt, changes.order());
      }
    }
  }

  boolean hasApplied(String op) {
    return applied.contains(op);
  }

  void name(String worker, String displayName) {
    if (displayName.isEmpty()) {
      names.remove(worker);
    } else {
      names.put(worker, displayName);
    }
  }

  /** Returns the newest display name of each worker that has one. */
  Map<String, String> names() {
    return Collections.unmodifiableMap(names);
  }

  /**
   * Returns the workers of an attempt in the order of their inputs, or nothing if no order is
   * recorded. An attempt keeps the order of an earlier one with the same workers.
   *
   * @param workers the workers that the attempt has, or is about to get, sorted
   */
  List<String> order(Gather attempt, Set<String> workers) {
    long oldest = attempt.attempts().get(0).number();
    for (long number = attempt.number(); number >= oldest; number--) {
      List<Integer> order = orders.get(number);
      if (order != null
          && order.size() == workers.size()
          && (number == attempt.number() || hadWorkers(attempt, number, workers))) {
        return order.stream().map(List.copyOf(workers)::get).toList();
      }
    }
    return List.of();
  }

  private static boolean hadWorkers(Gather gather, long attempt, Set<String> workers) {
    return gather
        .attempt(attempt)
        .flatMap(Gather::plan)
        .filter(it -> it.workers().equals(workers))
        .isPresent();
  }
}
