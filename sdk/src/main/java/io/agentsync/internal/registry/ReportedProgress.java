package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentRecord.StatusChange;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress that an agent's own journal shows: its actions and its changes of status.
 *
 * @param at when the agent last reported an action or changed its status
 * @param actionSince when it last reported an action
 * @param expected how long it said that this action should take
 * @param steps how many times it has reported progress
 * @param longestStep the longest time between two of those reports
 */
public record ReportedProgress(
    Instant at,
    Instant actionSince,
    Optional<Duration> expected,
    long steps,
    Duration longestStep) {

  /** Keeps a wrong clock from producing a duration that overflows in later arithmetic. */
  private static final Duration LONGEST_STEP = Duration.ofDays(3650);

  /** Returns the progress of an agent that has reported nothing since the given time. */
  static ReportedProgress since(Instant time) {
    return new ReportedProgress(time, time, Optional.empty(), 0, Duration.ZERO);
  }

  /** Returns the progress after another report. A new status ends the expectation of a step. */
  ReportedProgress after(StatusChange change) {
    Instant now = change.at().wall();
    Duration step =
        Duration.ofMillis(
            Math.min(now.toEpochMilli() - at.toEpochMilli(), LONGEST_STEP.toMillis()));
    return new ReportedProgress(
        now,
        change.action().isPresent() ? now : actionSince,
        change.expected(),
        steps + 1,
        step.compareTo(longestStep) > 0 ? step : longestStep);
  }
}
