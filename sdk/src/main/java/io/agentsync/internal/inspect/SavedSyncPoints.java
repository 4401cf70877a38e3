package io.agentsync.internal.inspect;

import io.agentsync.internal.codec.CompactCodec;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.inspect.KnownSyncPoints.Known;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Space;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.Scope;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Saves completed sync points, so that the next process need not read their journals. */
record SavedSyncPoints(SurveyFiles files) {

  /**
   * What is kept of one sync point.
   *
   * @param seen when each agent arrived, in the order of their names
   * @param callers what has made each arrival, in the same order
   * @param sessions the session from which each agent arrived
   */
  private record Point(
      long version,
      SyncStatus status,
      List<Moment> seen,
      List<Caller> callers,
      Map<String, Optional<String>> sessions) {}

  private record Points(List<Point> all) {}

  /** Returns what was saved; nothing if it is damaged or of another store. */
  List<Known> read(Space space) {
    ByteBuffer file = files.read(space.toString()).orElse(null);
    if (file == null) {
      return List.of();
    }
    byte[] bytes = new byte[file.remaining()];
    file.get(bytes);
    return CompactCodec.decode(bytes, 0, Points.class).all().stream()
        .map(it -> restored(space, it))
        .toList();
  }

  private static Known restored(Space space, Point point) {
    String id = point.status().syncId();
    Scope scope = SyncSpaces.scopeOf(space);
    Iterator<Moment> times = point.seen().iterator();
    Iterator<Caller> callers = point.callers().iterator();
    Map<String, LastSeen> seen = new HashMap<>();
    for (String agent : point.status().arrived()) {
      seen.put(
          agent,
          new LastSeen(
              id,
              scope,
              times.next(),
              callers.next(),
              Optional.empty(),
              Optional.empty(),
              point.sessions(),
              /* everPassed= */ true));
    }
    return new Known(
        point.version(),
        new Subject(
            space.journal(id),
            point.status(),
            Optional.empty(),
            TrackRecord.NONE,
            Map.copyOf(seen),
            List.of(),
            List.of()));
  }

  /** Saves the sync points that fit. */
  void replace(Space space, List<Known> points) {
    byte[] bytes =
        CompactCodec.encode(
            new Points(
                points.stream()
                    .filter(it -> fits(it.subject()))
                    .map(SavedSyncPoints::kept)
                    .toList()));
    files.replace(space.toString(), bytes.length, out -> out.put(bytes));
  }

  private static Point kept(Known point) {
    Subject subject = point.subject();
    List<LastSeen> seen =
        subject.status().arrived().stream()
            .map(it -> Objects.requireNonNull(subject.seen().get(it)))
            .toList();
    return new Point(
        point.version(),
        subject.status(),
        seen.stream().map(LastSeen::moment).toList(),
        seen.stream().map(LastSeen::caller).toList(),
        seen.stream().findFirst().map(LastSeen::sessions).orElse(Map.of()));
  }

  /** Returns whether a sync point has completed, and with nothing that the file does not keep. */
  static boolean fits(Subject subject) {
    SyncStatus status = subject.status();
    return status.state() == SyncState.COMPLETED
        && subject.newest().flatMap(Generation::asGather).isEmpty()
        && status.arrived().equals(status.required())
        && status.arrived().equals(subject.seen().keySet())
        && subject.newest().flatMap(Generation::asPhase).isEmpty()
        && status.excused().isEmpty()
        && subject.past().leftOut().isEmpty()
        && status.deadline().isEmpty()
        && status.reason().isEmpty()
        && status.actor().isEmpty()
        && subject.problems().isEmpty()
        && subject.torn().isEmpty();
  }
}
