package io.agentsync.cli.render;

import io.agentsync.model.SyncState;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The waits that share a series in the metrics. Jobs and runs are merged by ID, as if they had
 * reused one sync point. Only the longest current waits keep their run, so that an alert can name
 * it.
 */
record WaitSeries(ScopedName name, List<WaitStatus> waits) {

  private static final int MOST_NAMED = 5;
  private static final Scope MERGED = Scope.ofRun(Optional.of(SeriesNames.OTHER));

  static List<WaitSeries> of(List<WaitStatus> points, Scope covered) {
    Set<ScopedName> longest =
        points.stream()
            .filter(it -> it.scope().run().isPresent() && it.countsAs(SyncState.SYNCING))
            .sorted(Comparator.comparing(WaitSeries::time))
            .limit(MOST_NAMED)
            .map(WaitStatus::name)
            .collect(Collectors.toSet());
    SeriesNames ids = new SeriesNames(points.stream().map(WaitStatus::name).toList(), covered);
    Map<ScopedName, List<WaitStatus>> series = new LinkedHashMap<>();
    for (WaitStatus point : points) {
      boolean own = point.scope().equals(covered) || longest.contains(point.name());
      ScopedName name = own ? point.name() : new ScopedName(ids.of(point.name()), MERGED);
      series.computeIfAbsent(name, any -> new ArrayList<>()).add(point);
    }
    return series.entrySet().stream()
        .map(it -> new WaitSeries(it.getKey(), it.getValue()))
        .toList();
  }

  /** Returns the wait that ended last, so that a new or canceled job does not hide a failure. */
  WaitStatus latest() {
    return Collections.max(
        waits,
        Comparator.comparing((WaitStatus it) -> !it.calledOff())
            .thenComparing(it -> !it.status().open())
            .thenComparing(WaitSeries::time));
  }

  Optional<Duration> longestWait() {
    return waits.stream()
        .filter(it -> !it.calledOff() && it.status().open() && it.status().startedAt().isPresent())
        .map(it -> it.status().waited())
        .max(Comparator.naturalOrder());
  }

  boolean overdue(Instant now) {
    return waits.stream().anyMatch(it -> SyncPointMark.overdue(it, now));
  }

  WaitSeries gathers() {
    return new WaitSeries(name, WaitStatus.gathers(waits));
  }

  private static Instant time(WaitStatus wait) {
    return wait.status().endedAt().or(wait.status()::startedAt).orElse(Instant.MIN);
  }
}
