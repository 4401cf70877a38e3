package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.Session;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that every process can read a session's notes until the session is deleted. */
public interface NotesContract extends StoreOpener {

  /** A note replaces the previous note in its slot, and leaves the other slots unchanged. */
  @Test
  default void note_changesOnlyItsOwnSlots() {
    try (JournalStore store = open();
        JournalStore other = open();
        Session session = store.openSession(new ManualTime().now())) {
      assertThat(other.notes(session.id())).isEmpty();
      session.note(notes(0, "zero", 1, "one", 4, "four"));
      assertThat(texts(other, session)).containsExactly("zero", "one", "", "", "four");

      session.note(notes(1, "a much longer one"));
      session.note(notes(1, "1", 3, "three"));
      assertThat(texts(other, session)).containsExactly("zero", "1", "", "three", "four");

      session.note(notes(4, ""));
      session.note(new TreeMap<>());
      assertThat(texts(store, session).subList(0, 4)).containsExactly("zero", "1", "", "three");
      assertThat(texts(store, session).stream().skip(4)).containsOnly("");
    }
  }

  /** A reader can ask for some slots, including unused ones, and finds each note in its place. */
  @Test
  default void notes_canBeReadSelectively() {
    try (JournalStore store = open();
        Session session = store.openSession(new ManualTime().now())) {
      session.note(notes(0, "zero", 3, "three", 300, "middle", 700, "far"));
      Set<Integer> slots = Set.of(2, 3, 700, 5000);

      for (List<byte[]> found :
          List.of(
              store.notes(session.id(), slots),
              Objects.requireNonNull(
                      store.readSessions(Set.of(session.id()), slots).get(session.id()))
                  .notes())) {
        assertThat(Stream.of(2, 3, 700).map(found::get).map(Records::text))
            .containsExactly("", "three", "far");
        assertThat(found.stream().skip(701).map(Records::text)).allMatch(String::isEmpty);
      }
      assertThat(store.readSessions(Set.of(session.id(), "unknown"), Set.of()))
          .containsOnlyKeys(session.id());
    }
  }

  /** Each session has its own notes, and an unknown session has none. */
  @Test
  default void note_isOfOneSessionOnly() {
    try (JournalStore store = open();
        Session one = store.openSession(new ManualTime().now());
        Session two = store.openSession(new ManualTime().now())) {
      one.note(notes(0, "mine"));
      two.note(notes(0, "yours"));

      assertThat(texts(store, one)).containsExactly("mine");
      assertThat(texts(store, two)).containsExactly("yours");
      for (String strange : List.of("unknown", "", "..", "../x", "/", "a b", "\0")) {
        assertThat(store.notes(strange)).isEmpty();
      }
    }
  }

  /** Notes up to the maximum length are read back unchanged. */
  @Test
  default void note_mayHaveTheMaximumLength() {
    String longest = "é{\"x\": 1}" + "x".repeat(Session.MAX_NOTE_BYTES - 10);
    try (JournalStore store = open();
        Session session = store.openSession(new ManualTime().now())) {
      session.note(notes(0, longest, 1, "beside it"));
      assertThat(texts(store, session)).containsExactly(longest, "beside it");
    }
  }

  /** A call with an invalid note writes none of its notes. */
  @Test
  default void note_thatBreaksARuleIsRefused() {
    try (JournalStore store = open();
        Session session = store.openSession(new ManualTime().now())) {
      session.note(notes(0, "before"));
      List<SortedMap<Integer, byte[]>> wrong =
          List.of(
              notes(0, "x", 1, "x".repeat(Session.MAX_NOTE_BYTES + 1)),
              notes(0, "x", 1, "two\nlines"),
              notes(0, "x", 1, "blank behind "),
              notes(0, "x", Session.MAX_NOTES, "x"),
              notes(-1, "x", 0, "x"));
      for (SortedMap<Integer, byte[]> notes : wrong) {
        assertThatThrownBy(() -> session.note(notes)).isInstanceOf(IllegalArgumentException.class);
      }
      assertThat(texts(store, session)).containsExactly("before");
    }
  }

  /** Writing ten thousand notes and then a hundred changes takes less than a second. */
  @Test
  default void note_ofTenThousandSlotsIsQuick() {
    TreeMap<Integer, byte[]> many = new TreeMap<>();
    IntStream.range(0, 10_000).forEach(i -> many.put(i, Records.bytes("{\"n\":" + i + "}")));
    try (JournalStore store = open();
        Session session = store.openSession(new ManualTime().now())) {
      Stopwatch.assertFinishesWithin(
          Duration.ofSeconds(1),
          () -> {
            session.note(many);
            IntStream.range(0, 100).forEach(i -> session.note(notes(i * 100, "again")));
          });
      assertThat(store.notes(session.id())).hasSize(10_000);
      assertThat(texts(store, session).get(9_999)).isEqualTo("{\"n\":9999}");
      assertThat(texts(store, session).get(9_900)).isEqualTo("again");
    }
  }

  /** Notes outlive the end of their session, but not its deletion. */
  @Test
  default void note_isReadableAfterTheEnd_untilTheSessionIsDeleted() {
    ManualTime time = new ManualTime();
    try (JournalStore store = open();
        JournalStore other = open()) {
      Session session = store.openSession(time.now());
      session.note(notes(0, "last words", 7, "seven"));
      session.end(time.now());
      session.note(notes(0, "from beyond"));

      assertThat(texts(other, session).get(0)).isEqualTo("last words");
      assertThat(texts(other, session)).hasSize(8);
      other.deleteSession(session.id());
      assertThat(store.notes(session.id())).isEmpty();
    }
  }

  /** Closing a session deletes its notes, and later notes are ignored. */
  @Test
  default void note_isDeletedWithAClosedSession() {
    try (JournalStore store = open()) {
      Session session = store.openSession(new ManualTime().now());
      session.note(notes(0, "mine"));
      session.close();
      session.note(notes(0, "from beyond"));

      assertThat(store.notes(session.id())).isEmpty();
      assertThat(store.sessions()).isEmpty();
    }
  }

  /** Notes can be read safely while they are being written. */
  @Test
  default void note_mayBeReadWhileItIsWritten() throws Exception {
    try (JournalStore store = open();
        Session session = store.openSession(new ManualTime().now())) {
      Parallel.run(
          2,
          member ->
              () -> {
                for (int i = 0; i < 500; i++) {
                  if (member == 0) {
                    session.note(notes(0, "n=" + i + " n=" + i, 1, "n=" + i + " n=" + i));
                  } else {
                    store.notes(session.id());
                    assertThat(store.probe(session.id())).isEqualTo(Life.ALIVE);
                  }
                }
                return true;
              });
      assertThat(texts(store, session)).containsExactly("n=499 n=499", "n=499 n=499");
    }
  }

  private static List<String> texts(JournalStore store, Session session) {
    return store.notes(session.id()).stream().map(Records::text).toList();
  }

  private static SortedMap<Integer, byte[]> notes(Object... slotsAndTexts) {
    SortedMap<Integer, byte[]> notes = new TreeMap<>();
    List<Object> all = Stream.of(slotsAndTexts).toList();
    for (int i = 0; i < all.size(); i += 2) {
      notes.put((Integer) all.get(i), Records.bytes((String) all.get(i + 1)));
    }
    return notes;
  }
}
