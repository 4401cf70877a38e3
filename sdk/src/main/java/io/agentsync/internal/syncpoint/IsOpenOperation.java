package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.model.Moment;

/** Asks whether a generation is open. The worker ends an overdue one before every operation. */
public record IsOpenOperation() implements Operation<Boolean> {

  @Override
  public Step<Boolean> next(SyncPoint point, Moment now, String freshOp) {
    return new Step.Done<>(point.open().isPresent());
  }
}
