package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;

/**
 * Lets an agent arrive without waiting for the others: takes the steps of a {@link JoinOperation},
 * up to the one that would wait. Returns the generation, which may have ended by then.
 */
public record ArriveOperation(JoinRequest request, Operation<SyncResult> join)
    implements Operation<SyncStatus> {

  public static ArriveOperation of(JoinRequest request) {
    return new ArriveOperation(request, new JoinOperation.FindGeneration(request));
  }

  @Override
  public Step<SyncStatus> next(SyncPoint point, Moment now, String freshOp) {
    Step<SyncResult> step = join.next(point, now, freshOp);
    if (step instanceof Step.Append<SyncResult> append) {
      return new Step.Append<>(append.record(), goingOnWith(append.then()));
    }
    if (step instanceof Step.Recall<SyncResult> recall) {
      return new Step.Recall<>(goingOnWith(recall.then()));
    }
    if (step instanceof Step.ReadAgain<SyncResult> again) {
      return new Step.ReadAgain<>(again.generation(), goingOnWith(again.then()));
    }
    if (step instanceof Step.Wait<SyncResult> wait) {
      boolean arrived = wait.then() instanceof JoinOperation.AwaitOutcome;
      return arrived
          ? new Step.Done<>(SyncStatuses.status(request.syncId(), point.open().orElseThrow(), now))
          : new Step.Wait<>(goingOnWith(wait.then()));
    }
    return done(((Step.Done<SyncResult>) step).result(), point, now);
  }

  @Override
  public ArriveOperation restarted() {
    return goingOnWith(join.restarted());
  }

  private ArriveOperation goingOnWith(Operation<SyncResult> next) {
    return new ArriveOperation(request, next);
  }

  private Step<SyncStatus> done(SyncResult result, SyncPoint point, Moment now) {
    if (result.outcome() == SyncOutcome.MISMATCH) {
      throw new RefusedArrival(request, result);
    }
    OldOutcomes old = point.oldOutcomes();
    Generation ended =
        point
            .generation(result.generation())
            .or(() -> old.ended(result.generation()).flatMap(old::whole))
            .orElseThrow();
    return new Step.Done<>(SyncStatuses.status(request.syncId(), ended, now));
  }
}
