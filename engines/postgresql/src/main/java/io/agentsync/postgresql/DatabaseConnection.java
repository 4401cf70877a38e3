package io.agentsync.postgresql;

import io.agentsync.journal.ServerClock.Reading;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A single JDBC connection, configured with the settings that the engine's guarantees depend on.
 *
 * <p>It never reconnects. After a failure, its owner ({@link Database} or {@link
 * ReconnectingLivenessConnection}) opens a new one. Only one thread may use it at a time.
 */
final class DatabaseConnection implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseConnection.class);
  private static final int OLDEST_SERVER = 14;

  /** Overrides the defaults of the role and the server. */
  private static final String SETTINGS =
      """
      SET search_path = "%s"; SET default_transaction_isolation = 'read committed';
      SET statement_timeout = 0; SET lock_timeout = 0; SET idle_session_timeout = 0;
      SET idle_in_transaction_session_timeout = 0;
      SELECT set_config('transaction_timeout', '0', false)
      WHERE current_setting('transaction_timeout', true) IS NOT NULL;
      SET tcp_keepalives_idle = %2$s; SET tcp_keepalives_interval = %2$s;
      SET tcp_keepalives_count = 4; SET tcp_user_timeout = %3$s;
      SELECT set_config('synchronous_commit', 'on', false)
      WHERE current_setting('synchronous_commit') <> 'remote_apply';
      """
          + Plans.SETTINGS;

  /** Removes what an earlier client of a pooled backend may have left behind. */
  private static final String RESET =
      "DEALLOCATE ALL; UNLISTEN *; SELECT pg_advisory_unlock_all();";

  /** Selects the server's time in microseconds if it gets the lock, and nothing otherwise. */
  private static final String LOCK =
      "SELECT " + PostgresClock.NOW + " WHERE pg_try_advisory_lock(?)";

  /** Selects the backend's process ID and the name of its {@link Access}. It changes nothing. */
  private static final String IDENTIFY =
      """
      SELECT pg_backend_pid(), CASE
        WHEN pg_is_in_recovery() THEN 'REPLICA'
        WHEN NOT current_setting('transaction_read_only')::boolean THEN 'WRITABLE'
        WHEN (SELECT source IN ('user', 'database user', 'client', 'session') FROM pg_settings
          WHERE name = 'default_transaction_read_only') THEN 'READ_ONLY_SESSION'
        ELSE 'READ_ONLY_SERVER' END
      """;

  /** Whether the server accepted writes when the connection was opened, and if not, why. */
  enum Access {
    WRITABLE,
    READ_ONLY_SESSION,
    READ_ONLY_SERVER,
    REPLICA
  }

  /**
   * Terminates the backend that holds an advisory lock, unless it is waiting for a replica to
   * confirm a commit: terminating it then would expose data that no replica has. The role is reset
   * first, because only the login role may terminate its own connections.
   */
  private static final String END_HOLDER =
      """
      SELECT set_config('role', 'none', true);
      SELECT pg_terminate_backend(pid, 500) FROM pg_locks JOIN pg_stat_activity USING (pid)
      WHERE locktype = 'advisory' AND mode = 'ExclusiveLock' AND objsubid = 1
        AND (classid::bigint << 32 | objid::bigint) = ? AND wait_event IS DISTINCT FROM 'SyncRep'
      """;

  /** Reads one row. */
  interface Row<T> {
    T read(ResultSet row) throws SQLException;
  }

  private final Connection jdbc;
  private final int backend;
  private final Access access;
  private @Nullable Reading clockAtConnect;
  private boolean rejectedWrite;
  private final Map<String, PreparedStatement> statements = new HashMap<>();

  /**
   * When the running statement was sent, in {@link System#nanoTime} units, or 0 if none is running.
   */
  private volatile long sentAt;

  private DatabaseConnection(Connection jdbc, int backend, Access access) {
    this.jdbc = jdbc;
    this.backend = backend;
    this.access = access;
  }

  /** Takes over a new connection, and finds out what is at its other end. */
  static DatabaseConnection of(Connection jdbc) throws SQLException {
    try (Statement statement = jdbc.createStatement();
        ResultSet row = statement.executeQuery(IDENTIFY)) {
      row.next();
      return new DatabaseConnection(jdbc, row.getInt(1), Access.valueOf(row.getString(2)));
    } catch (SQLException | RuntimeException e) {
      jdbc.close();
      throw e;
    }
  }

  Access access() {
    return access;
  }

  boolean isReadOnly() {
    return access != Access.WRITABLE;
  }

  /**
   * Returns whether a write was rejected because the connection is read-only. That setting is read
   * at login, so only a new connection can notice that it was lifted.
   */
  boolean needsReplacing() {
    return rejectedWrite;
  }

  /**
   * Returns whether a proxy or pooler handled the login, which shows in a cancel key of its own.
   */
  boolean isProxied() throws SQLException {
    return backend != jdbc.unwrap(PGConnection.class).getBackendPID();
  }

  /** Returns how long the server may stay silent before the connection counts as lost. */
  Duration silence() throws SQLException {
    return Duration.ofMillis(jdbc.getNetworkTimeout());
  }

  void allowSilence(Duration silence) throws SQLException {
    jdbc.setNetworkTimeout(
        Runnable::run, (int) Math.min(Integer.MAX_VALUE, Math.max(1_000, silence.toMillis())));
  }

  /** Applies the settings and takes the advisory lock for {@code key}, usually in one request. */
  void setUp(DatabaseLocation location, long key) throws SQLException {
    int version = jdbc.getMetaData().getDatabaseMajorVersion();
    if (version < OLDEST_SERVER) {
      throw Failure.permanent(
          "PostgreSQL %s is not supported".formatted(version),
          "Use version %s or later".formatted(OLDEST_SERVER));
    }
    Duration timeout = location.sessionTimeout();
    String settings =
        SETTINGS.formatted(
            location.schema(),
            Math.min(3_600, Math.max(1, timeout.toSeconds() / 5)),
            timeout.toMillis());
    if (!lockAfter((isProxied() ? RESET : "") + settings, key)
        && !lockAfter(END_HOLDER + ";", key, key)) {
      throw new SQLException(
          "an earlier connection from this process is still open, and may be waiting for a replica",
          "08000");
    }
  }

  private boolean lockAfter(String statements, Object... values) throws SQLException {
    long sent = System.nanoTime();
    List<Long> micros = query(statements + LOCK, row -> row.getLong(1), values);
    long received = System.nanoTime();
    for (long time : micros) {
      clockAtConnect = new Reading(PostgresClock.instant(time), sent, received);
    }
    return !micros.isEmpty();
  }

  /** Returns the server's time during {@link #setUp}, which saves asking for it. */
  Reading clockAtConnect() {
    return Objects.requireNonNull(clockAtConnect);
  }

  /** Runs statements in one request and one transaction; returns the rows of the last query. */
  <T> List<T> query(String sql, Row<T> reader, Object... values) throws SQLException {
    PreparedStatement statement = statements.get(sql);
    if (statement == null) {
      statement = jdbc.prepareStatement(sql);
      statements.put(sql, statement);
    }
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    ResultSet last = null;
    for (boolean rows = execute(statement);
        rows || statement.getUpdateCount() >= 0;
        rows = statement.getMoreResults(Statement.KEEP_CURRENT_RESULT)) {
      last = rows ? statement.getResultSet() : last;
    }
    List<T> read = new ArrayList<>();
    while (last != null && last.next()) {
      read.add(reader.read(last));
    }
    return read;
  }

  private boolean execute(PreparedStatement statement) throws SQLException {
    sentAt = System.nanoTime();
    try {
      return statement.execute();
    } catch (SQLException e) {
      if (isReadOnly() && "25006".equals(e.getSQLState())) {
        rejectedWrite = true;
        throw Failure.readOnly(e);
      }
      throw e;
    } finally {
      sentAt = 0;
    }
  }

  /** Runs statements; returns whether the last query found anything. */
  boolean run(String sql, Object... values) throws SQLException {
    return !query(sql, row -> true, values).isEmpty();
  }

  boolean is(String sql, Object... values) throws SQLException {
    return query(sql, row -> row.getBoolean(1), values).contains(true);
  }

  /** Waits for notifications, and returns their texts. */
  String notifications(long nanos) throws SQLException {
    int millis = (int) (nanos / 1_000_000 + 2);
    return Stream.of(jdbc.unwrap(PGConnection.class).getNotifications(millis))
        .map(PGNotification::getParameter)
        .collect(Collectors.joining());
  }

  /**
   * Aborts the connection if a statement has been running for too long. This is needed because
   * sockets have no write timeout.
   */
  void abortAfter(Duration longest) {
    long since = sentAt;
    if (since != 0 && System.nanoTime() - since > longest.toNanos()) {
      abort();
    }
  }

  /** Closes the socket; any thread may call this. */
  void abort() {
    try {
      jdbc.abort(Runnable::run);
    } catch (SQLException e) {
      LOG.debug("A database connection could not be aborted.", e);
    }
  }

  @Override
  public void close() {
    try {
      jdbc.close();
    } catch (SQLException e) {
      LOG.debug("A database connection could not be closed.", e);
    }
  }

  /**
   * Translates a driver error into an exception for users. The result is a {@link
   * StoreUnreachableException} if a new connection might succeed.
   */
  static StoreException explain(DatabaseLocation location, SQLException error) {
    return Failure.of(error).at(location.text());
  }
}
