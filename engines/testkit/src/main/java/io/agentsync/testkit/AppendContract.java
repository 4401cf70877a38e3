package io.agentsync.testkit;

import static io.agentsync.testkit.Records.POINT;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * Tests that appended records are stored intact, and that every reader sees them in the same order.
 */
public interface AppendContract extends StoreOpener {

  /** A reader finds an appended record whether it opened the journal before or after the append. */
  @Test
  default void append_isReadByEveryReader() {
    try (JournalStore mine = open();
        JournalStore other = open();
        Journal writer = mine.create(POINT);
        Journal early = other.open(POINT).orElseThrow()) {
      assertThat(writer.append(Records.of("one"))).isTrue();

      assertThat(Records.readOn(early)).containsExactly("one");
      assertThat(Records.all(other, POINT)).containsExactly("one");
      assertThat(Records.readOn(writer)).containsExactly("one");
    }
  }

  /** The records of one append keep their order. */
  @Test
  default void append_ofSeveralRecordsKeepsTheirOrder() {
    List<String> records = Records.numbered("writer", 300);
    try (JournalStore store = open();
        Journal writer = store.create(POINT)) {
      assertThat(writer.append(Records.of(records.toArray(String[]::new)))).isTrue();

      assertThat(Records.all(store, POINT)).isEqualTo(records);
    }
  }

  /** The result contains the records of other processes, followed by the caller's own. */
  @Test
  default void appendAndRead_returnsAllRecordsUpToItsOwn() {
    try (JournalStore mine = open();
        JournalStore other = open();
        Journal writer = mine.create(POINT);
        Journal another = other.create(POINT)) {
      writer.append(Records.of("one"));
      another.append(Records.of("two"));
      Journal.AppendResult appendResult = writer.appendAndRead(Records.of("three", "four"));

      assertThat(appendResult.current()).isTrue();
      assertThat(Records.readOn(appendResult.entries(), writer))
          .containsExactly("one", "two", "three", "four");
      another.append(Records.of("five"));
      assertThat(Records.readOn(writer)).containsExactly("five");
    }
  }

  /** Unconfirmed records come before those that the process appends next. */
  @Test
  default void appendUnconfirmed_keepsTheOrder() {
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      List<String> expected = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        journal.appendUnconfirmed(Records.of("a" + i, "b" + i));
        journal.append(Records.of("c" + i));
        expected.addAll(List.of("a" + i, "b" + i, "c" + i));
      }
      assertThat(Records.readOn(journal)).isEqualTo(expected);
    }
  }

  /** {@code appendAndRead} and {@code read} each continue where the other stopped. */
  @Test
  default void appendAndRead_takesTurnsWithRead() {
    List<String> seen = new ArrayList<>();
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      for (int i = 0; i < 20; i++) {
        journal.append(Records.of("a" + i));
        seen.addAll(Records.readOn(journal.appendAndRead(Records.of("b" + i)).entries(), journal));
      }
      assertThat(seen).isEqualTo(Records.all(store, POINT)).hasSize(40);
    }
  }

  /** All readers see the same order, which preserves the order of each writer's records. */
  @Test
  default void append_manyThreadsKeepOneOrder() throws Exception {
    int writers = 4;
    int count = 200;
    Parallel.run(
        writers, writer -> () -> Records.appendAll(this, Records.numbered("w" + writer, count)));
    try (JournalStore store = open();
        JournalStore other = open()) {
      List<String> order = Records.all(store, POINT);

      assertThat(order).hasSize(writers * count).isEqualTo(Records.all(other, POINT));
      for (int writer = 0; writer < writers; writer++) {
        assertThat(Records.by("w" + writer, order))
            .isEqualTo(Records.numbered("w" + writer, count));
      }
    }
  }

  /** Readers that follow a journal see the same order as later readers. */
  @Test
  default void append_onlyEverAddsToWhatWasRead() throws Exception {
    int count = 300;
    List<Callable<List<String>>> work =
        List.of(
            () -> Records.appendAll(this, Records.numbered("a", count)),
            () -> Records.appendAll(this, Records.numbered("b", count)),
            () -> Records.follow(this, 2 * count),
            () -> Records.follow(this, 2 * count));
    List<List<String>> seen = Parallel.run(work.size(), work::get);
    try (JournalStore store = open()) {
      List<String> order = Records.all(store, POINT);

      assertThat(seen.get(2)).isEqualTo(order);
      assertThat(seen.get(3)).isEqualTo(order);
    }
  }

  /** A record may contain every byte except the line feed. */
  @Test
  default void append_keepsEveryByte() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int value = 0; value < 256; value++) {
      if (value != '\n') {
        bytes.write(value);
      }
    }
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      journal.append(List.of(bytes.toByteArray()));

      assertThat(journal.read()).singleElement().extracting("bytes").isEqualTo(bytes.toByteArray());
    }
  }

  /** A record may be up to 256 KiB long. */
  @Test
  default void append_keepsTheLongestRecordWhole() {
    String longest = "x".repeat(256 * 1024);
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      journal.append(Records.of("before", longest, "after"));

      assertThat(Records.readOn(journal)).containsExactly("before", longest, "after");
    }
  }

  /** Appending no records succeeds and changes nothing. */
  @Test
  default void append_ofNoRecordsChangesNothing() {
    try (JournalStore store = open();
        Journal journal = store.create(POINT)) {
      assertThat(journal.append(List.of())).isTrue();
      assertThat(journal.read()).isEmpty();
    }
  }
}
