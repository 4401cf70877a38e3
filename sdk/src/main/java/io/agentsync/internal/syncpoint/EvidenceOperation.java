package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.model.Moment;
import java.util.Optional;

/**
 * Adds evidence about a worker to a gather, if that is still open (G-11). Returns whether it was.
 */
public record EvidenceOperation(String worker, CauseFacts cause) implements Operation<Boolean> {

  @Override
  public Step<Boolean> next(SyncPoint point, Moment now, String freshOp) {
    if (point.gather().filter(Gather::open).isEmpty()) {
      return new Step.Done<>(false);
    }
    // Evidence decides nothing, so it is not written again if it gets lost.
    return new Step.Append<>(
        new GatherRecord.Evidence(freshOp, worker, Optional.of(cause), now),
        (state, later, op) -> new Step.Done<>(true));
  }
}
