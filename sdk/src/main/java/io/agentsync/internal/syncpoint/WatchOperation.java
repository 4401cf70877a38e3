package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.Operation.WaitingOperation;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import io.agentsync.model.UnknownSyncPointException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Waits for the end of a generation without participating. Returns its outcome; empty if the caller
 * gave up before.
 *
 * @param location the location of the sync point, for messages
 * @param number the watched generation; 0 for the newest one, before the first read
 * @param follows whether the caller has named no generation, and so skips those that {@linkplain
 *     Generation#hasDiedOut die out}
 */
public record WatchOperation(
    String syncId, String location, long number, boolean follows, boolean givenUpAlready)
    implements WaitingOperation<Optional<SyncResult>> {

  /** Waits for the generation of that number; 0 for the newest one. */
  public static WatchOperation of(String syncId, String location, long number) {
    return new WatchOperation(syncId, location, number, number == 0, false);
  }

  /** Returns the same for a caller that has named no generation, but has found the newest one. */
  public WatchOperation following() {
    return new WatchOperation(syncId, location, number, true, givenUpAlready);
  }

  @Override
  public Step<Optional<SyncResult>> next(SyncPoint point, Moment now, String freshOp) {
    if (number == 0 && point.oldOutcomes().lacksNewest()) {
      return new Step.Recall<>(this);
    }
    long pinned = number > 0 ? number : newest(point);
    requireKnown(pinned, point);
    Optional<EndedGeneration> ended = point.oldOutcomes().ended(pinned);
    if (follows && ended.filter(EndedGeneration::diedOut).isPresent()) {
      return pinnedTo(pinned + 1).next(point, now, freshOp);
    }
    if (ended.isPresent()) {
      return point
          .oldOutcomes()
          .whole(ended.get())
          .<Step<Optional<SyncResult>>>map(
              whole -> new Step.Done<>(Optional.of(SyncResults.of(syncId, whole))))
          .orElseGet(() -> new Step.ReadAgain<>(ended.get(), pinnedTo(pinned)));
    }
    Predicate<Head> archived = head -> head.after() >= pinned;
    if (point.oldOutcomes().lacks(archived)) {
      return new Step.Recall<>(pinnedTo(pinned));
    }
    if (givenUpAlready) {
      return new Step.Done<>(Optional.empty());
    }
    if (point.head().filter(archived).isPresent()) {
      throw new AgentSyncException(
          "Generation %d of \"%s\" in %s has been cleaned up, so its outcome is no longer known. Ask for a later generation."
              .formatted(pinned, syncId, location));
    }
    return new Step.Wait<>(pinnedTo(pinned));
  }

  private WatchOperation pinnedTo(long generation) {
    return new WatchOperation(syncId, location, generation, follows, givenUpAlready);
  }

  /** Accepts the next generation, too: agents may be about to open it. */
  private void requireKnown(long generation, SyncPoint point) {
    long next = point.nextNumber();
    if (generation >= next && point.newestSpec().isEmpty()) {
      throw new UnknownSyncPointException(syncId, location);
    }
    if (generation > next) {
      throw new InvalidRequestException(
          "Generation %d of \"%s\" in %s does not exist yet. The next generation is %d."
              .formatted(generation, syncId, location, next));
    }
  }

  /** Returns the newest generation, or the next one if the newest is no longer known. */
  private static long newest(SyncPoint point) {
    return point
        .newest()
        .map(Generation::number)
        .or(() -> point.oldOutcomes().newestArchived().map(EndedGeneration::number))
        .orElseGet(point::nextNumber);
  }

  @Override
  public WatchOperation givenUp() {
    return new WatchOperation(syncId, location, number, follows, true);
  }

  @Override
  public long waitsFor() {
    return number;
  }

  @Override
  public boolean needsResults() {
    return true;
  }
}
