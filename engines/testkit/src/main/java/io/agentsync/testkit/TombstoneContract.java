package io.agentsync.testkit;

import static io.agentsync.testkit.Records.POINT;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests that removing a journal leaves a tombstone, which is visible before the journal disappears
 * and stays until it is deleted.
 */
public interface TombstoneContract extends StoreOpener {

  /** There is no tombstone until a journal is removed. */
  @Test
  default void tombstone_isEmptyWithoutARemoval() {
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      assertThat(journal.isCurrent()).isTrue();
      assertThat(store.tombstone(POINT)).isEmpty();
      assertThat(store.tombstones(Records.SPACE)).isEmpty();
    }
  }

  /** Each removal replaces the tombstone, and creating a journal keeps it. */
  @Test
  default void tombstone_isThatOfTheLastRemoval() {
    try (JournalStore store = open()) {
      for (String left : List.of("first", "second", "third")) {
        try (Journal journal = store.create(POINT)) {
          store.remove(journal, Records.bytes(left));
        }
        store.create(POINT).close();
        assertThat(store.tombstone(POINT)).map(Records::text).hasValue(left);
      }
    }
  }

  /** The tombstones of a space are listed in order. */
  @Test
  default void tombstones_areListedSorted() {
    List<JournalName> names = List.of(Records.point("B"), Records.point("a"), Records.point("b/c"));
    try (JournalStore store = open()) {
      for (JournalName name : names) {
        try (Journal journal = store.create(name)) {
          store.remove(journal, Records.bytes("gone"));
        }
      }
      assertThat(store.tombstones(Records.SPACE)).containsExactlyElementsOf(names).isSorted();
      assertThat(store.tombstones(Space.of("agents"))).isEmpty();
    }
  }

  /** Reading several tombstones returns only the requested ones that exist. */
  @Test
  default void readTombstones_returnsThoseOfTheGivenNames() {
    JournalName wanted = Records.point("b/c");
    try (JournalStore store = open()) {
      for (JournalName name : List.of(POINT, wanted)) {
        try (Journal journal = store.create(name)) {
          store.remove(journal, Records.bytes("of " + name.id()));
        }
      }
      assertThat(store.readTombstones(Records.SPACE, List.of(wanted, Records.point("none"))))
          .containsOnlyKeys(wanted)
          .containsEntry(wanted, Records.bytes("of b/c"));
    }
  }

  /** Deleting a tombstone again does nothing. */
  @Test
  default void tombstone_canBeDeletedTwice() {
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      store.remove(journal, Records.bytes("gone"));
      store.deleteTombstone(POINT);
      store.deleteTombstone(POINT);

      assertThat(store.tombstone(POINT)).isEmpty();
      assertThat(store.tombstones(Records.SPACE)).isEmpty();
    }
  }

  /**
   * A tombstone that is read after opening a journal is never out of date relative to that journal.
   */
  @Test
  default void tombstone_isThereBeforeTheRemoval() throws Exception {
    int rounds = TortureLength.count(30, 100);
    AtomicInteger underway = new AtomicInteger();
    Parallel.run(
        2, member -> () -> member == 0 ? removeAll(rounds, underway) : readAll(rounds, underway));
  }

  /** Creates and removes numbered journals, and leaves their numbers in the tombstones. */
  private boolean removeAll(int rounds, AtomicInteger underway) {
    try (JournalStore store = open()) {
      for (int round = 1; round <= rounds; round++) {
        try (Journal journal = store.create(POINT)) {
          journal.append(Records.of(Integer.toString(round)));
          store.remove(journal, Records.bytes(Integer.toString(round)));
          underway.set(round);
        }
      }
    }
    return true;
  }

  private boolean readAll(int rounds, AtomicInteger underway) {
    try (JournalStore store = open()) {
      while (underway.get() < rounds) {
        int removed = underway.get();
        int current = current(store);
        int left = number(store.tombstone(POINT));
        assertThat(left).isGreaterThanOrEqualTo(Math.max(removed, current - 1));
      }
    }
    return true;
  }

  /** Returns the number in the current journal; 0 if there is none. */
  private static int current(JournalStore store) {
    Optional<Journal> found = store.open(POINT);
    if (found.isEmpty()) {
      return 0;
    }
    try (Journal journal = found.get()) {
      List<String> records = Records.readOn(journal);
      return records.isEmpty() ? 0 : Integer.parseInt(records.get(0));
    }
  }

  private static int number(Optional<byte[]> tombstone) {
    return tombstone.map(Records::text).map(Integer::parseInt).orElse(0);
  }
}
