package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Discard;
import io.agentsync.internal.syncpoint.SyncRecord.Dismiss;
import io.agentsync.model.Moment;
import java.util.Optional;

/**
 * Records what a program has made of one generation, and ends it if it is an unused gather that is
 * still open (JOB-12). Returns whether the generation now has that dismissal.
 *
 * @param calls for an unused gather, how many {@linkplain Gather#calls calls} it had when the run
 *     began. With any more, it has been used after all.
 * @param seesReplays whether the caller knows that the program has not replayed the gather
 * @param written whether the record has been appended
 */
public record DismissOperation(
    long generation, Dismissal how, int calls, boolean seesReplays, boolean written)
    implements Operation<Boolean> {

  /** Returns the operation for an outcome that the program has received. */
  public static DismissOperation of(long generation, Dismissal how) {
    return new DismissOperation(generation, how, 0, false, false);
  }

  /** Returns the operation for the newest attempt of a gather that may not have been used. */
  public static DismissOperation ifUnused(int calls, boolean seesReplays) {
    return new DismissOperation(0, Dismissal.UNUSED, calls, seesReplays, false);
  }

  @Override
  public Step<Boolean> next(SyncPoint point, Moment now, String freshOp) {
    Generation wait = (how == Dismissal.UNUSED ? unused(point) : ended(point)).orElse(null);
    boolean done = wait != null && wait.dismissal().equals(Optional.of(how));
    if (wait == null || done || written || point.removed().isPresent()) {
      return new Step.Done<>(done);
    }
    SyncRecord record =
        wait instanceof Gather gather && gather.open()
            ? new Discard(freshOp, gather.lastOp(), true, now)
            : new Dismiss(freshOp, wait.number(), wait.nonce(), how, now);
    return new Step.Append<>(
        record, new DismissOperation(generation, how, calls, seesReplays, true));
  }

  private Optional<? extends Generation> unused(SyncPoint point) {
    return point
        .gather()
        .filter(it -> it.calls() == calls && it.redoneAt().isEmpty())
        // Replaying an outcome leaves no trace, so only a caller that sees all waits can tell.
        .filter(it -> seesReplays || !it.queries().collected());
  }

  private Optional<? extends Generation> ended(SyncPoint point) {
    Optional<? extends Generation> wait =
        point.gather().isPresent() ? point.attempt(generation) : point.generation(generation);
    return wait.filter(it -> !it.open());
  }

  @Override
  public boolean needsDurability() {
    return true;
  }
}
