package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.model.Moment;
import io.agentsync.model.report.Cancellation;
import java.util.Optional;

/**
 * Aborts the open generation of a canceled job, and returns whether it had to (JOB-5).
 *
 * @param cause the stored form of the cancellation
 */
public record CancelOperation(Cancellation cancellation, CauseFacts cause, boolean written)
    implements Operation<Boolean> {

  /** Returns the operation before its first step. */
  public static CancelOperation of(Cancellation cancellation, CauseFacts cause) {
    return new CancelOperation(cancellation, cause, false);
  }

  @Override
  public Step<Boolean> next(SyncPoint point, Moment now, String freshOp) {
    Generation open = point.open().orElse(null);
    return open == null
        ? new Step.Done<>(written)
        : new Step.Append<>(
            abort(open, freshOp, now), new CancelOperation(cancellation, cause, true));
  }

  /** Returns the record that ends a generation of the job. */
  public Abort abort(Generation open, String op, Moment now) {
    String reason = "the job was canceled" + cancellation.reason().map(": "::concat).orElse("");
    return new Abort(
            op, open.number(), open.nonce(), cancellation.actor(), Optional.of(reason), now)
        .because(Optional.of(cause));
  }

  /** Returns true, because a timeout would blame the missing agents. */
  @Override
  public boolean sparesOverdue() {
    return true;
  }
}
