package io.agentsync.internal.follow;

import io.agentsync.internal.codec.ActivityRecordCodec;
import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.registry.ActivityRecord;
import io.agentsync.internal.registry.ActivityRecord.Queued;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.LoggerFactory;

/**
 * The activity journals of agents.
 *
 * <p>Nothing is decided by these journals, so they need no head and no closing record. Only the
 * latest record of each kind matters, and a rotation hands those on in the tombstone.
 */
public final class ActivityJournals {

  public static final Space SPACE = Space.of("activity");
  public static final String OF_JOBS = "jobactivity";

  /** A caller that is killed never records the end of its wait, so only the newest are kept. */
  private static final int MOST_QUEUED = 20;

  private ActivityJournals() {}

  /** Returns the space for the activity of a scope's agents. */
  public static Space in(Scope scope) {
    return scope.isJob() ? new Space(OF_JOBS, scope.run()) : SPACE;
  }

  /** Returns the activity journal that belongs to an agent's own journal. */
  static JournalName of(JournalName agent) {
    return in(SyncSpaces.scopeOf(agent.space())).journal(agent.id());
  }

  /** Returns the sorted IDs of the agents that have a journal, or only a tombstone. */
  public static Set<String> agents(StoreView store, Scope scope) {
    Set<String> agents = new TreeSet<>();
    // In this order, because a rotation leaves the tombstone before it removes the journal.
    store.list(in(scope)).forEach(name -> agents.add(name.id()));
    store.tombstones(in(scope)).forEach(name -> agents.add(name.id()));
    return agents;
  }

  /** Returns an agent's valid records, oldest first. */
  public static List<ActivityRecord> read(StoreView store, Scope scope, String agent) {
    JournalName name = in(scope).journal(agent);
    List<byte[]> lines = List.of();
    Optional<Journal> found = store.open(name);
    if (found.isPresent()) {
      try (Journal journal = found.get()) {
        lines = readOn(journal);
      }
    }
    return afterTombstone(store, name, lines);
  }

  /** Deletes the archived journals, which no reader needs. */
  public static void deleteHistory(JournalStore store) {
    deleteHistory(store, SPACE);
  }

  /** Does the same for all jobs too, if the given space has any history. */
  static void deleteHistory(JournalStore store, Space rotated) {
    if (!store.archived(rotated).isEmpty()) {
      store.prune(
          Duration.ZERO,
          it -> it.space().equals(SPACE) || it.space().kind().equals(OF_JOBS),
          false);
    }
  }

  /** Returns the records that a name's tombstone hands on, followed by the given ones. */
  static List<ActivityRecord> afterTombstone(
      StoreView store, JournalName name, List<byte[]> lines) {
    List<ActivityRecord> records = new ArrayList<>();
    store.tombstone(name).ifPresent(summary -> records.addAll(decode(name, summary)));
    lines.forEach(line -> records.addAll(decode(name, line)));
    return records;
  }

  /** Returns the lines that have not been read from this object yet. */
  static List<byte[]> readOn(Journal journal) {
    List<byte[]> lines = new ArrayList<>();
    List<Entry> entries;
    do {
      entries = journal.read();
      entries.forEach(entry -> lines.add(entry.bytes()));
    } while (!entries.isEmpty() && !journal.reachedEnd());
    return lines;
  }

  /** Returns the latest record of each kind, in their order, and the callers that are waiting. */
  static List<ActivityRecord> latest(List<ActivityRecord> records) {
    Map<Class<?>, ActivityRecord> byKind = new LinkedHashMap<>();
    for (ActivityRecord record : records) {
      byKind.remove(record.getClass());
      byKind.put(record.getClass(), record);
    }
    byKind.remove(Queued.class);
    List<ActivityRecord> latest = new ArrayList<>(byKind.values());
    List<Queued> queued = Queued.among(records);
    latest.addAll(queued.subList(Math.max(0, queued.size() - MOST_QUEUED), queued.size()));
    return latest;
  }

  private static List<ActivityRecord> decode(JournalName name, byte[] line) {
    try {
      return ActivityRecordCodec.decode(line);
    } catch (DamagedRecordException e) {
      LoggerFactory.getLogger(ActivityJournals.class)
          .debug("A record of {} is ignored, because it {}.", name, e.reason());
      return List.of();
    }
  }
}
