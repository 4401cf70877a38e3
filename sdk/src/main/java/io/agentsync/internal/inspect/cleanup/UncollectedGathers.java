package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.syncpoint.Deadline;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.FanOutStages;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durations;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides what a cleanup does with the gathers that no lead has collected (G-9).
 *
 * @param maxAge the age of the last record from which they are removed; empty to keep them all
 */
record UncollectedGathers(JournalStore store, Optional<Duration> maxAge, Moment now) {

  /**
   * Returns whether a generation is a gather that is left uncollected, as opposed to collected or
   * in progress.
   */
  boolean contains(Generation newest) {
    return newest instanceof Gather gather
        && (gather.open() ? unattended(gather) : !gather.queries().collected());
  }

  /** Returns whether an open gather has neither a running deadline nor a lead that is waiting. */
  private boolean unattended(Gather open) {
    return open.deadlines().stream().allMatch(this::passedInAnotherBoot)
        && open.claims().stream()
            .flatMap(claim -> claim.session().stream())
            .noneMatch(new SignsOfLifeReader(store).ofArrivals()::isAlive);
  }

  /** Such a deadline starts over in each process that reads it (SP-11), so no cleanup ends it. */
  private boolean passedInAnotherBoot(Deadline deadline) {
    return store.onOneMachine()
        && !deadline.from().comparableWith(now)
        && deadline.from().wallAfter(deadline.after()).isBefore(now.wall());
  }

  /** Returns whether the cleanup was asked to remove a gather of this age. */
  boolean old(Gather gather) {
    return maxAge.filter(limit -> age(gather).compareTo(limit) >= 0).isPresent();
  }

  /** Says that a gather is uncollected, and for how long it has not changed. */
  String describe(Gather gather, String run) {
    return words(gather, "this gather" + run);
  }

  String describeInJob(Gather gather, String id) {
    return FanOutStages.isFanOut(id, gather)
        ? withAge("its program has not received the results of " + id, gather)
        : words(gather, "the gather " + id);
  }

  private String words(Gather gather, String subject) {
    return withAge("no lead has collected " + subject, gather);
  }

  private String withAge(String reason, Gather gather) {
    return "%s; its last record is %s old"
        .formatted(reason, Durations.format(Duration.ofSeconds(age(gather).toSeconds())));
  }

  private Duration age(Gather gather) {
    Duration changed = gather.changedAt().elapsedUntil(now);
    // A timeout or an abort ends a gather without changing any worker.
    Duration ended = gather.end().map(End::at).map(at -> at.elapsedUntil(now)).orElse(changed);
    return ended.compareTo(changed) < 0 ? ended : changed;
  }
}
