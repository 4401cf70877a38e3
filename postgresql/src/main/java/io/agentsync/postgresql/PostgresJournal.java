package io.agentsync.postgresql;

import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.model.JournalAlteredException;
import java.io.ByteArrayOutputStream;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** A journal as rows of the table {@code records}: one row for each append. */
final class PostgresJournal implements Journal {

  /** Limits one read to what even a slow network can deliver within {@link Database#SHORT}. */
  private static final long READ_BYTES = 128 << 10;

  /** Small enough for the socket buffer, so that a suspended process cannot hold up a commit. */
  private static final long BYTES_AFTER_APPEND = 8 << 10;

  private static final String APPEND = "SELECT append_records(?, ?, ?, ?, ?, ?);";

  /**
   * Also returns the token of the last row already read, to detect a failover that lost that row.
   */
  private static final String READ =
      """
      SELECT archived IS NULL, length, start, token, CASE WHEN start >= ? THEN lines END
      FROM journal LEFT JOIN records ON journal = id AND start >= ? AND start < ?
        AND start + length(lines) <= ?
      WHERE id = ? ORDER BY start
      """;

  private static final String UNCHANGED =
      "SELECT FROM journal WHERE id = ? AND length = ? AND archived IS NULL";
  private static final String APPEND_AND_READ = APPEND + READ;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Rows(
      boolean current, long length, long start, long token, byte @Nullable [] lines) {}

  final long id;
  private final PostgresStore store;
  private final JournalName name;
  private List<Entry> unread = new ArrayList<>();
  private long lastStart = -1;
  private long lastToken;
  private long position;
  private long count;
  private boolean current = true;
  private boolean reachedEnd;
  private boolean idle;

  PostgresJournal(PostgresStore store, JournalName name, long id) {
    this.store = store;
    this.name = name;
    this.id = id;
  }

  @Override
  public JournalName name() {
    return name;
  }

  @Override
  public String place() {
    return name + " in " + store.location();
  }

  /** Fetches all records of an archived journal; returns false if the journal has been deleted. */
  boolean fetchAll() {
    current = false;
    boolean there;
    do {
      there = fetch();
    } while (!reachedEnd);
    return there;
  }

  private boolean fetch() {
    Object[] values = {position, lastStart, position + READ_BYTES, Long.MAX_VALUE, id};
    long before = position;
    boolean there =
        accept(store.call(connection -> connection.query(READ, PostgresJournal::rows, values)));
    if (position == before && !reachedEnd) {
      throw new JournalAlteredException(place());
    }
    return there;
  }

  @Override
  public List<Entry> read() {
    long known = position;
    // A waiting process polls once a second, and this query costs the server less than a fetch.
    boolean unchanged = idle && store.call(connection -> connection.run(UNCHANGED, id, known));
    if (!unchanged && (current || !reachedEnd)) {
      fetch();
    }
    idle = current && unread.isEmpty();
    return take();
  }

  @Override
  public List<Entry> readAfterNotification() {
    idle = false;
    return read();
  }

  @Override
  public boolean append(List<byte[]> records) {
    if (records.isEmpty()) {
      return isCurrent();
    }
    store.liveness().expect(name);
    long end = position + BYTES_AFTER_APPEND;
    Object[] values = {
      id, lastStart, lastToken, token(), false, lines(records), position, lastStart, end, end, id
    };
    accept(
        store.write(
            connection -> {
              try {
                return connection.query(APPEND_AND_READ, PostgresJournal::rows, values);
              } finally {
                // A retry must first check whether this attempt's token was written.
                values[4] = true;
              }
            }));
    return current;
  }

  @Override
  public AppendResult appendAndRead(List<byte[]> records) {
    boolean appended = append(records);
    return new AppendResult(appended, reachedEnd && !records.isEmpty() ? take() : read());
  }

  @Override
  public void appendUnconfirmed(List<byte[]> records) {
    Object[] values = {id, lastStart, lastToken, token(), false, lines(records)};
    if (!records.isEmpty()) {
      store.send(connection -> connection.run(APPEND, values));
    }
  }

  private static long token() {
    return ThreadLocalRandom.current().nextLong();
  }

  private static byte[] lines(List<byte[]> records) {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    for (byte[] record : records) {
      lines.writeBytes(record);
      lines.write('\n');
    }
    return lines.toByteArray();
  }

  private static Rows rows(ResultSet row) throws SQLException {
    return new Rows(
        row.getBoolean(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getBytes(5));
  }

  private boolean accept(List<Rows> found) {
    if (found.isEmpty()) {
      if (current && position > 0 && store.tombstone(name).isEmpty()) {
        throw new JournalAlteredException(place());
      }
      current = false;
      reachedEnd = true;
      return false;
    }
    if (lastStart >= 0 && found.get(0).token() != lastToken) {
      throw new JournalAlteredException(place());
    }
    for (Rows rows : found) {
      byte[] lines = rows.lines();
      if (lines != null) {
        if (rows.start() != position) {
          throw new JournalAlteredException(place());
        }
        split(lines);
        lastStart = position;
        lastToken = rows.token();
        position += lines.length;
      }
    }
    current = found.get(0).current();
    reachedEnd = position == found.get(0).length();
    return true;
  }

  private void split(byte[] lines) {
    int from = 0;
    for (int i = 0; i < lines.length; i++) {
      if (lines[i] == '\n') {
        unread.add(new Entry(Arrays.copyOfRange(lines, from, i), count++));
        from = i + 1;
      }
    }
  }

  private List<Entry> take() {
    List<Entry> taken = unread;
    unread = new ArrayList<>();
    return taken;
  }

  @Override
  public boolean reachedEnd() {
    return reachedEnd && unread.isEmpty();
  }

  @Override
  public boolean wasCurrentWhenRead() {
    return current;
  }

  @Override
  public boolean isCurrent() {
    return store.call(
        connection -> connection.is("SELECT archived IS NULL FROM journal WHERE id = ?", id));
  }

  @Override
  public void sync() {
    // The server makes a record visible only after flushing it.
  }

  @Override
  public void close() {
    // A journal holds no resources on the server.
  }
}
