package io.agentsync.internal.follow;

import io.agentsync.internal.codec.ActivityRecordCodec;
import io.agentsync.internal.registry.ActivityRecord;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to the {@link ActivityJournals} on behalf of one session, and keeps them short.
 *
 * <p>No method throws, because evidence must never make an agent fail. This class is thread-safe.
 */
public final class ActivityLog {

  private static final Logger LOG = LoggerFactory.getLogger(ActivityLog.class);

  /** Every reader reads a whole journal. This leaves room for a few dozen samples. */
  private static final long LONGEST_JOURNAL = 32 * 1024;

  /** An append is repeated if the journal was rotated under it, which rarely happens twice. */
  private static final int MOST_APPENDS = 3;

  /** Pruning lists the history of the whole store, so many rotations share one pruning. */
  private static final Duration BETWEEN_PRUNINGS = Duration.ofMinutes(1);

  private final JournalStore store;
  private final TimeSource time;
  private final Map<JournalName, Sampled> written = new ConcurrentHashMap<>();
  private volatile @Nullable Moment pruned;

  public ActivityLog(JournalStore store, TimeSource time) {
    this.store = store;
    this.time = time;
  }

  /**
   * Records a sample, unless it equals the last one that was written. A sample that could not be
   * written does not count, so passing it again retries.
   *
   * @param registeredAt when the agent was registered; readers ignore the sample once it has been
   *     registered anew
   * @return false if the sample could not be written
   */
  public boolean write(JournalName agent, Instant registeredAt, ActivitySample sample) {
    Sampled last = written.get(agent);
    if (last != null && last.registeredAt().equals(registeredAt) && last.sample().equals(sample)) {
      return true;
    }
    Sampled next = new Sampled(registeredAt, time.now(), sample);
    if (append(agent, next)) {
      written.put(agent, next);
      return true;
    }
    written.remove(agent);
    return false;
  }

  /** Forgets the last sample of an agent that this process no longer samples. */
  public void forget(JournalName agent) {
    written.remove(agent);
  }

  /** Appends a record, and returns whether that succeeded. */
  public boolean append(JournalName agent, ActivityRecord record) {
    try {
      return append(ActivityJournals.of(agent), List.of(ActivityRecordCodec.encode(record)));
    } catch (RuntimeException e) {
      LOG.debug("The activity of agent {} could not be recorded.", agent, e);
      return false;
    }
  }

  private boolean append(JournalName name, List<byte[]> lines) {
    for (int i = 0; i < MOST_APPENDS; i++) {
      try (Journal journal = store.create(name)) {
        if (journal.append(lines)) {
          try {
            rotateIfLong(journal);
          } catch (AgentSyncException e) {
            LOG.debug("{} could not be rotated. The next append will retry.", name, e);
          }
          return true;
        }
      }
    }
    return false;
  }

  private void rotateIfLong(Journal journal) {
    List<byte[]> lines = ActivityJournals.readOn(journal);
    if (lines.stream().mapToLong(line -> line.length).sum() < LONGEST_JOURNAL) {
      return;
    }
    try (StoreLock lock = store.lock(JournalFollower.REMOVAL, Duration.ZERO)) {
      if (!journal.isCurrent()) {
        return;
      }
      List<ActivityRecord> records =
          ActivityJournals.afterTombstone(StoreView.of(store), journal.name(), lines);
      store.remove(journal, ActivityRecordCodec.encodeSummary(ActivityJournals.latest(records)));
    }
    // Another process may have appended between the read and the removal.
    List<byte[]> late = ActivityJournals.readOn(journal);
    if (!late.isEmpty()) {
      append(journal.name(), late);
    }
    pruneIfDue(journal.name().space());
  }

  private void pruneIfDue(Space rotated) {
    Moment now = time.now();
    Moment last = pruned;
    if (last == null || last.elapsedUntil(now).compareTo(BETWEEN_PRUNINGS) >= 0) {
      pruned = now;
      ActivityJournals.deleteHistory(store, rotated);
    }
  }
}
