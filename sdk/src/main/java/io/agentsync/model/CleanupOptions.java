package io.agentsync.model;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Selects what a cleanup removes. An open sync point is never removed, except for an unused
 * declaration in a job whose program has ended.
 *
 * @param olderThan how long ago a sync point must have ended to be removed. An unused declaration
 *     outside jobs is listed as skipped from this age, or from a day if this is zero.
 * @param states the states to remove: {@code COMPLETED}, {@code ERROR} or both
 * @param staleAgents how long ago an agent must have last been seen to be removed, or empty to keep
 *     all agents. An agent whose process may still be running is always kept.
 * @param historyOlderThan how long ago a journal must have been archived to be deleted, or empty
 *     for 30 days. In a run, a shorter time is measured from the run's last event, because its
 *     agents may still need the whole history. That does not apply to the phases of a team.
 * @param dryRun whether to report what would be removed without changing anything
 */
public record CleanupOptions(
    Duration olderThan,
    Set<SyncState> states,
    Optional<Duration> staleAgents,
    Optional<Duration> historyOlderThan,
    boolean dryRun) {

  /** The default options, which remove completed and forced sync points of any age. */
  public static final CleanupOptions COMPLETED =
      new CleanupOptions(Duration.ZERO, Set.of(SyncState.COMPLETED), false);

  /** Creates options that keep all agents, and keep history for 30 days. */
  public CleanupOptions(Duration olderThan, Set<SyncState> states, boolean dryRun) {
    this(olderThan, states, Optional.empty(), dryRun);
  }

  /** Creates options that keep history for 30 days. */
  public CleanupOptions(
      Duration olderThan, Set<SyncState> states, Optional<Duration> staleAgents, boolean dryRun) {
    this(olderThan, states, staleAgents, Optional.empty(), dryRun);
  }

  /**
   * Validates the options.
   *
   * @throws InvalidRequestException if a duration is negative, or {@code states} is empty or
   *     contains {@code READY} or {@code SYNCING}
   */
  public CleanupOptions {
    requireAge(olderThan);
    InternalModel.require("staleAgents", staleAgents).ifPresent(CleanupOptions::requireAge);
    InternalModel.require("historyOlderThan", historyOlderThan)
        .ifPresent(CleanupOptions::requireAge);
    states = Set.copyOf(InternalModel.requireAll("states", states));
    if (states.isEmpty()
        || states.contains(SyncState.READY)
        || states.contains(SyncState.SYNCING)) {
      throw new InvalidRequestException(
          "A cleanup can only remove sync points that have ended. Specify COMPLETED, ERROR or both.");
    }
  }

  /**
   * Returns {@code age} if it is zero or positive.
   *
   * @throws InvalidRequestException if the age is negative
   */
  public static Duration requireAge(Duration age) {
    if (InternalModel.require("age", age).isNegative()) {
      throw new InvalidRequestException(
          "An age of %s is not valid. Use zero or more.".formatted(Durations.format(age)));
    }
    return age;
  }
}
