package io.agentsync.internal.session;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.EndedGeneration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.RemovedGenerations;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.StoreException;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads the parts of a sync point's past that a process does not keep in memory: generations in
 * archived journals, and the records of ended generations. Agents are blocked in the meantime, and
 * the history may be 64 MiB long, so it reads the newest journals first and older ones only if
 * necessary.
 */
final class PastGenerations {

  /** How many of the newest archived journals each further attempt reads. */
  private static final List<Integer> REACH = List.of(1, 8, Integer.MAX_VALUE);

  private final JournalStore store;
  private final SyncPointReader reader;
  private final JournalName name;
  private List<EndedGeneration> past = List.of();
  private Head oldest = Head.FIRST;
  private int attempts;
  private int opening = -1;

  /** The generations of the journal that was read last: agents often ask for the next one. */
  private SoftReference<Map<String, Generation>> lastRead = new SoftReference<>(null);

  PastGenerations(JournalStore store, JournalName name) {
    this.store = store;
    this.reader = new SyncPointReader(store);
    this.name = name;
  }

  /**
   * Adds generations of archived journals to the state of the current one: more with each call, and
   * eventually all of them.
   *
   * @param ofOpening the number of the current journal, by {@link JournalFollower#openings}
   * @throws StoreException if an archived journal cannot be read
   */
  void recall(SyncPoint point, int ofOpening) {
    if (opening != ofOpening) {
      attempts = 0;
      opening = ofOpening;
    }
    // A state that was reread first gets what is known.
    if (attempts == 0 || point.hasRecalledAny()) {
      RemovedGenerations read = new RemovedGenerations();
      reader.history(name, REACH.get(attempts), read::add);
      past = read.generations();
      boolean all = ++attempts == REACH.size();
      oldest = all ? Head.FIRST : read.oldest().or(point::head).orElseThrow();
    }
    point.recall(past, oldest);
  }

  /**
   * Reads the records of an ended generation again.
   *
   * @throws StoreException if it cannot be read, or its journal has been deleted
   */
  void readAgain(SyncPoint point, EndedGeneration ended) {
    Map<String, Generation> journal = lastRead.get();
    Generation known = journal == null ? null : journal.get(ended.nonce());
    point.remember(known == null ? read(ended) : known);
  }

  private Generation read(EndedGeneration ended) {
    List<Generation> found = new ArrayList<>();
    reader.current(name).ifPresent(current -> find(ended, current, found));
    for (int i = 0; i < REACH.size() && found.isEmpty(); i++) {
      reader.history(name, REACH.get(i), removed -> find(ended, removed, found));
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

  private void find(EndedGeneration wanted, SyncPoint journal, List<Generation> found) {
    Map<String, Generation> byNonce =
        journal.generations().stream()
            .filter(generation -> !generation.open())
            .collect(toMap(Generation::nonce, identity()));
    Generation there = byNonce.get(wanted.nonce());
    if (there != null) {
      found.add(there);
      lastRead = new SoftReference<>(byNonce);
    }
  }

  /** Frees the memory; the next call reads the journals again. */
  void forget() {
    past = List.of();
    opening = -1;
    lastRead.clear();
  }
}
