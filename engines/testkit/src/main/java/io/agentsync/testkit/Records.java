package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes and reads records as text. */
final class Records {

  static final Space SPACE = Space.of("syncpoints");
  static final JournalName POINT = point("point");

  private Records() {}

  static JournalName point(String id) {
    return SPACE.journal(id);
  }

  static List<byte[]> of(String... texts) {
    return Stream.of(texts).map(Records::bytes).toList();
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns numbered records of a writer: "writer 0", "writer 1", … */
  static List<String> numbered(String writer, int count) {
    return IntStream.range(0, count).mapToObj(number -> writer + " " + number).toList();
  }

  /** Reads all records that the journal has not returned yet. */
  static List<String> readOn(Journal journal) {
    return readOn(journal.read(), journal);
  }

  /** Returns records that have been read, and all that follow. */
  static List<String> readOn(List<Entry> first, Journal journal) {
    List<String> texts = new ArrayList<>();
    List<Entry> entries = first;
    while (!entries.isEmpty()) {
      entries.forEach(entry -> texts.add(text(entry.bytes())));
      entries = journal.read();
    }
    return texts;
  }

  /** Appends records in one call, and closes the journal. */
  static void append(JournalStore store, JournalName name, String... texts) {
    try (Journal journal = store.create(name)) {
      journal.append(of(texts));
    }
  }

  /** Appends each record on its own, and returns them. */
  static List<String> appendAll(StoreOpener opener, List<String> records) {
    try (JournalStore store = opener.open();
        Journal journal = store.create(POINT)) {
      records.forEach(record -> assertThat(journal.append(of(record))).isTrue());
    }
    return records;
  }

  /** Reads a journal until that many records are there. */
  static List<String> follow(StoreOpener opener, int count) {
    List<String> seen = new ArrayList<>();
    try (JournalStore store = opener.open();
        Journal journal = store.create(POINT)) {
      assertThat(Eventually.so(() -> seen.addAll(readOn(journal)) && seen.size() >= count))
          .isTrue();
    }
    return seen;
  }

  /** Opens a journal and reads all records. */
  static List<String> all(JournalStore store, JournalName name) {
    try (Journal journal = store.open(name).orElseThrow()) {
      return readOn(journal);
    }
  }

  static String text(byte[] record) {
    return new String(record, StandardCharsets.UTF_8);
  }

  /** Returns the records of one writer, in their order. */
  static List<String> by(String writer, List<String> records) {
    return records.stream().filter(record -> record.startsWith(writer + " ")).toList();
  }
}
