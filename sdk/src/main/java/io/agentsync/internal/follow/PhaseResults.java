package io.agentsync.internal.follow;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SavedRound;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.journal.Space;
import io.agentsync.model.SyncResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the result of a phase's last round once its journal has been archived, because the history
 * may be deleted at any time (SP-24). Each phase has one journal for that.
 */
public final class PhaseResults {

  static final String KIND = "phaseresults";
  static final String OF_JOBS = "jobphaseresults";

  private PhaseResults() {}

  /** Returns the space of these journals for a space of sync points. */
  public static Space of(Space syncPoints) {
    return new Space(syncPoints.inJob() ? OF_JOBS : KIND, syncPoints.run());
  }

  static boolean uses(Space space) {
    return space.kind().equals(space.inJob() ? OF_JOBS : KIND);
  }

  /**
   * Saves the last completed round of a closed journal, if it has one. The caller holds the lock
   * for removals, and archives the journal only afterward. So a crash in here loses nothing: the
   * next process finds the closed journal, and saves the round again.
   */
  static void save(JournalStore store, JournalName point, SyncPoint closed) {
    Generation last = closed.oldOutcomes().lastCompleted().orElse(null);
    if (last == null) {
      return;
    }
    JournalName name = of(point.space()).journal(point.id());
    List<byte[]> lines =
        SavedRound.records(closed.completed(), last).stream()
            .map(SyncPointJournals.KIND::encode)
            .toList();
    store.deleteJournals(List.of(name));
    try (Journal journal = store.create(name)) {
      // A server limits the size of one request, and each payload may be as large as a record.
      int step = last.payloads().isEmpty() ? lines.size() : 1;
      for (int from = 0; from < lines.size(); from += step) {
        journal.append(lines.subList(from, from + step));
      }
      JobJournals.makeDurable(store, journal);
    }
  }

  /** Returns whether a journal belongs to a phase, and has a completed round. */
  static boolean hasRoundToSave(JournalStore store, JournalName point, SyncPoint closed) {
    if (closed.gather().isPresent() || closed.oldOutcomes().lastCompleted().isEmpty()) {
      return false;
    }
    // The members of an earlier version have not named their phases in the journal.
    return closed.phaseState().isPhase() || PhaseMarks.contains(StoreView.of(store), point);
  }

  /** Saves the last round that is in the history, if an earlier version has not done so. */
  public static void rescue(JournalStore store, JournalName point) {
    if (unsavedRound(store, point) > 0) {
      try (StoreLock lock = store.lock(JournalFollower.REMOVAL, JournalFollower.LOCK_TIMEOUT)) {
        inHistory(store, point, unsavedRound(store, point)).ifPresent(it -> save(store, point, it));
      }
    }
  }

  /** Returns 0 if the last round before the current journal is saved, or if there is none. */
  private static long unsavedRound(JournalStore store, JournalName point) {
    long round =
        SyncPointJournals.KIND
            .startingAt(SyncPointJournals.KIND.expectedHead(StoreView.of(store), point))
            .completed();
    return SavedRound.result(point.id(), round, saved(store, point)).isPresent() ? 0 : round;
  }

  /**
   * Finds the result of a round that is the last one before the current journal of a phase.
   *
   * @return empty if it was neither saved, nor is still in the history
   */
  public static Optional<SyncResult> find(JournalStore store, JournalName point, long round) {
    return SavedRound.result(point.id(), round, saved(store, point))
        .or(() ->
            inHistory(store, point, round).flatMap(it -> it.oldOutcomes().lastResult(point.id())));
  }

  private static List<SyncRecord> saved(JournalStore store, JournalName point) {
    Optional<Journal> found = store.open(of(point.space()).journal(point.id()));
    if (found.isEmpty()) {
      return List.of();
    }
    try (Journal journal = found.get()) {
      List<SyncRecord> records = new ArrayList<>();
      for (byte[] line : ActivityJournals.readOn(journal)) {
        records.add(SyncPointJournals.KIND.decode(line));
      }
      return records;
    } catch (DamagedRecordException | UnknownFormatException e) {
      // The damaged line may have been a payload.
      return List.of();
    }
  }

  /** An earlier version may have archived the journal without saving anything. */
  private static Optional<SyncPoint> inHistory(JournalStore store, JournalName point, long round) {
    SyncPointReader reader = new SyncPointReader(SyncPointJournals.KIND, store);
    List<SyncPoint> found = new ArrayList<>();
    for (int newest : List.of(1, Integer.MAX_VALUE)) {
      reader.history(
          point,
          newest,
          journal -> {
            if (journal.completed() == round && journal.oldOutcomes().lastCompleted().isPresent()) {
              found.add(journal);
            }
          });
      if (!found.isEmpty()) {
        return Optional.of(found.getLast());
      }
    }
    return Optional.empty();
  }
}
