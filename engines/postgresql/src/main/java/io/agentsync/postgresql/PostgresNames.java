package io.agentsync.postgresql;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Listing;
import io.agentsync.journal.RunVersion;
import io.agentsync.journal.Space;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Lists the names in a store, and finds out which of them have changed. */
final class PostgresNames {

  /** About what a listed name takes on the wire. */
  private static final int ROW_BYTES = 80;

  private static final String IN_SPACE = " WHERE kind = ? AND run = ?";
  private static final String CURRENT = " AND archived IS NULL";
  private static final String ARCHIVED = " AND archived IS NOT NULL";

  // The version of a name is the exclusive or of these two numbers.
  private static final String OF_JOURNAL = "id # length";
  private static final String OF_TOMBSTONE = "hashtextextended(encode(bytes, 'hex'), 0)";

  private static final String VERSIONS =
      """
      SELECT %1$s, array_agg(coalesce((SELECT %2$s FROM journal%4$s AND archived IS NULL), 0)
        # coalesce((SELECT %3$s FROM tombstone%4$s), 0) ORDER BY place) FROM %5$s
      """
          .formatted(
              PostgresClock.NOW, OF_JOURNAL, OF_TOMBSTONE, Holdings.OF_ASKED, Holdings.ASKED);

  /** Combines the rows of each name. Each branch has its own index. */
  private static final String LISTING =
      """
      SELECT run, name, bool_or(source = 1), bool_or(source = 2), bool_or(source = 3),
        bit_xor(version), coalesce((extract(epoch FROM max(at)) * 1000000)::bigint, 0)
      FROM (
        (SELECT run, name, 1, %1$s, changed FROM journal%3$s AND archived IS NULL%4$s)
        UNION ALL (SELECT run, name, 2, %2$s, NULL FROM tombstone%3$s%4$s)
        UNION ALL (SELECT run, name, 3, 0, max(archived) FROM journal%3$s AND archived IS NOT NULL
          GROUP BY run, name%4$s)
      ) found (run, name, source, version, at) GROUP BY run, name%4$s
      """;

  /** The page of names that follows a given run and name. */
  private static final String PAGE =
      LISTING.formatted(
          OF_JOURNAL,
          OF_TOMBSTONE,
          " WHERE kind = ? AND (run, name) > (?, ?)",
          " ORDER BY run, name LIMIT ?");

  private static final String IN_RUNS =
      "SELECT listed.* FROM unnest(?::text[]) AS asked (r), LATERAL (%s) listed"
          .formatted(
              LISTING.formatted(OF_JOURNAL, OF_TOMBSTONE, " WHERE kind = ? AND run = r", ""));

  /**
   * The version of each run, or NULL. After a failover that lost writes, a journal can regain its
   * length with other records, so the time of the last append counts too.
   */
  private static final String RUN_VERSIONS =
      """
      SELECT array_agg(CASE
        WHEN (SELECT true FROM tombstone%1$s LIMIT 1) THEN NULL
        WHEN (SELECT true FROM journal%1$s AND archived IS NOT NULL LIMIT 1) THEN NULL
        ELSE (SELECT bit_xor(hash_record_extended((length, changed), id))
          FROM journal%1$s AND archived IS NULL) END ORDER BY place)
      FROM unnest(?::text[]) WITH ORDINALITY AS asked (r, place)
      """
          .formatted(" WHERE kind = ANY (?) AND run = r");

  private record Dated(Listing listing, long changed) {}

  private final Tables tables;

  PostgresNames(Tables tables) {
    this.tables = tables;
  }

  List<Listing> listAll(String kind) {
    List<Dated> all = new ArrayList<>();
    boolean more = true;
    while (more) {
      JournalName last = all.isEmpty() ? null : all.getLast().listing().name();
      int rows = tables.shared.database.download.rows(ROW_BYTES);
      List<Dated> page =
          last == null
              ? page(kind, "", "", rows)
              : page(kind, last.space().run().orElse(""), last.id(), rows);
      all.addAll(page);
      more = page.size() == rows;
    }
    return byDate(all);
  }

  List<Listing> listAll(String kind, Set<String> runs) {
    String[] asked = runs.toArray(String[]::new);
    return runs.isEmpty()
        ? List.of()
        : byDate(tables.query(IN_RUNS, row -> dated(kind, row), asked, kind, kind, kind));
  }

  private static List<Listing> byDate(List<Dated> all) {
    return all.stream()
        .sorted(Comparator.comparingLong(Dated::changed).reversed())
        .map(Dated::listing)
        .toList();
  }

  private static Dated dated(String kind, ResultSet row) throws SQLException {
    return new Dated(
        new Listing(
            Tables.space(kind, row.getString(1)).journal(row.getString(2)),
            row.getBoolean(3),
            row.getBoolean(4),
            row.getBoolean(5),
            row.getLong(6)),
        row.getLong(7));
  }

