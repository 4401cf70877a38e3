package io.agentsync.internal.syncpoint;

import io.agentsync.model.Problem;
import java.util.List;

/**
 * The lines of one journal of a sync point, in order.
 *
 * @param place the path of the journal, as reports show it
 * @param lines its lines
 * @param counts whether the journal counts; false if its writer had not seen that the journal
 *     before it was closed
 */
public record JournalTranscript(String place, List<Line> lines, boolean counts) {

  public JournalTranscript {
    lines = List.copyOf(lines);
  }

  /** Returns the state that the records lead to. */
  public SyncPoint state() {
    SyncPoint point = new SyncPoint();
    for (Line line : lines) {
      if (line instanceof Written written) {
        point.accept(written.record());
      }
    }
    return point;
  }

  /** One line. */
  public sealed interface Line {}

  /** A record. */
  public record Written(SyncRecord record) implements Line {}

  /** A line that is not a record, and the reason. */
  public record Damaged(Problem problem) implements Line {}

  /** What is left of a failed write. */
  public record Torn(Problem remains) implements Line {}
}
