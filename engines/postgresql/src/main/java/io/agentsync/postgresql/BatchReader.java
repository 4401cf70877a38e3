package io.agentsync.postgresql;

import io.agentsync.journal.Contents;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.model.JournalAlteredException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads many journals with few requests. When one of them runs out of records, the request for its
 * next piece is filled up with the journals that follow. Nothing is fetched until it is read.
 */
final class BatchReader {

  /** What each journal adds to a request and its response, apart from its records. */
  private static final int JOURNAL_BYTES = 64;

  /** Limits the wasted work if the reader stops early. */
  private static final int MOST_NAMES = 500;

  private final Tables tables;

  /** The open journals that have bytes left to fetch, in the order in which they will be read. */
  private final Set<Snapshot> pending = new LinkedHashSet<>();

  private BatchReader(Tables tables) {
    this.tables = tables;
  }

  /** Implements {@link JournalStore#readAll}. */
  static void readAll(
      Tables tables, List<JournalName> names, boolean withHistory, Consumer<Contents> reader) {
    int from = 0;
    while (from < names.size()) {
      int most = Math.min(MOST_NAMES, tables.shared.database.download.rows(JOURNAL_BYTES));
      List<JournalName> page = names.subList(from, Math.min(names.size(), from + most));
      from += page.size();
      BatchReader ahead = new BatchReader(tables);
      List<Holdings> found = tables.lookUp(page, withHistory);
      Queue<Contents> all = new ArrayDeque<>();
      for (int i = 0; i < page.size(); i++) {
        all.add(ahead.contents(page.get(i), found.get(i), withHistory));
      }
      for (Contents next = all.poll(); next != null; next = all.poll()) {
        reader.accept(next);
        next.journal().ifPresent(Journal::close);
        next.history().ifPresent(history -> history.forEach(Journal::close));
      }
    }
  }

  /** Implements {@link JournalStore#history(JournalName, int, Consumer)}. */
  static void history(Tables tables, JournalName name, int newest, Consumer<Journal> reader) {
    BatchReader ahead = new BatchReader(tables);
    Queue<Snapshot> all = new ArrayDeque<>();
    for (Holdings.Stored stored :
        tables.find(connection -> Holdings.newest(connection, name, newest))) {
      all.add(ahead.open(name, stored, false));
    }
    for (Snapshot next = all.poll(); next != null; next = all.poll()) {
      if (next.cursor.position() == 0 && ahead.pending.contains(next)) {
        ahead.fetch(next);
      }
      if (!next.deleted) {
        reader.accept(next);
      }
      next.close();
    }
  }

  private Contents contents(JournalName name, Holdings holdings, boolean withHistory) {
    Optional<Journal> current = holdings.current().map(stored -> open(name, stored, true));
    List<Journal> history = new ArrayList<>();
    holdings.history().forEach(stored -> history.add(open(name, stored, false)));
    return new Contents(
        name, current, holdings.tombstone(), withHistory ? Optional.of(history) : Optional.empty());
  }

  private Snapshot open(JournalName name, Holdings.Stored stored, boolean current) {
    Snapshot journal = new Snapshot(name, stored, current);
    if (stored.length() > 0) {
      pending.add(journal);
    }
    return journal;
  }

  private void fetch(Snapshot wanted) {
    Database database = tables.shared.database;
    List<Snapshot> journals = new ArrayList<>();
    List<Piece.Range> ranges = new ArrayList<>();
    long room = database.download.bytes();
    journals.add(wanted);
    ranges.add(wanted.next(room));
    room -= ranges.get(0).length();
    for (Snapshot other : pending) {
      if (room <= 0) {
        break;
      }
      // At most one piece of each journal waits to be read, which bounds the memory.
      if (other != wanted && other.cursor.position() == 0) {
        Piece.Range range = other.next(Math.max(room, PieceSize.SMALLEST));
        journals.add(other);
        ranges.add(range);
        room -= range.length() + JOURNAL_BYTES;
      }
    }
    List<Piece> pieces =
        tables.call(connection -> Piece.fetch(database, connection, ranges, "", List.of()));
    wanted.accept(pieces.get(0));
    for (int i = 1; i < journals.size(); i++) {
      try {
        journals.get(i).accept(pieces.get(i));
      } catch (JournalAlteredException e) {
        journals.get(i).fail(e);
      }
    }
  }

  /**
   * A journal up to the length that it had when it was looked up. If it is pruned while it is being
   * read, it ends early.
   */
  private final class Snapshot implements Journal {
    private final Cursor cursor;
    private final long length;
    private final boolean current;
    private boolean deleted;
    private @Nullable JournalAlteredException failure;

    Snapshot(JournalName name, Holdings.Stored stored, boolean current) {
      this.cursor = new Cursor(stored.id(), name, tables.location());
      this.length = stored.length();
      this.current = current;
    }

    Piece.Range next(long most) {
      return cursor.next(Math.min(most, length - cursor.position()));
    }

    void accept(Piece piece) {
      deleted = !piece.exists();
      long before = cursor.position();
      if (!deleted) {
        cursor.accept(piece);
      }
      if (cursor.position() == before || cursor.position() >= length) {
        pending.remove(this);
      }
    }

    /** Keeps an error for this journal's own reader. */
    void fail(JournalAlteredException error) {
      failure = error;
      pending.remove(this);
    }

    @Override
    public List<Entry> read() {
      if (failure != null) {
        throw failure;
      }
      while (!cursor.hasRecords() && pending.contains(this)) {
        fetch(this);
      }
      return cursor.take();
    }

    @Override
    public boolean reachedEnd() {
      return failure == null && !cursor.hasRecords() && !pending.contains(this);
    }

    @Override
    public JournalName name() {
      return cursor.name;
    }

    @Override
    public String place() {
      return cursor.place();
    }

    @Override
    public boolean append(List<byte[]> records) {
      if (current) {
        throw new UnsupportedOperationException(place() + " is open for reading only");
      }
      return false;
    }

    @Override
    public boolean wasCurrentWhenRead() {
      return current;
    }

    @Override
    public boolean isCurrent() {
      return current && tables.lookUp(name()).isCurrent(cursor.journal);
    }

    @Override
    public void sync() {
      // The server makes a record visible only after flushing it.
    }

    @Override
    public void close() {
      pending.remove(this);
    }
  }
}
