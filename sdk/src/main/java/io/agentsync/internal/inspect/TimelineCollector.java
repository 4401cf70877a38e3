package io.agentsync.internal.inspect;

import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.journal.JournalName;
import io.agentsync.model.GenerationTimes;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreTimeline;
import io.agentsync.model.SyncStatistics;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts generations on one clock, with the statistics of the same journals. */
public final class TimelineCollector {

  private static final int MOST_GENERATIONS = 500;

  private final StatisticsCollector statistics;

  /** The generations by nonce: a journal that is archived meanwhile is read twice. */
  private final Map<String, GenerationTimes> times = new HashMap<>();

  public TimelineCollector(StatisticsCollector statistics) {
    this.statistics = statistics;
  }

  /** Reads all journals, or those of one sync point. */
  public StoreTimeline take(Optional<String> syncId) {
    SyncStatistics all =
        statistics.take(name -> syncId.filter(id -> !id.equals(name.id())).isEmpty(), this::add);
    List<GenerationTimes> newest =
        times.values().stream()
            .sorted(
                Comparator.comparing(TimelineCollector::interest)
                    .thenComparing(TimelineCollector::began)
                    .reversed())
            .limit(MOST_GENERATIONS)
            .sorted(Comparator.comparing(TimelineCollector::began))
            .toList();
    return new StoreTimeline(newest, all);
  }

  /** Keeps a flood of completed generations from hiding the open and the failed ones. */
  private static int interest(GenerationTimes generation) {
    return generation.outcome().map(outcome -> outcome.success() ? 0 : 1).orElse(2);
  }

  private static Instant began(GenerationTimes generation) {
    return generation.arrivals().values().iterator().next();
  }

  private void add(JournalName name, SyncPoint journal) {
    for (Generation generation : journal.generations()) {
      if (generation.first().isPresent()) {
        times.put(generation.nonce(), times(name, generation));
      }
    }
  }

  static GenerationTimes times(JournalName name, Generation generation) {
    Map<String, Instant> arrivals = new LinkedHashMap<>();
    for (Arrive claim : generation.claims()) {
      arrivals.putIfAbsent(claim.agent(), claim.at().wall());
    }
    return new GenerationTimes(
        name.id(),
        name.space().run(),
        generation.number(),
        arrivals,
        generation.missing(),
        generation.end().map(End::at).map(Moment::wall),
        generation.end().map(End::outcome),
        generation.end().map(End::due).or(() -> SyncStatuses.deadline(generation)));
  }
}
