package io.agentsync.postgresql;

import io.agentsync.internal.machine.Machine;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.postgresql.DatabaseLocation.Server;
import java.net.UnknownHostException;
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
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.Driver;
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

  /**
   * Overrides the defaults of the role and the server. The planner settings keep plans that were
   * made for empty tables efficient as the tables grow.
   */
  private static final String SETTINGS =
      """
      SET search_path = "%s"; SET default_transaction_isolation = 'read committed';
      SET statement_timeout = 0; SET lock_timeout = 0; SET idle_session_timeout = 0;
      SET plan_cache_mode = force_generic_plan; SET enable_seqscan = off; SET jit = off;
      SET tcp_keepalives_idle = %2$s; SET tcp_keepalives_interval = %2$s;
      SET tcp_keepalives_count = 4; SET tcp_user_timeout = %3$s;
      SELECT set_config('synchronous_commit', 'on', false)
      WHERE current_setting('synchronous_commit') <> 'remote_apply'
      """;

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
  private final Map<String, PreparedStatement> statements = new HashMap<>();

  /**
   * When the running statement was sent, in {@link System#nanoTime} units, or 0 if none is running.
   */
  private volatile long sentAt;

  private DatabaseConnection(Connection jdbc) {
    this.jdbc = jdbc;
  }

  /**
   * Connects and takes the advisory lock for {@code key}. Any earlier connection that holds the
   * same lock is terminated first, so that none of its statements can take effect later.
   *
   * @param silence how long the server may stay silent before the connection counts as lost
   */
  static DatabaseConnection open(DatabaseLocation location, long key, Duration silence)
      throws SQLException {
    // Try the servers one by one. The driver would let one silent server use up the whole timeout.
    List<Server> servers = location.servers();
    for (Server server : servers.subList(0, servers.size() - 1)) {
      try {
        return open(location, server, key, silence.dividedBy(servers.size() + 1L), silence);
      } catch (SQLException e) {
        if (!(explain(location, e) instanceof StoreUnreachableException)) {
          throw e;
        }
      }
    }
    return open(location, servers.get(servers.size() - 1), key, silence, silence);
  }

  private static DatabaseConnection open(
      DatabaseLocation location, Server server, long key, Duration toLogIn, Duration silence)
      throws SQLException {
    Properties settings = new Properties();
    settings.putAll(location.login());
    location.password(server).ifPresent(password -> settings.setProperty("password", password));
    String seconds = Long.toString(Math.max(1, toLogIn.toSeconds()));
    settings.setProperty("connectTimeout", seconds);
    settings.setProperty("socketTimeout", seconds);
    settings.setProperty("socketFactory", QuickSockets.class.getName());
    settings.setProperty("targetServerType", "primary");
    settings.setProperty("ApplicationName", "agent-sync " + Machine.pid());
    Connection jdbc = Objects.requireNonNull(new Driver().connect(location.url(server), settings));
    DatabaseConnection connection = new DatabaseConnection(jdbc);
    try {
      jdbc.setNetworkTimeout(Runnable::run, (int) Math.max(1_000, silence.toMillis()));
      connection.setUp(location, key);
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private void setUp(DatabaseLocation location, long key) throws SQLException {
    if (!is("SELECT pg_backend_pid() = ?", jdbc.unwrap(PGConnection.class).getBackendPID())) {
      throw new StoreException(
          location.text(),
          "this address belongs to a connection pooler such as PgBouncer, which can lose locks and notifications. Connect directly to the PostgreSQL port",
          null);
    }
    int version = jdbc.getMetaData().getDatabaseMajorVersion();
    if (version < OLDEST_SERVER) {
      throw new StoreException(
          location.text(),
          "PostgreSQL %s is not supported. Use version %s or later"
              .formatted(version, OLDEST_SERVER),
          null);
    }
    Duration timeout = location.sessionTimeout();
    run(
        SETTINGS.formatted(
            location.schema(),
            Math.min(3_600, Math.max(1, timeout.toSeconds() / 5)),
            timeout.toMillis()));
    String lock = "SELECT pg_try_advisory_lock(?)";
    if (!is(lock, key) && !is(END_HOLDER + ";" + lock, key, key)) {
      throw new SQLException(
          "an earlier connection from this process is still open, and may be waiting for a replica",
          "08000");
    }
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
   *
   * <p>The remedy must be a single sentence, because {@link PostgresCheckup} splits it off at the
   * last period.
   */
  static StoreException explain(DatabaseLocation location, SQLException error) {
    if (error instanceof ConnectFailure failure) {
      return failure.at(location.text());
    }
    String state = String.valueOf(error.getSQLState());
    String said =
        String.valueOf(error.getMessage())
            .lines()
            .findFirst()
            .orElse("")
            .replaceAll("^(ERROR|FATAL): |\\. Check that.*|\\.$", "");
    if (error.getCause() instanceof UnknownHostException unknown) {
      said = "unknown host " + unknown.getMessage();
    } else if (said.contains("targetServerType")) {
      said = "it is a replica or is read-only";
      state = "25006";
    }
    boolean unreachable = state.matches("08(?!004)...|57P..|53300|25006");
    String remedy =
        switch (said.contains("SSL") && state.startsWith("08") ? "TLS" : state) {
          case "TLS" -> "Check sslmode and the certificates";
          case "28P01", "08004" ->
              "Check the user name and the password, which is read from the service file, PGPASSWORD or ~/.pgpass, in that order";
          case "28000" -> "Check that the user exists and that pg_hba.conf allows it to connect";
          case "25006" ->
              "Connect to the primary server, and make sure that default_transaction_read_only is off";
          case "3D000" -> "Create the database, or correct its name in the store location";
          case "42501" ->
              "Have the owner of the tables (or of the database, if there are no tables yet) run the script that sync-diag doctor --sql prints for this store";
          case "42P01", "42P07", "42883" -> "Use a schema that no other program modifies";
          case "53100" -> "Free some disk space on the server, then run sync-diag cleanup";
          case "53300" -> "Raise max_connections, allowing two connections for each process";
          default ->
              unreachable
                  ? "Check that the server is running and reachable"
                  : "Check the server log";
        };
    return unreachable
        ? new StoreUnreachableException(
            location.text(), "the server is unavailable (%s). %s".formatted(said, remedy), error)
        : new StoreException(
            location.text(),
            "the server rejected the request (%s). %s".formatted(said, remedy),
            error);
  }
}
