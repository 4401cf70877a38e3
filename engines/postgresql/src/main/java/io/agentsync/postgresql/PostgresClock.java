package io.agentsync.postgresql;

import io.agentsync.journal.ServerClock;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The server's clock. Statements that are sent anyway select {@link #NOW} and report the result
 * here, so a recent reading is usually available without a request.
 */
final class PostgresClock {

  /** The server's time in microseconds, as an SQL expression that is evaluated once. */
  static final String NOW = "(SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint)";

  /** A smaller step is drift, or too small to matter against a session timeout. */
  private static final long JUMP_NANOS = Duration.ofSeconds(1).toNanos();

  private volatile ServerClock.@Nullable Reading latest;
  private Instant steadySince = Instant.MAX;
  private long fastestNanos = Long.MAX_VALUE;
  private long jumps;

  static Instant instant(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  /** Asks the server for its time. */
  Optional<ServerClock.Reading> read(DatabaseConnection connection) throws SQLException {
    query(connection, "SELECT " + NOW, row -> true);
    return latest();
  }

  /** Runs a query whose first column is {@link #NOW}, and keeps that time. */
  <T> List<T> query(
      DatabaseConnection connection, String sql, DatabaseConnection.Row<T> reader, Object... values)
      throws SQLException {
    long sent = System.nanoTime();
    DatabaseConnection.Row<T> timed =
        row -> {
          if (row.isFirst()) {
            long received = System.nanoTime();
            note(new ServerClock.Reading(instant(row.getLong(1)), sent, received));
          }
          return reader.read(row);
        };
    return connection.query(sql, timed, values);
  }

  synchronized void note(ServerClock.Reading next) {
    ServerClock.Reading last = latest;
    if (last == null) {
      steadySince = next.time();
    } else if (next.sentNanos() - last.sentNanos() < 0) {
      // A late response on the other connection, possibly from before a failover.
      return;
    } else if (jumped(last, next)) {
      steadySince = next.time();
      jumps++;
    }
    fastestNanos = Math.min(fastestNanos, next.receivedNanos() - next.sentNanos());
    latest = next;
  }

  private static boolean jumped(ServerClock.Reading last, ServerClock.Reading next) {
    Duration passed = Duration.between(last.time(), next.time());
    Duration least = Duration.ofNanos(next.sentNanos() - last.receivedNanos() - JUMP_NANOS);
    Duration most = Duration.ofNanos(next.receivedNanos() - last.sentNanos() + JUMP_NANOS);
    return passed.compareTo(least) < 0 || passed.compareTo(most) > 0;
  }

  Optional<ServerClock.Reading> latest() {
    return Optional.ofNullable(latest);
  }

  /** Returns how often this process has seen the clock jump, in either direction. */
  synchronized long jumps() {
    return jumps;
  }

  /** Returns whether this process has watched the clock run steadily since the given time. */
  synchronized boolean steadySince(Instant time) {
    return !time.isBefore(steadySince);
  }

  /** Returns the shortest round trip so far. */
  synchronized long latencyNanos() {
    return latest == null ? 0 : fastestNanos;
  }
}
