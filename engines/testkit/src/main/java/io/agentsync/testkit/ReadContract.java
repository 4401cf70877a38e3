package io.agentsync.testkit;

import static io.agentsync.testkit.Records.POINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * Tests that each read continues where the previous one stopped, and that the records read can be
 * made durable.
 */
public interface ReadContract extends StoreOpener {

  /** A new journal is empty. */
  @Test
  default void read_ofANewJournalIsEmpty() {
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      assertThat(journal.read()).isEmpty();
    }
  }

  /** Each read returns the records appended since the previous read. */
  @Test
  default void read_goesOnWhereItEnded() {
    try (JournalStore store = open();
        Journal writer = store.create(POINT);
        Journal reader = store.open(POINT).orElseThrow()) {
      writer.append(Records.of("one", "two"));
      assertThat(Records.readOn(reader)).containsExactly("one", "two");
      assertThat(Records.readOn(reader)).isEmpty();

      writer.append(Records.of("three"));
      assertThat(Records.readOn(reader)).containsExactly("three");
    }
  }

  /** Each journal handle starts reading at the beginning. */
  @Test
  default void read_beginsAtTheBeginningForEachHandle() {
    try (JournalStore store = open();
        Journal first = store.create(POINT);
        Journal second = store.create(POINT)) {
      first.append(Records.of("one"));

      assertThat(Records.readOn(first)).containsExactly("one");
      assertThat(Records.readOn(second)).containsExactly("one");
    }
  }

  /** Positions increase, so that a message can identify a record by its position. */
  @Test
  default void read_givesPositionsThatGoUp() {
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      journal.append(Records.of("one", "two"));
      journal.append(Records.of("three"));

      assertThat(journal.read().stream().map(Entry::position))
          .hasSize(3)
          .doesNotHaveDuplicates()
          .isSorted();
    }
  }

  /** {@code reachedEnd} is true only when all records have been returned. */
  @Test
  default void reachedEnd_isFalseWhileThereIsMore() {
    try (JournalStore store = open();
        Journal writer = store.create(POINT);
        Journal reader = store.open(POINT).orElseThrow()) {
      appendMuch(writer);
      int seen = 0;
      int given;
      do {
        given = reader.read().size();
        seen += given;
      } while (given > 0 && !reader.reachedEnd());

      assertThat(seen).isEqualTo(200);
      writer.append(Records.of("one"));
      assertThat(Records.readOn(reader)).containsExactly("one");
    }
  }

  /**
   * After {@code appendAndRead}, too, {@code reachedEnd} is true only when all records have been
   * returned.
   */
  @Test
  default void reachedEnd_isFalseAfterAnAppendWhileThereIsMore() {
    try (JournalStore store = open();
        Journal writer = store.create(POINT);
        Journal reader = store.open(POINT).orElseThrow()) {
      appendMuch(writer);
      int given = reader.appendAndRead(Records.of("mine")).entries().size();
      int seen = given;
      while (given > 0 && !reader.reachedEnd()) {
        given = reader.read().size();
        seen += given;
      }
      assertThat(seen).isEqualTo(201);
    }
  }

  /** A read never returns part of a record that is still being written. */
  @Test
  default void read_givesOnlyWholeRecords() throws Exception {
    List<String> records = Collections.nCopies(60, "<" + "x".repeat(100_000) + ">");
    List<Callable<List<String>>> work =
        List.of(
            () -> Records.appendAll(this, records),
            () -> Records.follow(this, records.size()),
            () -> Records.follow(this, records.size()));

    boolean whole = Parallel.run(work.size(), work::get).stream().allMatch(records::equals);
    assertThat(whole).isTrue();
  }

  /** Writers and readers can sync a journal, even after it has been removed. */
  @Test
  default void sync_returnsForWritersAndReaders() {
    try (JournalStore store = open();
        Journal writer = store.create(POINT);
        Journal reader = store.open(POINT).orElseThrow()) {
      writer.append(Records.of("one"));
      reader.read();

      assertThatCode(writer::sync).doesNotThrowAnyException();
      assertThatCode(reader::sync).doesNotThrowAnyException();
      store.remove(writer, Records.bytes("gone"));
      assertThatCode(reader::sync).doesNotThrowAnyException();
      assertThat(Records.readOn(writer)).containsExactly("one");
    }
  }

  /** Closing one handle does not affect the journal or its other handles. */
  @Test
  default void close_leavesTheJournalAndOtherHandlesAlone() {
    try (JournalStore store = open();
        Journal kept = store.create(POINT)) {
      store.create(POINT).close();
      kept.append(Records.of("one"));

      assertThat(kept.isCurrent()).isTrue();
      assertThat(Records.readOn(kept)).containsExactly("one");
    }
  }

  /** Appends 200 records of four megabytes together. */
  private static void appendMuch(Journal writer) {
    byte[] longOne = Records.bytes("x".repeat(40_000));
    for (int i = 0; i < 100; i++) {
      writer.append(List.of(longOne, Records.bytes("short")));
    }
  }
}
