package io.agentsync.internal.follow;

import io.agentsync.journal.Contents;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Fetches many names with one call, and keeps the most recently used ones in bounded memory. */
final class FetchedJournals {

  /** Ends a batch, so that fetching ahead never evicts what is about to be read. */
  private static final long BATCH_BYTES = 8L * 1024 * 1024;

  /** Holds over ten thousand small sync points, which a diagnosis may read a second time. */
  private static final long MOST_BYTES = 4 * BATCH_BYTES;

  /** What a name takes up in memory besides its records. */
  private static final int NAME_OVERHEAD = 512;

  private final JournalStore store;
  private final Map<JournalName, Fetched> kept = new LinkedHashMap<>(16, 0.75f, true);
  private long keptBytes;

  /** What a store held under one name. The history is empty if it was not fetched. */
  record Fetched(
      Optional<JournalCopy> journal,
      Optional<byte[]> tombstone,
      Optional<List<JournalCopy>> history) {

    static final Fetched NOTHING =
        new Fetched(Optional.empty(), Optional.empty(), Optional.of(List.of()));

    private static Fetched of(Contents contents, boolean withHistory) {
      return new Fetched(
          contents.journal().map(JournalCopy::new),
          contents.tombstone(),
          contents
              .history()
              .filter(any -> withHistory)
              .map(all -> all.stream().map(JournalCopy::new).toList()));
    }

    private long bytes() {
      return NAME_OVERHEAD
          + journal.map(JournalCopy::bytes).orElse(0L)
          + tombstone.map(left -> left.length).orElse(0)
          + history.orElse(List.of()).stream().mapToLong(JournalCopy::bytes).sum();
    }
  }

  FetchedJournals(JournalStore store) {
    this.store = store;
  }

  @Nullable Fetched get(JournalName name) {
    return kept.get(name);
  }

  boolean contains(JournalName name) {
    return kept.containsKey(name);
  }

  /**
   * Fetches names in the given order, until the batch is full or a name is unreadable.
   *
   * @return the names that were fetched; empty if the engine failed before it passed on the first
   * @throws StoreUnreachableException if not even the first name could be fetched for that reason
   */
  List<JournalName> fetch(List<JournalName> names, boolean withHistory) {
    List<JournalName> done = new ArrayList<>();
    long[] bytes = {0};
    try {
      store.readAll(
          names,
          withHistory,
          contents -> {
            Fetched fetched = Fetched.of(contents, withHistory);
            keep(contents.name(), fetched);
            done.add(contents.name());
            bytes[0] += fetched.bytes();
            if (bytes[0] >= BATCH_BYTES) {
              throw new BatchFull();
            }
          });
    } catch (BatchFull full) {
      return done;
    } catch (StoreException e) {
      // The name that failed reports its own problem when it is read alone.
      if (done.isEmpty() && e instanceof StoreUnreachableException) {
        throw e;
      }
    }
    return done;
  }

  private void keep(JournalName name, Fetched fetched) {
    Fetched replaced = kept.remove(name);
    keptBytes -= replaced == null ? 0 : replaced.bytes();
    // A name that exceeds the limit by itself must not evict the names before it in its batch.
    Iterator<Fetched> oldest = kept.values().iterator();
    while (keptBytes > MOST_BYTES) {
      keptBytes -= oldest.next().bytes();
      oldest.remove();
    }
    kept.put(name, fetched);
    keptBytes += fetched.bytes();
  }

  /** Ends {@link JournalStore#readAll} early. */
  private static final class BatchFull extends RuntimeException {
    private static final long serialVersionUID = 1;

    BatchFull() {
      super(null, null, false, false);
    }
  }
}
