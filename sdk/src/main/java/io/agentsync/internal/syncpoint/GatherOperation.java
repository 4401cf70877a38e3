package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import java.util.Optional;

/**
 * An operation on a gather, which is in the current journal or, after a cleanup, in the history.
 *
 * @param <T> the result
 */
interface GatherOperation<T> extends Operation<T> {

  /**
   * Returns the next step once the gather has been found.
   *
   * @param gather empty if it has not been opened yet, or its history has been deleted
   * @param spent whether the ID has been cleaned up, so that no further record would count (G-7)
   */
  Step<T> next(Optional<Gather> gather, boolean spent, Moment now, String freshOp);

  @Override
  default Step<T> next(SyncPoint point, Moment now, String freshOp) {
    if (point.gather().isPresent() || point.nextNumber() == Gather.NUMBER) {
      return next(point.gather(), point.removed().isPresent(), now, freshOp);
    }
    long newest = point.nextNumber() - 1;
    if (point.oldOutcomes().lacks(head -> head.after() >= newest)) {
      return new Step.Recall<>(this);
    }
    Optional<EndedGeneration> archived = point.oldOutcomes().ended(newest);
    Optional<Generation> whole = archived.flatMap(point.oldOutcomes()::whole);
    return archived.isPresent() && whole.isEmpty()
        ? new Step.ReadAgain<>(archived.get(), this)
        : next(whole.flatMap(Generation::asGather), true, now, freshOp);
  }
}
