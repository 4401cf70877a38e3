package io.agentsync.internal.view;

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
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Fetches many names with one call, and keeps the most recently used ones in bounded memory. */
final class FetchedJournals {

  /**
   * The most that is copied for one name. The heaps of {@code exec} and the MCP server have no room
   * for a copy of a full gather, so they read such a journal directly, piece by piece.
   */
  private static final long NAME_BYTES = Runtime.getRuntime().maxMemory() / 32;

  /** Ends a batch, so that fetching ahead never evicts what is about to be read. */
  private static final long BATCH_BYTES = Math.min(8L * 1024 * 1024, NAME_BYTES);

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
      long[] copied = {0};
      LongConsumer limit =
          more -> {
            copied[0] += more;
            if (copied[0] > NAME_BYTES) {
              throw new TooLong();
            }
          };
      return new Fetched(
          contents.journal().map(it -> new JournalCopy(it, limit)),
          contents.tombstone(),
          contents
              .history()
              .filter(any -> withHistory)
              .map(all -> all.stream().map(it -> new JournalCopy(it, limit)).toList()));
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
   * @param tooLong receives each name whose journals are too long to be kept
   * @return the names that were fetched or too long; empty if the engine failed before it passed on
   *     the first
   * @throws StoreUnreachableException if not even the first name could be fetched for that reason
   */
  List<JournalName> fetch(
      List<JournalName> names, boolean withHistory, Consumer<JournalName> tooLong) {
    List<JournalName> done = new ArrayList<>();
    long[] bytes = {0};
    try {
      store.readAll(
          names,
          withHistory,
          contents -> {
            try {
              Fetched fetched = Fetched.of(contents, withHistory);
              keep(contents.name(), fetched);
              bytes[0] += fetched.bytes();
            } catch (TooLong e) {
              tooLong.accept(contents.name());
            }
            done.add(contents.name());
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

  /** Ends the copying of one name. */
  private static final class TooLong extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooLong() {
      super(null, null, false, false);
    }
  }
}
