package io.agentsync.internal.session.worker;

import io.agentsync.internal.session.worker.ArchivedGenerations.Outline;
import io.agentsync.internal.syncpoint.EndedGeneration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the parts of a sync point's past that a process does not keep in memory: generations in
 * archived journals, and the records of ended generations.
 *
 * <p>The history may be 64 MiB long. If it is on a server, it is read in the background, and only
 * the operations that need it wait. A read continues after its caller has given up, so that a retry
 * starts where the last call stopped.
 *
 * <p>One thread at a time may use this class. {@link #bytesRead} is for all threads.
 */
final class PastGenerations {

  private static final int FEW_JOURNALS = RecentlyUsed.limit(16);

  private final JournalStore store;
  private final JournalName name;
  private final Executor reader;
  private final Map<Head, CompletableFuture<Head>> older = new HashMap<>();
  private final Map<String, CompletableFuture<Generation>> again = new HashMap<>();
  private volatile @Nullable ArchivedGenerations archive;
  private volatile boolean reading;
  private int newJournals;

  /** The oldest head that the current state has been given. */
  private @Nullable Head given;

  /**
   * Creates the past of a sync point.
   *
   * @param reader runs each read: immediately, or in the background, followed by a turn
   */
  PastGenerations(JournalStore store, JournalName name, Executor reader) {
    this.store = store;
    this.name = name;
    this.reader = reader;
  }

  /**
   * Returns an operation's next step, after supplying the past that it asks for.
   *
   * @return a {@code Recall} or a {@code ReadAgain} only if that read is still in progress
   * @throws StoreException if an archived journal cannot be read
   */
  <T> Step<T> next(Operation<T> operation, SyncPoint point, Moment now, String freshOp) {
    Step<T> step = operation.next(point, now, freshOp);
    while (step instanceof Step.Recall<T> recall && recall(point)) {
      step = recall.then().next(point, now, freshOp);
    }
    if (step instanceof Step.ReadAgain<T> read && readAgain(point, read.generation())) {
      step = read.then().next(point, now, freshOp);
    }
    return step;
  }

  /** Adds more archived generations to a state; returns false if they are still being read. */
  private boolean recall(SyncPoint point) {
    ArchivedGenerations journals = archive();
    Head current = point.head().orElseThrow();
    List<Outline> known = journals.before(current);
    Head last = known.isEmpty() ? current : known.getLast().head();
    Head oldest = journals.isOldest(last) ? Head.FIRST : last;
    if (oldest.equals(current) || (point.oldOutcomes().hasRecalledAny() && oldest.equals(given))) {
      Supplier<Head> read =
          () -> {
            journals.readOlder(current);
            return oldest;
          };
      return result(older, oldest, read) != null;
    }
    List<EndedGeneration> past = new ArrayList<>();
    for (int i = known.size() - 1; i >= 0; i--) {
      past.addAll(known.get(i).generations());
    }
    point.oldOutcomes().recall(past, oldest);
    given = oldest;
    return true;
  }

  /**
   * Adds the records of an ended generation to a state.
   *
   * @return false if they are still being read
   * @throws StoreException if they cannot be read, or their journal has been deleted
   */
  boolean readAgain(SyncPoint point, EndedGeneration ended) {
    ArchivedGenerations journals = archive();
    Head current = point.head().orElse(Head.FIRST);
    Generation whole = journals.recent(ended);
    if (whole == null) {
      whole = result(again, ended.nonce(), () -> journals.readAgain(current, ended));
    }
    if (whole != null) {
      point.oldOutcomes().remember(whole);
    }
    return whole != null;
  }

  /** Starts a read unless it has been started, and returns its result if it has finished. */
  private <K, V> @Nullable V result(Map<K, CompletableFuture<V>> reads, K key, Supplier<V> read) {
    CompletableFuture<V> started =
        reads.computeIfAbsent(key, absent -> CompletableFuture.supplyAsync(read, reader));
    if (!started.isDone()) {
      reading = true;
      return null;
    }
    reads.remove(key);
    try {
      return started.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }

  private ArchivedGenerations archive() {
    ArchivedGenerations known = archive == null ? new ArchivedGenerations(store, name) : archive;
    archive = known;
    return known;
  }

  /** Drops results that no operation waits for, so that an old failure cannot fail a new call. */
  void dropUnclaimed() {
    if (reading) {
      older.values().removeIf(CompletableFuture::isDone);
      again.values().removeIf(CompletableFuture::isDone);
      reading = !older.isEmpty() || !again.isEmpty();
    }
  }

  /** Returns how many bytes of archived journals have been read. */
  long bytesRead() {
    ArchivedGenerations known = archive;
    return known == null ? 0 : known.bytesRead();
  }

  /**
   * Notes that the sync point has a new journal. Once half of the known journals are that new, this
   * forgets them all, or a busy sync point would keep the ones that cleanups have deleted.
   */
  void journalChanged() {
    ArchivedGenerations known = archive;
    if (known != null && ++newJournals > Math.max(FEW_JOURNALS, known.journals() / 2)) {
      forget();
    }
  }

  /** Frees the memory; the next call reads the journals again. */
  void forget() {
    archive = null;
    newJournals = 0;
    given = null;
    older.clear();
    again.clear();
  }
}
