package io.agentsync.postgresql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Uploads an append in pieces, so that other threads get their turns, and so that a slow upload is
 * not mistaken for a silent server. The pieces are collected in settings of the server's session,
 * which needs no table and no privilege. One statement then appends them atomically.
 */
final class LargeAppend {

  /** A new connection has none of the pieces, so the upload starts over this many times at most. */
  private static final int MOST_UPLOADS = 5;

  private static final String SETTING = "'agent_sync.part_' || ";
  private static final String STAGE =
      "SELECT set_config(" + SETTING + "?, encode(?, 'base64'), false) IS NULL";
  private static final String CLEAR =
      "SELECT count(set_config(" + SETTING + "part, '', false)) FROM unnest(?::int[]) part";
  private static final String APPEND =
      Append.statement(
          """
          (SELECT ?::bigint, ?::bigint, ?::bigint, ?::bigint, ?::boolean,
            string_agg(decode(current_setting(%spart), 'base64'), ''::bytea ORDER BY place), 1
          FROM unnest(?::int[]) WITH ORDINALITY AS staged (part, place))
          """
              .formatted(SETTING));

  private final Tables tables;
  private final Database database;
  private final Append append;

  // Only the database thread changes these fields.
  private final List<Integer> parts = new ArrayList<>();
  private @Nullable DatabaseConnection stagedOn;
  private int staged;
  private int uploads;

  LargeAppend(Tables tables, Append append) {
    this.tables = tables;
    this.database = tables.shared.database;
    this.append = append;
  }

  void run() {
    try {
      boolean done = false;
      while (!done) {
        done = tables.write(this::step);
      }
      if (uploads > MOST_UPLOADS) {
        // Thrown in a step, this would make the database drop a healthy connection and retry.
        throw Failure.unavailable(
                "the connection was lost repeatedly during an upload",
                "Check the network connection to the server")
            .at(tables.location());
      }
    } finally {
      database.send(
          connection -> connection == stagedOn && connection.run(CLEAR, numbers()), this::release);
    }
  }

  /** Sends the next statement; returns whether the upload has ended or been given up. */
  private boolean step(DatabaseConnection connection) throws SQLException {
    if (connection != stagedOn) {
      if (++uploads > MOST_UPLOADS) {
        return true;
      }
      release();
      stagedOn = connection;
    }
    if (staged < append.lines.length) {
      stage(connection);
      return false;
    }
    connection.run(
        APPEND,
        append.journal,
        append.lastStart,
        append.lastToken,
        append.token,
        append.again(),
        numbers());
    return true;
  }

  private void stage(DatabaseConnection connection) throws SQLException {
    int length = Math.min(database.upload.bytes(), append.lines.length - staged);
    int part = tables.shared.stagedParts.nextClearBit(0);
    long start = System.nanoTime();
    try {
      connection.run(STAGE, part, Arrays.copyOfRange(append.lines, staged, staged + length));
    } finally {
      database.observe(database.upload, length, start);
    }
    tables.shared.stagedParts.set(part);
    parts.add(part);
    staged += length;
  }

  private int[] numbers() {
    return parts.stream().mapToInt(it -> it).toArray();
  }

  private void release() {
    parts.forEach(tables.shared.stagedParts::clear);
    parts.clear();
    staged = 0;
  }
}
