package io.agentsync.postgresql;

import io.agentsync.journal.JournalName;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the tables hold under one name at one moment, without the records.
 *
 * @param history the archived journals, oldest first, if they were asked for
 */
record Holdings(Optional<Stored> current, Optional<byte[]> tombstone, List<Stored> history) {

  static final Holdings NONE = new Holdings(Optional.empty(), Optional.empty(), List.of());

  /** The names in three parameters, as a table. See {@link #parameters}. */
  static final String ASKED =
      "unnest(?::text[], ?::text[], ?::text[]) WITH ORDINALITY AS asked (k, r, n, place)";

  /** Selects the rows of a name in {@link #ASKED}. */
  static final String OF_ASKED = " WHERE kind = k AND run = r AND name = n";

  private static final String FIND =
      """
      SELECT id, length, (SELECT bytes FROM tombstone%1$s), %%s FROM %2$s
      LEFT JOIN LATERAL (SELECT id, length FROM journal%1$s AND archived IS NULL LIMIT 1) found ON true
      ORDER BY place
      """
          .formatted(OF_ASKED, ASKED);

  private static final String WITHOUT_HISTORY = FIND.formatted("NULL");
  private static final String WITH_HISTORY =
      FIND.formatted(
          "(SELECT array_agg(ARRAY[id, length] ORDER BY number) FROM journal"
              + OF_ASKED
              + " AND archived IS NOT NULL)");

  private static final String NEWEST =
      """
      SELECT id, length FROM (
        SELECT id, length, number FROM journal
        WHERE kind = ? AND run = ? AND name = ? AND archived IS NOT NULL
        ORDER BY number DESC LIMIT ?) newest
      ORDER BY number
      """;

  /** A journal and its length in bytes. */
  record Stored(long id, long length) {}

  boolean isCurrent(long journal) {
    return current.isPresent() && current.get().id() == journal;
  }

  /** Returns the holdings of each name, with one request. The tables must exist. */
  static List<Holdings> find(
      DatabaseConnection connection, List<JournalName> names, boolean withHistory)
      throws SQLException {
    return connection.query(
        withHistory ? WITH_HISTORY : WITHOUT_HISTORY, Holdings::read, parameters(names));
  }

  /** Returns the newest archived journals of a name, oldest first. The tables must exist. */
  static List<Stored> newest(DatabaseConnection connection, JournalName name, long most)
      throws SQLException {
    return connection.query(
        NEWEST,
        row -> new Stored(row.getLong(1), row.getLong(2)),
        name.space().kind(),
        name.space().run().orElse(""),
        name.id(),
        most);
  }

  static Object[] parameters(List<JournalName> names) {
    return new Object[] {
      Columns.texts(names, name -> name.space().kind()),
      Columns.texts(names, name -> name.space().run().orElse("")),
      Columns.texts(names, JournalName::id)
    };
  }

  private static Holdings read(ResultSet row) throws SQLException {
    Stored journal = new Stored(row.getLong(1), row.getLong(2));
    Optional<Stored> current = row.wasNull() ? Optional.empty() : Optional.of(journal);
    Array archived = row.getArray(4);
    List<Stored> history = new ArrayList<>();
    if (archived != null) {
      for (Long[] pair : (Long[][]) archived.getArray()) {
        history.add(new Stored(pair[0], pair[1]));
      }
    }
    return new Holdings(current, Optional.ofNullable(row.getBytes(3)), history);
  }
}
