package io.agentsync.internal.history;

import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.SyncState;
import java.time.Duration;

/**
 * Decides which waits stand out, for {@code stats} and {@code explain}: those that have failed,
 * were repaired by an operator, or were slow.
 */
public final class NotableWaits {

  /** The help of {@code stats} states both figures. */
  private static final Duration SHORTEST = Duration.ofSeconds(5);

  private static final int TIMES_THE_MEDIAN = 10;

  private NotableWaits() {}

  /** Returns whether a generation has failed. It has not if its waiters gave up or died. */
  public static boolean hasFailed(Generation generation) {
    return generation.state() == SyncState.ERROR
        && !generation.hasDiedOut()
        && !(generation instanceof Barrier barrier && barrier.isGivenUp());
  }

  /** Returns whether an operator has forced, aborted or extended it, or has excused an agent. */
  public static boolean wasRepaired(Generation generation) {
    return !generation.extensions().isEmpty()
        || generation.allExcuses().stream().anyMatch(it -> isOperator(it.actor()))
        || generation.end().flatMap(End::actor).filter(NotableWaits::isOperator).isPresent();
  }

  public static boolean isOperator(String actor) {
    return !actor.equals(End.BY_LIBRARY) && !actor.equals(End.BY_CLEANUP);
  }

  /** Returns whether a wait was slow, given the median of the waits at its sync point. */
  public static boolean isSlow(Duration length, Duration median) {
    return length.compareTo(SHORTEST) >= 0
        && length.dividedBy(TIMES_THE_MEDIAN).compareTo(median) >= 0;
  }
}
