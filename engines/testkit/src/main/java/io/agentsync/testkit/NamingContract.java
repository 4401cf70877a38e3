package io.agentsync.testkit;

import static io.agentsync.testkit.Records.POINT;
import static io.agentsync.testkit.Records.point;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that a name refers to at most one current journal, and that different names refer to
 * different journals.
 */
public interface NamingContract extends StoreOpener {

  /** Opening a journal that does not exist does not create it. */
  @Test
  default void open_findsNothingAndCreatesNothing() {
    try (JournalStore store = open()) {
      assertThat(store.open(POINT)).isEmpty();
      assertThat(store.list(Records.SPACE)).isEmpty();
      assertThat(store.open(POINT)).isEmpty();
    }
  }

  /** A store exists once it contains a journal. */
  @Test
  default void exists_onceThereIsAJournal() {
    try (JournalStore store = open();
        JournalStore other = open();
        Journal journal = store.create(POINT)) {
      assertThat(store.exists()).isTrue();
      assertThat(other.exists()).isTrue();
      assertThat(other.locationExists()).isTrue();
      assertThat(other.durability()).isEqualTo(store.durability());
      assertThat(store.location()).isNotBlank();
      assertThat(journal.place()).isNotBlank();
      assertThat(journal.name()).isEqualTo(POINT);
    }
  }

  /** Creating a journal that already exists opens the existing journal. */
  @Test
  default void create_opensAnExistingJournal() {
    try (JournalStore store = open();
        Journal first = store.create(POINT);
        Journal second = store.create(POINT)) {
      second.append(Records.of("one"));

      assertThat(first.isCurrent()).isTrue();
      assertThat(Records.readOn(first)).containsExactly("one");
    }
  }

  /** Threads that create a journal at the same time get the same one. */
  @Test
  default void create_sameNameByManyThreadsIsOneJournal() throws Exception {
    for (int round = 0; round < 20; round++) {
      JournalName name = point("round-" + round);
      Parallel.run(4, writer -> () -> createAndAppend(name, "w" + writer));

      try (JournalStore store = open()) {
        assertThat(Records.all(store, name)).containsExactlyInAnyOrder("w0", "w1", "w2", "w3");
      }
    }
  }

  /** IDs that differ only in case refer to different journals, on every file system. */
  @Test
  default void ids_thatDifferInCaseAreTwoJournals() {
    assertApart(List.of("build", "Build", "BUILD", "builD"));
  }

  /** IDs of every allowed form refer to different journals, and are listed unchanged. */
  @Test
  default void ids_ofEveryShapeAreApart() {
    assertApart(
        List.of(
            "a/b",
            "a:b",
            "a.b",
            "a@b",
            "a+b",
            "a-b",
            "_",
            "0",
            "CON",
            "con",
            "nul.txt",
            "a.",
            "a",
            "a/",
            "a//b",
            "a/.",
            "a/..",
            "x.jsonl",
            "x.tmp",
            "x".repeat(128),
            "X".repeat(128)));
  }

  /** The same ID in two spaces refers to two journals. */
  @Test
  default void spaces_areApart() {
    JournalName other = Space.of("agents").journal(POINT.id());
    try (JournalStore store = open();
        Journal journal = store.create(POINT);
        Journal elsewhere = store.create(other)) {
      journal.append(Records.of("one"));

      assertThat(elsewhere.read()).isEmpty();
      assertThat(store.list(Space.of("agents"))).containsExactly(other);
      assertThat(store.list(Records.SPACE)).containsExactly(POINT);
    }
  }

  /** Listing a space that has no journals returns an empty list. */
  @Test
  default void list_ofAnUnknownSpaceIsEmpty() {
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      assertThat(journal.isCurrent()).isTrue();
      assertThat(store.list(Space.of("nowhere"))).isEmpty();
      assertThat(store.tombstones(Space.of("nowhere"))).isEmpty();
    }
  }

  /** Names are listed in sorted order. */
  @Test
  default void list_isSorted() {
    try (JournalStore store = open()) {
      for (String id : List.of("b", "a", "C", "a/b", "10", "9")) {
        store.create(point(id)).close();
      }
      assertThat(store.list(Records.SPACE)).hasSize(6).isSorted();
    }
  }

  private void assertApart(List<String> ids) {
    try (JournalStore store = open();
        JournalStore other = open()) {
      for (String id : ids) {
        try (Journal journal = store.create(point(id))) {
          journal.append(Records.of("of " + id));
        }
      }
      for (String id : ids) {
        assertThat(Records.all(other, point(id))).containsExactly("of " + id);
      }
      assertThat(other.list(Records.SPACE).stream().map(JournalName::id))
          .containsExactlyInAnyOrderElementsOf(ids);
    }
  }

  private boolean createAndAppend(JournalName name, String record) {
    try (JournalStore store = open();
        Journal journal = store.create(name)) {
      return journal.append(Records.of(record));
    }
  }
}
