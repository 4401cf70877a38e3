package io.agentsync.internal.follow;

import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rotated journals of one sync point, for one read. Joins them to the current journal, going
 * back as far as a diagnosis needs, and never past a cleanup.
 */
final class RotatedJournals {

  /** A {@code TrackRecord} judges this many generations before the newest one. */
  private static final int ENOUGH_GENERATIONS = 200;

  /** The length of a rotated journal: a read costs about one journal more than without rotation. */
  private static final long ENOUGH_BYTES = 4L * 1024 * 1024;

  /** It takes this many earlier generations to see repeated failures, however long they are. */
  private static final int FEWEST_GENERATIONS = 3;

  /** The journals of a phase are short, and its state sums up the earlier attempts. */
  private static final int ENOUGH_AT_PHASE = 10;

  private final SyncPointReader reader;
  private final JournalName name;
  private final NavigableMap<Long, Reading<SyncPoint>> byEpoch = new TreeMap<>();
  private int reach;
  private boolean exhausted;

  RotatedJournals(SyncPointReader reader, JournalName name) {
    this.reader = reader;
    this.name = name;
  }

  /** Adds a journal that has been read. One that was never closed does not count (J-7). */
  void add(Reading<SyncPoint> journal) {
    if (journal.state().closed()) {
      byEpoch.put(journal.state().epoch(), journal);
    }
  }

  /**
   * Extends the current journal backwards with the recent generations of the rotated journals.
   *
   * @throws StoreException if the journal with the newest generation cannot be read
   */
  Reading<SyncPoint> before(Reading<SyncPoint> current) {
    SyncPoint point = current.state();
    List<Problem> problems = new ArrayList<>(current.problems());
    long bytes = 0;
    try {
      while (point.followsRotation() && !isEnough(point, bytes)) {
        Reading<SyncPoint> earlier = journal(point.epoch() - 1);
        if (earlier == null || !point.continues(earlier.state())) {
          break;
        }
        if (point.newest().isEmpty()) {
          earlier.problems().stream().filter(it -> !problems.contains(it)).forEach(problems::add);
        }
        point = point.joinedTo(earlier.state());
        bytes += earlier.bytes();
      }
    } catch (StoreException e) {
      // Older generations only refine a diagnosis. The check of the store reports such journals.
      if (point.newest().isEmpty() || e instanceof StoreUnreachableException) {
        throw e;
      }
    }
    return new Reading<>(point, List.copyOf(problems), current.bytes() + bytes, current.torn());
  }

  private static boolean isEnough(SyncPoint point, long bytes) {
    int usual = point.phaseState().isPhase() ? ENOUGH_AT_PHASE : ENOUGH_GENERATIONS;
    return point.generations().size() - 1 >= (bytes < ENOUGH_BYTES ? usual : FEWEST_GENERATIONS);
  }

  /** Returns the journal of an epoch; null if it is not in the history. */
  private @Nullable Reading<SyncPoint> journal(long epoch) {
    while (byEpoch.floorKey(epoch) == null && !exhausted) {
      // Engines pass on the newest journals only as a group, so the group doubles.
      reach = Math.max(1, 2 * reach);
      List<Reading<SyncPoint>> found = new ArrayList<>();
      reader.archived(name, reach, found::add);
      found.forEach(this::add);
      exhausted = found.size() < reach;
    }
    return byEpoch.get(epoch);
  }
}
