package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.util.List;

/**
 * What the sync point of a phase says about a team's position (SP-23).
 *
 * @param completed how many rounds have completed
 * @param arrived whether the agent has already finished its work for the next round
 * @param newestEnded the number of the last generation that has ended; 0 if none has
 */
public record PhaseCount(long completed, boolean arrived, long newestEnded) {

  /** Reads the count for an agent, without any history. */
  public record Read(String agent) implements Operation<PhaseCount> {

    @Override
    public Step<PhaseCount> next(SyncPoint point, Moment now, String freshOp) {
      if (point.removed().isPresent()) {
        // The next journal may have more rounds.
        return new Step.Wait<>(this);
      }
      return new Step.Done<>(
          new PhaseCount(point.completed(), hasArrived(point), point.newestEnded()));
    }

    /** An arrival still shows finished work after its generation has timed out or lost an agent. */
    private boolean hasArrived(SyncPoint point) {
      if (point.open().filter(open -> open.arrived().contains(agent)).isPresent()) {
        return true;
      }
      List<EndedGeneration> ended = point.endedAfter(0);
      for (int i = ended.size() - 1; i >= 0; i--) {
        EndedGeneration each = ended.get(i);
        if (each.completed() || each.outcome() == SyncOutcome.ABORTED) {
          return false;
        }
        if (each.arrived().contains(agent)) {
          return true;
        }
      }
      return false;
    }
  }
}
