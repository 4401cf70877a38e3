package io.agentsync.model;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Options of a cleanup. Open sync points are never removed.
 *
 * @param olderThan minimum time since the end
 * @param states the states to remove: {@code COMPLETED}, {@code ERROR} or both
 * @param staleAgents minimum time since an agent was last seen for it to be removed, too; agents
 *     that may still live stay; empty to keep all agents
 * @param historyOlderThan minimum time since journals were archived for them to be deleted; empty
 *     for 30 days. In a run, a shorter time counts from its last event, since its agents may need
 *     all of the history
 * @param dryRun whether to change nothing, and only report
 */
public record CleanupOptions(
    Duration olderThan,
    Set<SyncState> states,
    Optional<Duration> staleAgents,
    Optional<Duration> historyOlderThan,
    boolean dryRun) {

  /** The default: completed and forced sync points of any age. */
  public static final CleanupOptions COMPLETED =
      new CleanupOptions(Duration.ZERO, Set.of(SyncState.COMPLETED), false);

  /** Creates options that keep all agents. */
  public CleanupOptions(Duration olderThan, Set<SyncState> states, boolean dryRun) {
    this(olderThan, states, Optional.empty(), dryRun);
  }

  /** Creates options that keep history for 30 days. */
  public CleanupOptions(
      Duration olderThan, Set<SyncState> states, Optional<Duration> staleAgents, boolean dryRun) {
    this(olderThan, states, staleAgents, Optional.empty(), dryRun);
  }

  public CleanupOptions {
    requireAge(olderThan);
    Arguments.require("staleAgents", staleAgents).ifPresent(CleanupOptions::requireAge);
    Arguments.require("historyOlderThan", historyOlderThan).ifPresent(CleanupOptions::requireAge);
    states = Set.copyOf(Arguments.requireAll("states", states));
    if (states.isEmpty()
        || states.contains(SyncState.READY)
        || states.contains(SyncState.SYNCING)) {
      throw new InvalidRequestException(
          "Cleanup removes sync points that have ended: name COMPLETED, ERROR or both.");
    }
  }

  /**
   * Returns {@code age} if it is not negative.
   *
   * @throws InvalidRequestException if it is
   */
  public static Duration requireAge(Duration age) {
    if (Arguments.require("age", age).isNegative()) {
      throw new InvalidRequestException(
          "An age of %s is negative.".formatted(Durations.format(age)));
    }
    return age;
  }
}
