package io.agentsync.internal.session.worker;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;

import io.agentsync.internal.follow.FoldedJournal;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.EndedGeneration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.RemovedGenerations;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.StoreException;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a sync point's archived journals from the newest backward, and keeps an outline of each, so
 * that it never has to read a journal twice to find out which generation a call is for.
 *
 * <p>Engines address archived journals only by their distance from the newest, which changes with
 * each rotation. This class therefore recognizes a journal by its head.
 *
 * <p>This class is thread-safe.
 */
final class ArchivedGenerations {

  /** Journals below this size cost less than the request for them, so several are read at once. */
  private static final long SMALL_JOURNAL = 64 << 10;

  /** How much further back to reach if journals have been archived in the meantime. */
  private static final List<Integer> FURTHER = List.of(0, 8, Integer.MAX_VALUE);

  /** A call is for a generation in the last journal that it needed, or in the one before. */
  private static final int KEPT_WHOLE = 2;

  /** The ended generations of one journal. */
  record Outline(Head head, Head successor, List<EndedGeneration> generations, long bytes) {}

  private final JournalStore store;
  private final JournalName name;
  private final Map<Head, Outline> byHead = new ConcurrentHashMap<>();
  private final Map<Head, Outline> before = new ConcurrentHashMap<>();
  private final Set<Head> withoutOlder = ConcurrentHashMap.newKeySet();
  private final Deque<SoftReference<Map<String, Generation>>> whole = new ConcurrentLinkedDeque<>();
  private final AtomicLong bytesRead = new AtomicLong();

  ArchivedGenerations(JournalStore store, JournalName name) {
    this.store = store;
    this.name = name;
  }

  /** Returns the journals before a head that have been read, the newest first. */
  List<Outline> before(Head head) {
    List<Outline> chain = new ArrayList<>();
    Head newer = head;
    Outline older = before.get(newer);
    while (older != null && older.head().after() < newer.after()) {
      chain.add(older);
      newer = older.head();
      older = before.get(newer);
    }
    return chain;
  }

  /** Returns whether the history is known to have no journal before the one with this head. */
  boolean isOldest(Head head) {
    return head.after() == 0 || withoutOlder.contains(head);
  }

  /** Reads at least one more journal before a head, or finds out that there is none. */
  void readOlder(Head current) {
    List<Outline> known = before(current);
    Head oldest = known.isEmpty() ? current : known.getLast().head();
    Set<Head> newer = new HashSet<>(Set.of(current));
    known.forEach(journal -> newer.add(journal.head()));
    boolean small = known.stream().mapToLong(Outline::bytes).sum() < known.size() * SMALL_JOURNAL;
    int wanted = known.size() + (small ? known.size() : 1);
    for (int further : FURTHER) {
      List<Outline> found = readUpTo(oldest, newer, (long) wanted + further);
      if (!found.isEmpty()) {
        for (int i = 1; i < found.size(); i++) {
          before.put(found.get(i).head(), found.get(i - 1));
        }
        before.put(oldest, found.getLast());
        return;
      }
    }
    withoutOlder.add(oldest);
  }

  /** Reads the newest journals, and returns the ones before {@code oldest}, in order. */
  private List<Outline> readUpTo(Head oldest, Set<Head> newer, long newest) {
    List<Outline> found = new ArrayList<>();
    history(
        newest,
        journal -> {
          AtomicReference<Head> head = new AtomicReference<>(Head.FIRST);
          Predicate<Head> wanted =
              first -> {
                head.set(first);
                return first.after() < oldest.after() && !byHead.containsKey(first);
              };
          boolean skipped = read(journal, wanted).isEmpty();
          Head its = Objects.requireNonNull(head.get());
          Outline outline = byHead.get(its);
          if (outline == null || its.after() >= oldest.after()) {
            return !(skipped && newer.contains(its));
          }
          found.add(outline);
          return !outline.successor().equals(oldest);
        });
    return found;
  }

