package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.Declare;
import io.agentsync.model.Durations;
import io.agentsync.model.Moment;
import io.agentsync.model.SpecConflictException;
import io.agentsync.model.SyncStatus;
import java.util.Optional;

/**
 * Declares a sync point: opens its next generation, unless one with the same spec is open.
 *
 * @param store the location of the sync point, for messages
 * @param timeoutGiven whether the caller gave the timeout; a default one does not conflict
 * @param written the record that was appended; empty before that
 */
public record DeclareOperation(
    String syncId, String store, Spec spec, boolean timeoutGiven, Optional<Declare> written)
    implements Operation<SyncStatus> {

  @Override
  public Step<SyncStatus> next(SyncPoint point, Moment now, String freshOp) {
    Optional<Generation> mine =
        written.flatMap(record -> point.known(record.generation(), record.op()));
    if (mine.isPresent()) {
      return new Step.Done<>(SyncStatuses.status(syncId, mine.get(), now));
    }
    Optional<Generation> open = point.open();
    if (open.isPresent()) {
      if (!sameAs(open.get().spec())) {
        throw new SpecConflictException(syncId, store, words(open.get().spec()), words(spec));
      }
      return new Step.Done<>(SyncStatuses.status(syncId, open.get(), now));
    }
    Declare record = new Declare(freshOp, point.nextNumber(), spec, now);
    return new Step.Append<>(
        record, new DeclareOperation(syncId, store, spec, timeoutGiven, Optional.of(record)));
  }

  @Override
  public boolean countsArrivals() {
    return written.isEmpty();
  }

  @Override
  public DeclareOperation restarted() {
    return new DeclareOperation(syncId, store, spec, timeoutGiven, Optional.empty());
  }

  private boolean sameAs(Spec open) {
    return open.required().equals(spec.required())
        && open.rule().equals(spec.rule())
        && (!timeoutGiven || open.timeout().equals(spec.timeout()));
  }

  private static String words(Spec spec) {
    return spec.words() + " and a timeout of " + Durations.format(spec.timeout());
  }
}
