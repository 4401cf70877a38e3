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

/** One connection to the server, set up as the promises need it. For one thread at a time. */
final class DatabaseConnection implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseConnection.class);
  private static final int OLDEST_SERVER = 14;

  /** Roles and servers may have other defaults. Plans made for empty tables must hold later. */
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
   * Spares a commit that waits for a replica: ending it would show what no replica has. Only the
   * role that has logged in may end its connections.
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

  /** When the running statement was sent, by {@link System#nanoTime}; 0 if none runs. */
  private volatile long sentAt;

  private DatabaseConnection(Connection jdbc) {
    this.jdbc = jdbc;
  }

  /**
   * Connects, and takes the advisory lock of a key. An earlier link with that key is ended first,
   * so that none of its statements takes effect later.
   *
   * @param silence after which the server counts as lost
   */
  static DatabaseConnection open(DatabaseLocation location, long key, Duration silence)
      throws SQLException {
    // The driver would let one silent server use up the time of all.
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
          "is a connection pooler such as PgBouncer, which in transaction mode loses locks and notifications. Name the port of PostgreSQL itself",
          null);
    }
    int version = jdbc.getMetaData().getDatabaseMajorVersion();
    if (version < OLDEST_SERVER) {
      throw new StoreException(
          location.text(),
          "is PostgreSQL %s. Use %s or later".formatted(version, OLDEST_SERVER),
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
          "An earlier connection has not ended, and may wait for a replica.", "08000");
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

  /** Aborts a statement that takes longer: sockets have no timeout for writing. */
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
      LOG.debug("cannot abort a connection", e);
    }
  }

  @Override
  public void close() {
    try {
      jdbc.close();
    } catch (SQLException e) {
      LOG.debug("cannot close a connection", e);
    }
  }

  /** Returns the error for users. After an unreachable server, another link may do better. */
  static StoreException explain(DatabaseLocation location, SQLException error) {
    String state = String.valueOf(error.getSQLState());
    String said =
        String.valueOf(error.getMessage())
            .lines()
            .findFirst()
            .orElse("")
            .replaceAll("^(ERROR|FATAL): |\\. Check that.*|\\.$", "");
    if (error.getCause() instanceof UnknownHostException unknown) {
      said = "the host " + unknown.getMessage() + " is unknown";
    } else if (said.contains("targetServerType")) {
      said = "it is a replica, or read-only";
      state = "25006";
    }
    String remedy =
        switch (said.contains("SSL") && state.startsWith("08") ? "TLS" : state) {
          case "TLS" -> "Check sslmode and the certificates";
          case "28P01", "08004" ->
              "Check the user, and its password in the service file, else PGPASSWORD, else ~/.pgpass";
          case "28000" -> "Check the user, and that pg_hba.conf lets it in";
          case "25006" -> "Name the primary server, and turn default_transaction_read_only off";
          case "3D000" -> "Create the database, or correct its name";
          case "42501" ->
              "Let the owner of the tables, or else of the database, run what sync-diag doctor --sql prints for this store";
          case "42P01", "42P07", "42883" -> "Name a schema that no other program changes";
          case "53100" -> "Make room on the disk of the server, then run sync-diag cleanup";
          case "53300" -> "Raise max_connections: each process needs two";
          default -> "Check the server, and the way to it";
        };
    return state.matches("08(?!004)...|57P..|53300|25006")
        ? new StoreUnreachableException(
            location.text(), "cannot be reached (%s). %s".formatted(said, remedy), error)
        : new StoreException(location.text(), "refuses (%s). %s".formatted(said, remedy), error);
  }
}
