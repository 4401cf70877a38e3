package io.agentsync.postgresql;

import io.agentsync.journal.JournalName;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Creates the first journals of unused names, with their first records, in one transaction. The
 * result for each name is whether it was created. A request brings the journal's ID, so it is safe
 * to repeat.
 */
final class FirstJournals implements Combiner.Batch<FirstJournals.Request, Boolean> {

  /**
   * Inserts in the order of the names, so that two processes cannot deadlock. Tombstones are
   * checked in a later statement, which also sees a removal that the insertion has waited for.
   */
  private static final String CREATE =
      """
      WITH asked (k, r, n, target, token, lines) AS (
        SELECT * FROM unnest(?::text[], ?::text[], ?::text[], ?::bigint[], ?::bigint[], ?::bytea[])),
      created AS (
        INSERT INTO journal (id, kind, run, name, length)
        SELECT target, k, r, n, length(lines) FROM asked ORDER BY k, r, n
        ON CONFLICT DO NOTHING RETURNING id)
      INSERT INTO records SELECT target, 0, token, lines FROM asked
      WHERE length(lines) > 0 AND target IN (SELECT id FROM created);
      WITH used AS (
        DELETE FROM journal own WHERE id = ANY (?) AND %s AND
          (SELECT true FROM tombstone WHERE kind = own.kind AND run = own.run AND name = own.name)
        RETURNING id),
      emptied AS (DELETE FROM records WHERE journal = ANY (ARRAY(SELECT id FROM used)))
      SELECT id FROM journal WHERE id = ANY (?) AND id NOT IN (SELECT id FROM used)
      """
          .formatted(Plans.IS_CURRENT);

  record Request(JournalName name, Append append) {
    static Request of(JournalName name, List<byte[]> records) {
      return new Request(name, new Append(Database.newKey(), -1, 0, records));
    }
  }

  private final Database database;
  private final Database.Work<?> beforeWriting;

  FirstJournals(Database database, Database.Work<?> beforeWriting) {
    this.database = database;
    this.beforeWriting = beforeWriting;
  }

  @Override
  public boolean hasRoom(List<Request> requests) {
    return bytes(requests) < database.upload.bytes();
  }

  private static long bytes(List<Request> requests) {
    long bytes = 0;
    for (Request request : requests) {
      bytes += request.append.lines.length;
    }
    return bytes;
  }

  @Override
  public List<Boolean> run(DatabaseConnection connection, List<Request> requests)
      throws SQLException {
    beforeWriting.run(connection);
    long[] ids = Columns.numbers(requests, it -> it.append.journal);
    long[] tokens = Columns.numbers(requests, it -> it.append.token);
    byte[][] lines = Columns.bytes(requests, it -> it.append.lines);
    Object[] names = Holdings.parameters(requests.stream().map(Request::name).toList());
    Object[] values = {names[0], names[1], names[2], ids, tokens, lines, ids, ids};
    long start = System.nanoTime();
    Set<Long> created = Set.copyOf(connection.query(CREATE, row -> row.getLong(1), values));
    database.observe(database.upload, bytes(requests), start);
    return requests.stream().map(it -> created.contains(it.append.journal)).toList();
  }
}
