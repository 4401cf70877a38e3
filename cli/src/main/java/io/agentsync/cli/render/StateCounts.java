package io.agentsync.cli.render;

import io.agentsync.model.SyncState;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.List;

/** The number of sync points in each state. */
public record StateCounts(List<WaitStatus> points) {

  private static final List<SyncState> WORST_FIRST =
      List.of(SyncState.ERROR, SyncState.SYNCING, SyncState.READY, SyncState.COMPLETED);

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
}
