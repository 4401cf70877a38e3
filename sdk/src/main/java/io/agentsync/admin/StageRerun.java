package io.agentsync.admin;

import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a stage that has run before reuses, and why it repeats the rest. */
public final class StageRerun {

  private enum Part {
    STORED("stored"),
    KEPT("kept as failed"),
    FAILED("failed before"),
    UNFINISHED("not finished before"),
    REDONE("to redo"),
    UNFIT("no longer readable"),
    NEW("new or changed");

    private final String words;

    Part(String words) {
      this.words = words;
    }
  }

  private final String id;
  private final Map<Part, Integer> counts = new EnumMap<>(Part.class);
  private final int results;

  /**
   * Sorts the workers of a run by what the gather knows about them.
   *
   * @param copied the workers that only deliver a stored result again
   * @param unfit the workers that replace a result which does not fit its type
   */
  static Optional<StageRerun> of(
      String id,
      Gather newest,
      Collection<String> workers,
      Set<String> copied,
      Set<String> unfit,
      boolean keepsPartial) {
    Gather last = newest.lastLed().orElse(null);
    if (last == null) {
      return Optional.empty();
    }
    StageRerun rerun = new StageRerun(id, newest.allResults().size());
    Set<String> planned = last.plan().map(GatherPlan::workers).orElseThrow();
    Set<String> failed = last.failedWorkers();
    Set<String> kept = keepsPartial ? newest.acceptedFailures().keySet() : Set.of();
    for (String worker : workers) {
      Part part = planned.contains(worker) ? Part.UNFINISHED : Part.NEW;
      if (newest.hasResultOf(worker) || copied.contains(worker)) {
        part = Part.STORED;
      } else if (kept.contains(worker)) {
        part = Part.KEPT;
      } else if (newest.redone().contains(worker)) {
        part = Part.REDONE;
      } else if (failed.contains(worker)) {
        part = Part.FAILED;
      } else if (unfit.contains(worker)) {
        part = Part.UNFIT;
      }
      rerun.counts.merge(part, 1, Integer::sum);
    }
    boolean hasWork = !Set.of(Part.STORED, Part.KEPT).containsAll(rerun.counts.keySet());
    return hasWork ? Optional.of(rerun) : Optional.empty();
  }

  private StageRerun(String id, int results) {
    this.id = id;
    this.results = results;
  }

  /** Returns a line such as {@code findings: 37 stored, 2 failed before, 1 new or changed}. */
  public String line() {
    return counts.entrySet().stream()
        .map(it -> it.getValue() + " " + it.getKey().words)
        .collect(Collectors.joining(", ", id + ": ", ""));
  }

  /** Says that all inputs are new although there are results, which is rarely meant. */
  public Optional<String> withoutMatch() {
    if (results == 0 || !counts.keySet().equals(Set.of(Part.NEW))) {
      return Optional.empty();
    }
    return Optional.of(
        "%s has %d stored %s, but none matches an input of this run, so all of the work is repeated."
            .formatted(id, results, results == 1 ? "result" : "results"));
  }
}
