package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Sleeps;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Creates the status that users see. The caller adds the run: the journal does not know it. */
public final class SyncStatuses {

  private SyncStatuses() {}

  /** Returns the newest generation; empty if the sync point was never opened, or cleaned up. */
  public static Optional<SyncStatus> status(String syncId, SyncPoint point, Moment now) {
    return point
        .newest()
        .or(() -> point.newestSpec().map(spec -> unopened(point, spec, now)))
        .map(newest -> status(syncId, newest, now));
  }

  public static SyncStatus status(String syncId, Generation generation, Moment now) {
    Optional<Moment> start = start(generation);
    Optional<End> end = generation.end();
    Moment until = end.map(End::at).orElse(now);
    return new SyncStatus(
        syncId,
        Optional.empty(),
        generation.state(),
        generation.number(),
        generation.spec().required(),
        generation.arrived(),
        generation.missing(),
        generation.excused(),
        start.map(Moment::wall),
        end.map(End::at).map(Moment::wall),
        deadline(generation, until),
        end.map(End::outcome),
        generation.spec().timeout(),
        start.map(from -> from.elapsedUntil(until)).orElse(Duration.ZERO),
        end.flatMap(End::reason),
        end.flatMap(End::actor));
  }

  /**
   * Returns the status of a gather as a diagnosis needs it: with the waiting leads as the agents
   * that have arrived, since workers that have delivered wait for no one.
   */
  public static SyncStatus withWaiting(SyncStatus gather, Set<String> leads) {
    return new SyncStatus(
        gather.syncId(),
        gather.run(),
        gather.state(),
        gather.generation(),
        gather.required(),
        leads,
        gather.missing(),
        gather.excused(),
        gather.startedAt(),
        gather.endedAt(),
        gather.deadline(),
        gather.outcome(),
        gather.timeout(),
        gather.waited(),
        gather.reason(),
        gather.actor());
  }

  /** A barrier that everyone has left has no arrivals, but the first of them has opened it. */
  private static Optional<Moment> start(Generation generation) {
    Optional<Moment> since = generation.waitingSince();
    return since.isEmpty() && generation instanceof Barrier barrier && barrier.withdrawn()
        ? Optional.of(barrier.openedAt())
        : since;
  }

  /** Returns a generation that is ready, but that no record has opened yet. */
  private static Generation unopened(SyncPoint point, Spec spec, Moment now) {
    return new Barrier(point, "", spec, true, now);
  }

  /** Returns when a generation times out, which each sleep of the machine so far has put off. */
  public static Optional<Instant> deadline(Generation generation, Moment now) {
    return generation.deadlines().stream()
        .map(it -> Sleeps.wallOnly(Sleeps.skip(it.from(), now)).wallAfter(it.after()))
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns when a generation times out at the latest if the machine never sleeps; empty if no
   * deadline runs.
   */
  public static Optional<Instant> deadline(Generation generation) {
    return generation.deadlines().stream()
        .map(deadline -> deadline.from().wallAfter(deadline.after().plus(generation.overtime())))
        .min(Comparator.naturalOrder());
  }
}
