package io.agentsync.cli.monitor;

import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts the changes that one poll has found into the order in which they have happened. */
final class ChangeOrder {

  /** Phases can follow each other within the resolution of the clock. */
  static final Comparator<WaitStatus> BY_PHASE =
      Comparator.comparingLong((WaitStatus it) -> it.round().orElse(0L))
          .thenComparingInt(
              it -> it.team().map(team -> team.phases().indexOf(it.status().syncId())).orElse(0));

  private record Timed(Instant at, StoreChange change) {}

  private final PollResult.Snapshot after;
  private final Map<ScopedName, Instant> lastSeen = new HashMap<>();

  ChangeOrder(PollResult.Snapshot after) {
    this.after = after;
    after.agents().forEach(it -> lastSeen.put(it.name(), it.info().lastSeen()));
  }

  /** Sorts changes. Those of one sync point keep their order, as do those at the same time. */
  List<StoreChange> sort(List<StoreChange> changes) {
    Map<ScopedName, Instant> latest = new HashMap<>();
    List<Timed> timed = new ArrayList<>();
    for (StoreChange change : changes) {
      Instant own = timeOf(change);
      Instant at = change.id().map(id -> latest.merge(id, own, ChangeOrder::later)).orElse(own);
      timed.add(new Timed(at, change));
    }
    return timed.stream().sorted(Comparator.comparing(Timed::at)).map(Timed::change).toList();
  }

  /** What has no time of its own has happened by the end of its wait, or else by now. */
  private Instant timeOf(StoreChange change) {
    Optional<SyncStatus> point = change.point();
    Instant end = point.flatMap(SyncStatus::endedAt).orElse(after.at());
    return switch (change.kind()) {
      case READABLE, UNREADABLE, FOUND -> Instant.MIN;
      // A death comes after the agent's last sign of life, and before what it has caused.
      case DIED -> lastSign(change).plusNanos(1);
      case OPENED -> point.flatMap(SyncStatus::startedAt).orElse(end);
      case ARRIVED, DELIVERED -> firstArrival(change).filter(end::isAfter).orElse(end);
      case LED, FAILED, UNEXPECTED, WITHDREW, EXCUSED, OVERDUE, ENDED -> end;
      case LATE, REMOVED -> after.at();
    };
  }

  private Instant lastSign(StoreChange death) {
    ScopedName agent = new ScopedName(death.agents().iterator().next(), death.scope());
    return later(
        lastSeen.getOrDefault(agent, Instant.MIN), firstArrival(death).orElse(Instant.MIN));
  }

  /** Returns the earliest among the latest arrivals of a change's agents. */
  private Optional<Instant> firstArrival(StoreChange change) {
    Map<ScopedName, Instant> arrivals = after.progress().places().arrivals();
    return change.agents().stream()
        .map(it -> ScopedName.ofAgent(it, change.scope()))
        .filter(arrivals::containsKey)
        .map(arrivals::get)
        .min(Comparator.naturalOrder());
  }

  private static Instant later(Instant one, Instant other) {
    return Collections.max(List.of(one, other));
  }
}
