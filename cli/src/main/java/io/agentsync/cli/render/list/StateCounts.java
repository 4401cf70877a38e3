package io.agentsync.cli.render.list;

import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.render.WaitingFor;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Phrases;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The number of sync points in each state. */
public record StateCounts(List<WaitStatus> points) {

  private static final List<SyncState> WORST_FIRST =
      List.of(SyncState.ERROR, SyncState.SYNCING, SyncState.READY, SyncState.COMPLETED);

  private static final List<SyncPointMark> CURRENT_FIRST =
      List.of(
          SyncPointMark.DEADLOCK,
          SyncPointMark.BLOCKED,
          SyncPointMark.OVERDUE,
          SyncPointMark.SYNCING,
          SyncPointMark.READY,
          SyncPointMark.ERROR,
          SyncPointMark.UNCOLLECTED,
          SyncPointMark.COMPLETED,
          SyncPointMark.PARTIAL,
          SyncPointMark.CANCELED,
          SyncPointMark.ABANDONED);

  /** Returns the number in one state. */
  public long of(SyncState state) {
    return points.stream().filter(point -> point.countsAs(state)).count();
  }

  /** Returns text such as {@code 3 sync points: 1 ERROR, 2 SYNCING}. */
  public String sentence() {
    List<String> counts = new ArrayList<>();
    for (SyncState state : WORST_FIRST) {
      long number = of(state);
      if (number > 0) {
        counts.add(number + " " + state);
      }
    }
    for (Standing standing : List.of(Standing.CANCELED, Standing.ABANDONED)) {
      long number = points.stream().filter(point -> point.standing() == standing).count();
      if (number > 0) {
        counts.add(number + " " + standing);
      }
    }
    return counts.isEmpty()
        ? "no sync points"
        : Phrases.count(points.size(), "sync point") + ": " + String.join(", ", counts);
  }

  /** Counts by the words of the rows, as in {@code 3 sync points: 2 BLOCKED, 1 TIMED_OUT}. */
  public String sentence(WaitingFor waits, Instant now) {
    return points.isEmpty()
        ? "no sync points"
        : Phrases.count(points.size(), "sync point") + ": " + words(waits, now, " ");
  }

  /** Returns each number, followed by {@code between} and its word. */
  String words(WaitingFor waits, Instant now, String between) {
    Map<SyncPointMark, Map<String, Integer>> numbers = new HashMap<>();
    for (WaitStatus point : points) {
      SyncPointMark mark = SyncPointMark.ofRow(point, waits, now);
      numbers
          .computeIfAbsent(mark, any -> new TreeMap<>())
          .merge(mark.word(point.status()), 1, Integer::sum);
    }
    List<String> counts = new ArrayList<>();
    for (SyncPointMark mark : CURRENT_FIRST) {
      for (Map.Entry<String, Integer> each : numbers.getOrDefault(mark, Map.of()).entrySet()) {
        counts.add(each.getValue() + between + each.getKey());
      }
    }
    return String.join(", ", counts);
  }
}
