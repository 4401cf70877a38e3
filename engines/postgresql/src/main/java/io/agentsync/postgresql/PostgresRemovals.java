package io.agentsync.postgresql;

import io.agentsync.internal.engine.OldJournal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.PrunedHistory;
import io.agentsync.journal.Retention;
import io.agentsync.journal.Space;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Moves journals to the history, and deletes old history and tombstones. */
final class PostgresRemovals {

  /** Keeps a page of the history at about 500 KB, and a deletion short. */
  private static final int JOURNALS_PER_REQUEST = 5_000;

  /** The server deletes this much well within the connect timeout. */
  private static final long BYTES_PER_DELETION = 64 << 20;

  /** Deletes the journals whose IDs are in the array {@code %s}. */
  static final String DELETE =
      """
      WITH deleted AS (DELETE FROM journal WHERE id = ANY (%s) RETURNING id)
      DELETE FROM records WHERE journal = ANY (ARRAY(SELECT id FROM deleted))
      """;

  /** Also deletes the name's archived journals beyond 64 MiB, but never the newest one. */
  private static final String REMOVE =
      """
      WITH removed AS (
        UPDATE journal SET archived = now() WHERE id = ? AND %s RETURNING *)
      INSERT INTO tombstone SELECT kind, run, name, ? FROM removed
      ON CONFLICT (kind, run, name) DO UPDATE SET bytes = excluded.bytes;
      """
              .formatted(Plans.IS_CURRENT)
          + DELETE.formatted(
              """
              ARRAY(SELECT id FROM (
                SELECT id, length, sum(length) OVER (ORDER BY number DESC) FROM journal
                WHERE kind = ? AND run = ? AND name = ? AND archived IS NOT NULL) newer
              WHERE sum > greatest(length, 64 << 20))
              """);

  private static final String DELETE_CURRENT =
      DELETE.formatted(
          "ARRAY(SELECT (SELECT id FROM journal%s AND archived IS NULL) FROM %s)"
              .formatted(Holdings.OF_ASKED, Holdings.ASKED));

  private static final String DELETE_TOMBSTONES =
      "DELETE FROM tombstone WHERE ctid = ANY (ARRAY(SELECT (SELECT ctid FROM tombstone%s) FROM %s))"
          .formatted(Holdings.OF_ASKED, Holdings.ASKED);

  /**
   * The archived journals of the names that follow a given name. The first page follows the empty
   * name, which skips the journals that {@link PostgresReplacements} has detached.
   */
  private static final String PAGE =
      """
      SELECT id, number, length, kind, run, name, archived FROM journal
      WHERE archived IS NOT NULL AND (kind, run, name) > (?, ?, ?)
      ORDER BY kind, run, name FETCH FIRST %s ROWS WITH TIES
      """
          .formatted(JOURNALS_PER_REQUEST);

  /** Unlike now(), clock_timestamp() is never earlier than a pruning that has just committed. */
  private static final String TIMES = "SELECT pruned, clock_timestamp() AS now FROM store_format";

  private record Archived(long id, long number, long length, JournalName name, Instant date) {}

  private final Tables tables;

  PostgresRemovals(Tables tables) {
    this.tables = tables;
  }

  void remove(PostgresJournal journal, byte[] tombstone) {
    JournalName name = journal.name();
    Space space = name.space();
    tables.change(REMOVE, journal.id, tombstone, space.kind(), space.run().orElse(""), name.id());
  }

  void deleteJournals(Collection<JournalName> names) {
    Tables.pages(names).forEach(page -> tables.change(DELETE_CURRENT, Holdings.parameters(page)));
  }

  void deleteTombstones(Collection<JournalName> names) {
    Tables.pages(names)
        .forEach(page -> tables.change(DELETE_TOMBSTONES, Holdings.parameters(page)));
  }

  PrunedHistory prune(Duration age, Predicate<JournalName> where, boolean dryRun) {
    List<Archived> expired = new ArrayList<>();
    List<Long> misdated = new ArrayList<>();
    List<OldJournal> all = new ArrayList<>();
    for (Archived it : history()) {
      all.add(
          new OldJournal(
              it.name,
              "history/" + it.name,
              it.date,
              () -> expired.add(it),
              () -> misdated.add(it.id)));
    }
    List<Retention> retention =
        tables.query(
            TIMES,
            row ->
                new Retention(age, time(row, "pruned"), OldJournal.dates(all), time(row, "now")));
    if (retention.isEmpty()) {
      return new PrunedHistory(List.of(), List.of());
    }
    PrunedHistory pruned = OldJournal.prune(all, retention.get(0), where, dryRun);
    if (!dryRun) {
      delete(expired);
      for (List<Long> page : Tables.pages(misdated)) {
        tables.change("UPDATE journal SET archived = now() WHERE id = ANY (?)", array(page));
      }
      if (retention.get(0).recordsCleanup()) {
        tables.change("UPDATE store_format SET pruned = clock_timestamp()");
      }
    }
    return pruned;
  }

  /** Returns all archived journals, oldest first. */
  private List<Archived> history() {
    List<Archived> all = new ArrayList<>();
    List<Archived> page;
    do {
      Object[] after = all.isEmpty() ? new Object[] {"", "", ""} : columns(all.getLast().name);
      page = tables.query(PAGE, PostgresRemovals::archived, after);
      all.addAll(page);
    } while (page.size() >= JOURNALS_PER_REQUEST);
    all.sort(Comparator.comparingLong(Archived::number));
    return all;
  }

  private void delete(List<Archived> journals) {
    List<Long> batch = new ArrayList<>();
    long bytes = 0;
    for (int i = 0; i < journals.size(); i++) {
      batch.add(journals.get(i).id);
      bytes += journals.get(i).length;
      boolean full = batch.size() == JOURNALS_PER_REQUEST || bytes >= BYTES_PER_DELETION;
      if (full || i == journals.size() - 1) {
        tables.change(DELETE.formatted("?"), array(batch));
        batch.clear();
        bytes = 0;
      }
    }
  }

  private static Object[] columns(JournalName name) {
    return new Object[] {name.space().kind(), name.space().run().orElse(""), name.id()};
  }

  private static long[] array(List<Long> ids) {
    return ids.stream().mapToLong(it -> it).toArray();
  }

  private static Archived archived(ResultSet row) throws SQLException {
    Space space = Tables.space(row.getString("kind"), row.getString("run"));
    return new Archived(
        row.getLong("id"),
        row.getLong("number"),
        row.getLong("length"),
        space.journal(row.getString("name")),
        time(row, "archived"));
  }

  private static Instant time(ResultSet row, String column) throws SQLException {
    return row.getTimestamp(column).toInstant();
  }
}