  private List<Dated> page(String kind, String run, String name, int rows) {
    Object[] values = {kind, run, name, rows, kind, run, name, rows, kind, run, name, rows, rows};
    Database database = tables.shared.database;
    return tables.find(connection -> {
      long start = System.nanoTime();
      List<Dated> page = connection.query(PAGE, row -> dated(kind, row), values);
      database.observe(database.download, (long) page.size() * ROW_BYTES, start);
      return page;
    });
  }

  /** Returns the version of each name. It is 0 if the name has no journal and no tombstone. */
  long[] versions(List<JournalName> names) {
    if (names.isEmpty()) {
      return new long[0];
    }
    Object[] values = Holdings.parameters(names);
    DatabaseConnection.Row<Long[]> reader = row -> (Long[]) row.getArray(2).getArray();
    PostgresClock clock = tables.shared.database.clock;
    List<Long[]> found =
        tables.find(connection -> clock.query(connection, VERSIONS, reader, values));
    return found.isEmpty()
        ? new long[names.size()]
        : Stream.of(found.get(0)).mapToLong(it -> it).toArray();
  }

  /** Asks for as many runs with each request as fit into a piece. */
  void runVersions(Set<String> runs, List<String> kinds, Consumer<RunVersion> each) {
    Iterator<String> rest = runs.iterator();
    while (rest.hasNext()) {
      List<String> page = new ArrayList<>();
      long bytes = 0;
      while (rest.hasNext() && bytes < tables.shared.database.upload.bytes()) {
        String run = rest.next();
        page.add(run);
        bytes += run.length() + Integer.BYTES;
      }
      for (Long[] versions : runVersions(page, kinds.toArray(String[]::new), bytes)) {
        for (int i = 0; i < versions.length; i++) {
          Long version = versions[i];
          if (version != null) {
            each.accept(new RunVersion(page.get(i), version, Optional.empty()));
          }
        }
      }
    }
  }

  private List<Long[]> runVersions(List<String> runs, String[] kinds, long bytes) {
    Object[] values = {kinds, kinds, kinds, runs.toArray(String[]::new)};
    Database database = tables.shared.database;
    return tables.find(connection -> {
      long start = System.nanoTime();
      List<Long[]> found =
          connection.query(RUN_VERSIONS, row -> (Long[]) row.getArray(1).getArray(), values);
      database.observe(database.upload, bytes, start);
      return found;
    });
  }

  OptionalLong version(String kind) {
    String sql = "SELECT sum(hashint8(id # length)) FROM journal WHERE kind = ?" + CURRENT;
    return tables.query(sql, row -> row.getLong(1), kind).stream().mapToLong(it -> it).findFirst();
  }

  List<JournalName> newestFirst(Space space, List<JournalName> names) {
    return names("SELECT name FROM journal" + IN_SPACE + CURRENT + " ORDER BY changed DESC", space)
        .filter(Set.copyOf(names)::contains)
        .toList();
  }

  List<JournalName> current(Space space) {
    return names("SELECT name FROM journal" + IN_SPACE + CURRENT, space).sorted().toList();
  }

  List<String> lastIds(Space space, int most) {
    String last = " ORDER BY name COLLATE \"C\" DESC LIMIT " + most;
    return names("SELECT name FROM journal" + IN_SPACE + CURRENT + last, space)
        .map(JournalName::id)
        .sorted()
        .toList();
  }

  List<JournalName> archived(Space space) {
    return names("SELECT DISTINCT name FROM journal" + IN_SPACE + ARCHIVED, space)
        .sorted()
        .toList();
  }

  List<JournalName> tombstones(Space space) {
    return names("SELECT name FROM tombstone" + IN_SPACE, space).sorted().toList();
  }

  List<Space> spaces(String kind) {
    String sql =
        """
        SELECT run FROM journal WHERE kind = ? AND archived IS NULL
        UNION SELECT run FROM journal WHERE kind = ? AND archived IS NOT NULL
        UNION SELECT run FROM tombstone WHERE kind = ?
        """;
    return tables.query(sql, row -> Tables.space(kind, row.getString(1)), kind, kind, kind).stream()
        .sorted()
        .toList();
  }

  Map<JournalName, byte[]> readTombstones(Space space, List<JournalName> names) {
    Map<JournalName, byte[]> found = new HashMap<>();
    tables
        .query(
            "SELECT name, bytes FROM tombstone" + IN_SPACE,
            row -> Map.entry(space.journal(row.getString(1)), row.getBytes(2)),
            space.kind(),
            space.run().orElse(""))
        .forEach(row -> found.put(row.getKey(), row.getValue()));
    found.keySet().retainAll(new HashSet<>(names));
    return found;
  }

  private Stream<JournalName> names(String sql, Space space) {
    String run = space.run().orElse("");
    return tables.query(sql, row -> space.journal(row.getString(1)), space.kind(), run).stream();
  }
}
