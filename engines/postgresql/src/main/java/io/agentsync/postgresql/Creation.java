package io.agentsync.postgresql;

import io.agentsync.journal.JournalName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Creates the journals that do not exist yet. The result for each name is the ID of its journal, or
 * empty if that journal was removed at the same moment.
 */
final class Creation implements Combiner.Batch<JournalName, Optional<Long>> {

  /** Inserts in the order of the names, so that two processes cannot deadlock. */
  private static final String CREATE =
      """
      INSERT INTO journal (id, kind, run, name)
      SELECT (?::bigint[])[place], k, r, n FROM %1$s ORDER BY k, r, n
      ON CONFLICT (kind, run, name) WHERE archived IS NULL DO NOTHING;
      SELECT (SELECT id FROM journal%2$s AND archived IS NULL) FROM %1$s ORDER BY place
      """
          .formatted(Holdings.ASKED, Holdings.OF_ASKED);

  private final Database.Work<?> beforeWriting;

  Creation(Database.Work<?> beforeWriting) {
    this.beforeWriting = beforeWriting;
  }

  @Override
  public List<Optional<Long>> run(DatabaseConnection connection, List<JournalName> names)
      throws SQLException {
    beforeWriting.run(connection);
    List<Object> values = new ArrayList<>();
    values.add(Columns.numbers(names, name -> Database.newKey()));
    Collections.addAll(values, Holdings.parameters(names));
    Collections.addAll(values, Holdings.parameters(names));
    return connection.query(
        CREATE, row -> Optional.ofNullable(row.getObject(1, Long.class)), values.toArray());
  }
}