  /** Returns the records of an ended generation, if they are still in memory. */
  @Nullable Generation recent(EndedGeneration ended) {
    for (SoftReference<Map<String, Generation>> kept : whole) {
      Map<String, Generation> journal = kept.get();
      if (journal != null && journal.containsKey(ended.nonce())) {
        return journal.get(ended.nonce());
      }
    }
    return null;
  }

  /**
   * Reads the records of an ended generation again.
   *
   * @param current the head of the current journal
   * @throws StoreException if it cannot be read, or its journal has been deleted
   */
  Generation readAgain(Head current, EndedGeneration ended) {
    List<Generation> found = new ArrayList<>();
    Predicate<Map<String, Generation>> isThere =
        journal -> journal.containsKey(ended.nonce()) && found.add(journal.get(ended.nonce()));
    if (ended.number() > current.after()) {
      var _ =
          new SyncPointReader(SyncPointJournals.KIND, store)
              .current(name)
              .map(this::keep)
              .filter(isThere)
              .isPresent();
    }
    long newer = before(current).stream().filter(it -> it.head().after() >= ended.number()).count();
    for (int i = 0; i < FURTHER.size() && found.isEmpty(); i++) {
      history(
          newer + 1 + FURTHER.get(i),
          journal -> read(journal, head -> mayHold(head, ended)).filter(isThere).isEmpty());
    }
    if (found.isEmpty()) {
      throw new StoreException(
          store.location() + ": " + name,
          "no longer has generation %d, which was deleted from the history while it was being read. Try again."
              .formatted(ended.number()),
          null);
    }
    return found.get(0);
  }

  private boolean mayHold(Head head, EndedGeneration ended) {
    Outline known = byHead.get(head);
    return head.after() < ended.number()
        && (known == null || known.successor().after() >= ended.number());
  }

  /** Reads a journal if its head is wanted, and returns its ended generations by nonce. */
  private Optional<Map<String, Generation>> read(Journal journal, Predicate<Head> wanted) {
    AtomicLong bytes = new AtomicLong();
    return FoldedJournal.readIf(
            SyncPointJournals.KIND,
            journal,
            state -> wanted.test(state.head().orElse(Head.FIRST)),
            more -> {
              bytes.addAndGet(more);
              bytesRead.addAndGet(more);
            })
        .map(state -> state.closed() ? outline(state, bytes.get()) : Map.of());
  }

  private Map<String, Generation> outline(SyncPoint journal, long bytes) {
    RemovedGenerations ended = new RemovedGenerations();
    ended.add(journal);
    Head head = ended.oldest().orElseThrow();
    Outline outline = new Outline(head, journal.successor(), ended.generations(), bytes);
    byHead.put(head, outline);
    before.put(outline.successor(), outline);
    return keep(journal);
  }

  private Map<String, Generation> keep(SyncPoint journal) {
    Map<String, Generation> byNonce =
        journal.generations().stream()
            .filter(generation -> !generation.open())
            .collect(toMap(Generation::nonce, identity()));
    whole.addFirst(new SoftReference<>(byNonce));
    if (whole.size() > KEPT_WHOLE) {
      whole.pollLast();
    }
    return byNonce;
  }

  /** Passes the newest archived journals to a reader, oldest first, until it returns false. */
  private void history(long newest, Predicate<Journal> reader) {
    try {
      store.history(
          name,
          (int) Math.min(newest, Integer.MAX_VALUE),
          journal -> {
            if (!reader.test(journal)) {
              throw new Enough();
            }
          });
    } catch (Enough expected) {
      // An exception is the only way to stop an engine from fetching the other journals.
    }
  }

  int journals() {
    return byHead.size();
  }

  /** Returns how many bytes of archived journals have been read. */
  long bytesRead() {
    return bytesRead.get();
  }

  private static final class Enough extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Enough() {
      super(null, null, false, false);
    }
  }
}
