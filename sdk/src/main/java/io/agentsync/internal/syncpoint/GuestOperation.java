package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.GuestNote;
import io.agentsync.internal.syncpoint.SyncRecord.GuestNote.Intent;
import io.agentsync.model.Moment;

/**
 * Appends a {@link GuestNote} to the journal of a phase, unless the journal already shows what the
 * note would say (SP-27). The result is the phase's guest list afterward.
 *
 * @param round the round that the caller has seen this phase to be in
 */
public record GuestOperation(String agent, Intent intent, long round)
    implements Operation<GuestList> {

  @Override
  public Step<GuestList> next(SyncPoint point, Moment now, String freshOp) {
    if (point.removed().isPresent()) {
      // The note would be ignored here.
      return new Step.Wait<>(this);
    }
    return isDueAt(point)
        ? new Step.Append<>(
            new GuestNote(freshOp, point.nextNumber() - 1, agent, intent, round, now), this)
        : new Step.Done<>(point.phaseState().guestList());
  }

  /** Returns whether the note would have an effect. */
  public boolean isDueAt(SyncPoint point) {
    boolean hasApplied = point.phaseState().guestList().applicants().containsKey(agent);
    PhaseAttempt newest = point.newestAttempt().orElse(null);
    return switch (intent) {
      case APPLIES -> newest != null && !hasApplied && newest.takesApplication(agent, round);
      // Even without a generation, because its first arrival may be on its way to acknowledge.
      case RETRACTS -> hasApplied;
      case LEAVES -> newest != null && newest.isStayingAfterArrival(agent, round);
    };
  }
}
