package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.SyncResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the generations of a {@link SyncPoint} that have ended, for a call that comes late or has
 * been restarted. No record's effect depends on this class.
 *
 * <p>What such a call needs may not be in memory, and this package cannot read. So the operation
 * asks for it with a step:
 *
 * <ul>
 *   <li>If a generation is in an earlier journal ({@link #lacks}), the step is {@link Step.Recall},
 *       and the session answers with {@link #recall}.
 *   <li>If only its outline is known ({@link #whole(EndedGeneration)}), the step is {@link
 *       Step.ReadAgain}, and the session answers with {@link #remember}.
 * </ul>
 *
 * <p>This class is not thread-safe.
 */
public final class OldOutcomes {

  private final SyncPoint point;

  private List<EndedGeneration> recalled = List.of();
  private @Nullable Head oldestRecalled;
  private @Nullable Generation readAgain;

  OldOutcomes(SyncPoint point) {
    this.point = point;
  }

  /** Returns the generation of that number if it has ended, and is known. */
  public Optional<EndedGeneration> ended(long number) {
    return endedAfter(number - 1).stream().filter(known -> known.number() == number).findFirst();
  }

  /** Returns all known generations that have ended and have a higher number, in order. */
  List<EndedGeneration> endedAfter(long number) {
    if (number >= newestEnded()) {
      return List.of();
    }
    List<EndedGeneration> ended = new ArrayList<>();
    for (EndedGeneration known : recalled) {
      if (known.number() > number) {
        ended.add(known);
      }
    }
    ended.addAll(point.kept().endedAfter(number));
    return ended;
  }

  /** Returns the number of the last generation that has ended; 0 if none has. */
  long newestEnded() {
    return point.nextNumber() - (point.open().isEmpty() ? 1 : 2);
  }

  /** Returns the last completed generation, if it is in this journal. */
  public Optional<Generation> lastCompleted() {
    return point.kept().lastCompleted();
  }

  /** Returns the result of the {@link #lastCompleted} generation, for an agent that comes later. */
  public Optional<SyncResult> lastResult(String syncId) {
    return lastCompleted().map(it -> SyncResults.late(syncId, it));
  }

  /**
   * Returns whether an operation has to ask for more generations of earlier journals.
   *
   * @param needsEarlier whether it needs any from before the journal with that head
   */
  boolean lacks(Predicate<Head> needsEarlier) {
    return lacks(needsEarlier, needsEarlier);
  }

  /** As {@link #lacks(Predicate)}, for a call that has its own test for archived journals. */
  boolean lacks(Predicate<Head> needsHistory, Predicate<Head> needsOlder) {
    if (lastArchived() == 0 || !needsHistory.test(point.head().orElseThrow())) {
      return false;
    }
    return oldestRecalled == null
        || (oldestRecalled.after() > 0 && needsOlder.test(oldestRecalled));
  }

  /**
   * Adds the generations of earlier journals.
   *
   * @param before ended generations, in order; this journal's generations are left out
   * @param oldest the head of the oldest of those journals; {@link Head#FIRST} if they are all
   */
  public void recall(List<EndedGeneration> before, Head oldest) {
    long last = lastArchived();
    recalled = before.stream().filter(known -> known.number() <= last).toList();
    oldestRecalled = oldest;
  }

  /** Returns whether {@link #recall} has been called. */
  public boolean hasRecalledAny() {
    return oldestRecalled != null;
  }

  /**
   * Returns whether an operation has to recall earlier journals before it asks for {@link
   * #newestArchived}.
   */
  boolean lacksNewest() {
    return newestIsArchived() && lacks(it -> it.after() >= lastArchived());
  }

  /**
   * Returns the newest generation if it is in the previous journal, because none has been opened
   * since the rotation.
   */
  Optional<EndedGeneration> newestArchived() {
    return newestIsArchived() ? ended(lastArchived()) : Optional.empty();
  }

  private boolean newestIsArchived() {
    return point.newest().isEmpty() && point.followsRotation();
  }

  private long lastArchived() {
    return point.head().orElse(Head.FIRST).after();
  }

  /** Returns the whole generation behind an outline; empty if it has to be read again. */
  public Optional<Generation> whole(EndedGeneration ended) {
    return point
        .known(ended.number(), ended.nonce())
        .or(() -> Optional.ofNullable(readAgain).filter(it -> it.nonce().equals(ended.nonce())));
  }

  /** Returns the generation of a result that was just made: in memory, or read again for it. */
  public Optional<Generation> whole(long number) {
    return point
        .generation(number)
        .or(() -> Optional.ofNullable(readAgain).filter(it -> it.number() == number));
  }

  /** Adds a generation that was read again. */
  public void remember(Generation ended) {
    readAgain = ended;
  }
}
