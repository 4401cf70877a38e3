package io.agentsync.postgresql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * A range of a journal's bytes, as the server returned it. The range may begin or end in the middle
 * of a row, and of a record.
 *
 * @param exists false if the journal has been deleted
 * @param length the length of the whole journal
 */
record Piece(boolean exists, boolean current, long length, List<Part> parts) {

  static final Piece NONE = new Piece(false, false, 0, List.of());

  /** The query for {@link #fetch}. */
  private static final String READ =
      """
      SELECT %s, place, found.* FROM unnest(?::bigint[], ?::bigint[], ?::bigint[], ?::bigint[])
        WITH ORDINALITY AS asked (target, last_start, low, high, place),
      LATERAL (
        SELECT archived IS NULL, length, start, token, CASE WHEN start + length(lines) > low THEN
          substring(lines, (greatest(low - start, 0) + 1)::int, (high - greatest(low, start))::int) END
        FROM journal LEFT JOIN records ON journal = target AND start >= last_start AND start < high
        WHERE id = target ORDER BY start) found
      ORDER BY place, start
      """
          .formatted(PostgresClock.NOW);

  /** What one row of the result costs on the wire, apart from its records. */
  private static final int ROW_BYTES = 40;

  /**
   * The bytes to fetch.
   *
   * @param lastStart the start of the last row that has been read, or -1. That row's token is
   *     fetched again, to detect a failover that lost the row.
   */
  record Range(long journal, long lastStart, long from, long length) {}

  /** The bytes of one row that lie in the range. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Part(long start, long token, byte[] bytes) {}

  /**
   * Fetches ranges with one request, and returns a piece for each.
   *
   * @param before statements to run first, in the same request
   * @param values the parameters of those statements
   */
  static List<Piece> fetch(
      Database database,
      DatabaseConnection connection,
      List<Range> ranges,
      String before,
      List<Object> values)
      throws SQLException {
    List<Object> all = new ArrayList<>(values);
    all.add(Columns.numbers(ranges, Range::journal));
    all.add(Columns.numbers(ranges, Range::lastStart));
    all.add(Columns.numbers(ranges, Range::from));
    all.add(Columns.numbers(ranges, range -> range.from + range.length));
    List<Piece> pieces = new ArrayList<>(Collections.nCopies(ranges.size(), NONE));
    long start = System.nanoTime();
    List<Integer> sizes =
        database.clock.query(
            connection,
            before.isEmpty() ? READ : before + READ,
            row -> ROW_BYTES + add(row, pieces),
            all.toArray());
    long bytes = 0;
    for (int size : sizes) {
      bytes += size;
    }
    database.observe(database.download, bytes, start);
    return pieces;
  }

  private static int add(ResultSet row, List<Piece> pieces) throws SQLException {
    int index = row.getInt(2) - 1;
    if (!pieces.get(index).exists) {
      pieces.set(index, new Piece(true, row.getBoolean(3), row.getLong(4), new ArrayList<>()));
    }
    long start = row.getLong(5);
    if (row.wasNull()) {
      return 0;
    }
    byte[] bytes = Objects.requireNonNullElse(row.getBytes(7), new byte[0]);
    pieces.get(index).parts.add(new Part(start, row.getLong(6), bytes));
    return bytes.length;
  }
}
