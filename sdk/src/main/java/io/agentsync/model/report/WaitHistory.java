package io.agentsync.model.report;

import io.agentsync.model.FailedGeneration;
import io.agentsync.model.GenerationTimes;
import io.agentsync.model.StoreTimeline;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Scope;
import java.util.List;

/**
 * The generations of a store, a run or a job, including archived ones.
 *
 * @param statistics the numbers, which leave out canceled and abandoned generations
 * @param failures the failures in the statistics, with their scopes
 * @param timeline the generations of a {@link StoreTimeline}; empty unless they were asked for
 */
public record WaitHistory(
    SyncStatistics statistics,
    long canceled,
    long abandoned,
    List<Failed> failures,
    List<Timed> timeline) {

  /** A failed generation. */
  public record Failed(FailedGeneration generation, Scope scope) {}

  /** A generation on the timeline. */
  public record Timed(GenerationTimes times, Scope scope, Standing standing) {}

  public StoreTimeline toStoreTimeline() {
    return new StoreTimeline(timeline.stream().map(Timed::times).toList(), statistics);
  }
}
