package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.Moment;

/**
 * Withdraws the arrival of a call that has ended with an exception, if that arrival still counts
 * (SP-6). Unlike a lead that gives up, it never collects an outcome, because no one would get it.
 *
 * @param claim the {@code op} of the call's {@code arrive} or {@code gather} record
 */
public record LeaveOperation(String claim) implements Operation<Boolean> {

  @Override
  public Step<Boolean> next(SyncPoint point, Moment now, String freshOp) {
    Generation open = point.open().orElse(null);
    if (open != null) {
      for (Arrive held : open.claims()) {
        if (held.op().equals(claim)) {
          return new Step.Append<>(
              new Withdraw(freshOp, open.number(), open.nonce(), claim, held.agent(), now), this);
        }
      }
    }
    return new Step.Done<>(true);
  }
}
