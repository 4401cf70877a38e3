package io.agentsync.postgresql;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** One append to a journal, which is safe to repeat. */
final class Append {

  /**
   * Skips an append if an earlier attempt with the same token succeeded, or if the last records
   * that its caller read are gone. The lock on a journal's row serializes appends. The index scan
   * locks rows in the order of their IDs, so that two processes cannot deadlock.
   */
  private static final String STATEMENT =
      """
      WITH accepted AS (
        SELECT target, new_token, new_lines,
          sum(length(new_lines)) OVER (PARTITION BY target ORDER BY place DESC) AS to_end
        FROM %s AS asked (target, last_start, last_token, new_token, again, new_lines, place)
        WHERE (last_start < 0
            OR last_token = (SELECT token FROM records WHERE journal = target AND start = last_start))
          AND (NOT again
            OR new_token NOT IN (SELECT token FROM records WHERE journal = target AND start > last_start))),
      grown AS (
        UPDATE journal SET length = length + (SELECT max(to_end) FROM accepted WHERE target = id),
          changed = now()
        WHERE id = ANY (ARRAY(SELECT target FROM accepted)) AND %s RETURNING id, length)
      INSERT INTO records SELECT id, length - to_end, new_token, new_lines
      FROM grown JOIN accepted ON target = id;
      """;

  final long journal;
  final long lastStart;
  final long lastToken;
  final long token = ThreadLocalRandom.current().nextLong();
  final byte[] lines;
  private boolean attempted;

  Append(long journal, long lastStart, long lastToken, List<byte[]> records) {
    this.journal = journal;
    this.lastStart = lastStart;
    this.lastToken = lastToken;
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    for (byte[] record : records) {
      joined.writeBytes(record);
      joined.write('\n');
    }
    this.lines = joined.toByteArray();
  }

  /**
   * Returns the statement that runs appends. Each row of the given table has an append's fields, in
   * the order of their declaration with {@link #again} before the lines, and then its position.
   */
  static String statement(String appends) {
    return STATEMENT.formatted(appends, Plans.IS_CURRENT);
  }

  /**
   * Notes an attempt, and returns whether there was an earlier one. The server then checks first
   * whether the token has been written.
   */
  boolean again() {
    boolean again = attempted;
    attempted = true;
    return again;
  }
}
