package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Finds the generations that continued without an agent between two of its arrivals, because they
 * were forced or the agent was excused. Returns their numbers in order, and appends nothing.
 *
 * <p>Each call of a script has a session of its own, so SP-3 never gives a script those outcomes.
 * Stopping at the previous arrival lets each one be reported once, without a record of the report.
 *
 * @param arrival the generation of the later arrival
 * @param registered when the agent was registered; what had ended by then does not count
 */
public record MissedOperation(String agent, long arrival, Moment registered)
    implements Operation<List<Long>> {

  /**
   * Returns the generation of an agent's arrival, unless the state shows that the agent has missed
   * nothing before it.
   *
   * @param generation the generation in which the agent has arrived, or 0 to check the open one
   */
  public static Optional<Long> arrivalAfterGap(SyncPoint point, String agent, long generation) {
    Optional<Long> arrival =
        generation > 0
            ? Optional.of(generation)
            : point.open().filter(it -> it.arrived().contains(agent)).map(Generation::number);
    OldOutcomes old = point.oldOutcomes();
    return arrival.filter(
        number ->
            number > 1
                && old.ended(number - 1).filter(it -> it.arrived().contains(agent)).isEmpty());
  }

  @Override
  public Step<List<Long>> next(SyncPoint point, Moment now, String freshOp) {
    OldOutcomes old = point.oldOutcomes();
    List<EndedGeneration> earlier =
        old.endedAfter(0).stream().filter(it -> it.number() < arrival).toList();
    long previous =
        earlier.stream()
            .filter(it -> it.arrived().contains(agent))
            .mapToLong(EndedGeneration::number)
            .max()
            .orElse(0);
    if (old.lacks(
        head -> head.after() > previous && head.at().map(this::isSinceRegistration).orElse(true))) {
      return new Step.Recall<>(this);
    }
    return new Step.Done<>(
        earlier.stream()
            .filter(it -> it.number() > previous && isSinceRegistration(it.endedAt()))
            .filter(this::neededAgent)
            .map(EndedGeneration::number)
            .toList());
  }

  /** A quorum that is reached is meant to leave agents out. */
  private boolean neededAgent(EndedGeneration past) {
    return past.spec().required().contains(agent)
        && (past.outcome() == SyncOutcome.FORCED
            || (past.completed() && past.spec().quorum().isEmpty()));
  }

  private boolean isSinceRegistration(Moment moment) {
    return !registered
        .until(moment)
        .orElseGet(() -> Duration.between(registered.wall(), moment.wall()))
        .isNegative();
  }
}
