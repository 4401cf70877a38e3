package io.agentsync.testkit;

import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import java.util.ArrayList;
import java.util.List;

/** Appends numbered records, and continues in the next journal when one is removed. */
final class RecordWriter {

  private RecordWriter() {}

  /** Appends each record on its own; returns those for which the append returned true. */
  static List<String> write(StoreOpener opener, JournalName name, String writer, int count) {
    try (JournalStore store = opener.open()) {
      return write(store, name, writer, count);
    }
  }

  /** Appends each record on its own; returns those for which the append returned true. */
  static List<String> write(JournalStore store, JournalName name, String writer, int count) {
    List<String> appended = new ArrayList<>();
    Journal journal = store.create(name);
    for (String record : Records.numbered(writer, count)) {
      if (journal.append(Records.of(record))) {
        appended.add(record);
      } else {
        journal.close();
        journal = store.create(name);
      }
    }
    journal.close();
    return appended;
  }
}
