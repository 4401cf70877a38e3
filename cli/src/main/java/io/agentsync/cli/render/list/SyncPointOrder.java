package io.agentsync.cli.render.list;

import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.render.WaitingFor;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Sort orders of sync points. */
public enum SyncPointOrder {
  /** Problems first, then the oldest first. */
  PROBLEMS,
  ID,
  STATE,
  AGE,
  DEADLINE;

  private static final List<SyncPointMark> URGENCY =
      List.of(
          SyncPointMark.DEADLOCK,
          SyncPointMark.OVERDUE,
          SyncPointMark.ERROR,
          SyncPointMark.SYNCING,
          SyncPointMark.READY,
          SyncPointMark.ABANDONED,
          SyncPointMark.CANCELED,
          SyncPointMark.COMPLETED);

  private static final List<SyncState> STATES = List.of(SyncState.values());

  /** Sorts sync points. Among the problems, those with blocked agents come first. */
  public List<WaitStatus> sort(
      List<WaitStatus> points, List<Explanation> causes, Instant now, boolean forPeople) {
    List<WaitStatus> sorted = sort(points, point -> point, now, forPeople);
    return this == PROBLEMS ? new WaitingFor(sorted, causes).urgentFirst(sorted) : sorted;
  }

  /** Sorts things that are each about one sync point. Those without the key come last. */
  public <T> List<T> sort(
      List<T> things, Function<T, WaitStatus> point, Instant now, boolean forPeople) {
    Comparator<String> names = forPeople ? NameOrder.BY_VALUE : Comparator.naturalOrder();
    return things.stream()
        .map(thing -> key(thing, point.apply(thing), now))
        .sorted(
            Comparator.<Key<T>>comparingInt(Key::rank)
                .thenComparing(Key::time)
                .thenComparing(Key::id, names)
                .thenComparing(Key::run, names))
        .map(Key::thing)
        .toList();
  }

  /** What a thing is sorted by, computed once. */
  private record Key<T>(T thing, int rank, Instant time, String id, String run) {}

  private <T> Key<T> key(T thing, WaitStatus wait, Instant now) {
    SyncStatus point = wait.status();
    int rank =
        switch (this) {
          case PROBLEMS ->
              URGENCY.indexOf(
                  wait.partial() ? SyncPointMark.COMPLETED : SyncPointMark.of(wait, now));
          case STATE -> STATES.indexOf(point.state());
          case ID, AGE, DEADLINE -> 0;
        };
    Instant time =
        switch (this) {
          case PROBLEMS, STATE, AGE -> age(point);
          case DEADLINE -> due(point);
          case ID -> Instant.MIN;
        };
    return new Key<>(thing, rank, time, point.syncId(), point.run().orElse(""));
  }

  /** Returns the end of the generation, or else its first arrival: its age counts from there. */
  static Optional<Instant> since(SyncStatus point) {
    return point.endedAt().or(point::startedAt);
  }

  private static Instant age(SyncStatus point) {
    return since(point).orElse(Instant.MAX);
  }

  private static Instant due(SyncStatus point) {
    return point.deadline().filter(deadline -> point.open()).orElse(Instant.MAX);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
