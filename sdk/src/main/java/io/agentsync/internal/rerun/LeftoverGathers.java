package io.agentsync.internal.rerun;

import io.agentsync.internal.syncpoint.Gather;
import java.util.Map;
import java.util.TreeMap;

/**
 * The gathers that earlier runs of a job have left without a success, as a new run finds them. They
 * stop counting if that run returns without using them (JOB-12). This class is not thread-safe.
 */
public final class LeftoverGathers {

  private final Map<String, Integer> calls = new TreeMap<>();

  void note(String id, Gather newest) {
    if (isLeftOver(newest)) {
      calls.put(id, newest.calls());
    }
  }

  /** A gather that is waiting for its first lead, or for one that polls, is still needed. */
  private static boolean isLeftOver(Gather gather) {
    if (!gather.open()) {
      return !gather.queries().collected() || !gather.hasAllResults();
    }
    return gather.plan().isPresent()
        ? gather.queries().abandoned()
            || !gather.waiting().isEmpty()
            || !gather.failedWorkers().isEmpty()
        : gather.number() > Gather.NUMBER || !gather.failedWorkers().isEmpty();
  }

  /** Returns the number of {@linkplain Gather#calls calls} that each of them had, by ID. */
  public Map<String, Integer> calls() {
    return calls;
  }
}
