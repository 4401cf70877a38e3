package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.testkit.ServerPorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import io.zonky.test.db.postgres.embedded.PgBinaryResolver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipInputStream;

/** A real server on the loopback address. The role {@code agents} may create schemas there. */
final class TestServer implements AutoCloseable {

  /** The servers that the build has fetched. */
  enum Version implements PgBinaryResolver {
    OLDEST,
    NEWEST;

    @Override
    public InputStream getPgBinary(String system, String hardware) throws IOException {
      Path file = Path.of("target/servers", name().toLowerCase(Locale.ROOT) + ".jar");
      ZipInputStream jar = new ZipInputStream(Files.newInputStream(file));
      while (!jar.getNextEntry().getName().endsWith(".txz")) {
        jar.closeEntry();
      }
      return jar;
    }
  }

  private static final Map<PgBinaryResolver, TestServer> SHARED = new HashMap<>();
  private static final AtomicInteger NAMES = new AtomicInteger();

  private final EmbeddedPostgres.Builder settings;
  private EmbeddedPostgres running;

  private TestServer(EmbeddedPostgres.Builder settings) {
    this.settings =
        settings
            .setPort(ServerPorts.next())
            .setServerConfig("unix_socket_directories", "")
            .setPGStartupWait(Duration.ofMinutes(1));
    start();
    if (sql("SELECT count(*) FROM pg_roles WHERE rolname = 'agents'").equals("0")) {
      sql("CREATE ROLE agents LOGIN; GRANT CREATE ON DATABASE postgres TO agents");
    }
  }

  /** Starts a server for one test, which may stop it. */
  TestServer(Path data) {
    this(
        EmbeddedPostgres.builder()
            .setPgBinaryResolver(Version.OLDEST)
            .setDataDirectory(data)
            .setCleanDataDirectory(false)
            .setServerConfig("fsync", "on"));
  }

  /** Starts a server with settings that a running server cannot change. */
  static TestServer configured(Version version, Map<String, String> settings) {
    EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder().setPgBinaryResolver(version);
    settings.forEach(builder::setServerConfig);
    return new TestServer(builder);
  }

  /** Returns a server that ends with this JVM. */
  static synchronized TestServer shared(Version version) {
    return SHARED.computeIfAbsent(
        version, any -> new TestServer(EmbeddedPostgres.builder().setPgBinaryResolver(version)));
  }

  static TestServer shared() {
    return shared(Version.OLDEST);
  }

  /**
   * Returns a shared server for tests of errors. Its messages are not in English, if such a server
   * is installed, so that those tests fail if a decision depends on a message.
   */
  static synchronized TestServer translated() {
    return RussianServer.installed()
        .map(russian -> SHARED.computeIfAbsent(russian, TestServer::speakingRussian))
        .orElseGet(TestServer::shared);
  }

  private static TestServer speakingRussian(PgBinaryResolver programs) {
    return new TestServer(
        EmbeddedPostgres.builder()
            .setPgBinaryResolver(programs)
            .setServerConfig("lc_messages", RussianServer.LOCALE));
  }

  static String newName() {
    return "test_" + NAMES.incrementAndGet();
  }

  /** Returns a location of the same store that shares no connection, as for another process. */
  static String apart(String location) {
    return location + "&connect-timeout=" + (10_000 + NAMES.incrementAndGet()) + "ms";
  }

  static JournalStore open(String location) {
    return Engines.open(location, Durability.POWER);
  }

  String newLocation() {
    return location("agents", newName());
  }

  String location(String user, String schema) {
    return "postgresql://%s@127.0.0.1:%s/postgres?schema=%s".formatted(user, port(), schema);
  }

  int port() {
    return running.getPort();
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(running.getJdbcUrl("postgres", "postgres"));
  }

  /** Runs statements as the superuser; returns the first value of the first one, if it has any. */
  String sql(String statements) {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      return statement.execute(statements) && statement.getResultSet().next()
          ? statement.getResultSet().getString(1)
          : "";
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  void killConnections() {
    killConnections("agents");
  }

  void killConnections(String user) {
    sql(
        "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = '%s'"
            .formatted(user));
  }

  /** Restarts with the certificate {@code server.crt} in its directory. */
  void useTls() throws Exception {
    certify(Path.of(sql("SHOW data_directory"), "server"));
    sql("ALTER SYSTEM SET ssl = on");
    restart();
  }

  /** Writes a key and its certificate for the loopback address, as NAME.key and NAME.crt. */
  static void certify(Path name) throws Exception {
    String command =
        "openssl req -x509 -nodes -newkey rsa:2048 -subj /CN=db -addext subjectAltName=IP:127.0.0.1 -keyout \"$0.key\" -out \"$0.crt\"";
    assumeTrue(
        new ProcessBuilder("sh", "-c", command, name.toString()).start().waitFor() == 0,
        "needs openssl");
  }

  /** Kills one of its processes, after which the server recovers as from a crash. */
  void crash() {
    String checkpointer = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'";
    String pid = sql(checkpointer);
    ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
    soon(() -> assertThat(sql(checkpointer)).isNotEmpty().isNotEqualTo(pid));
  }

  void start() {
    try {
      running = settings.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void restart() {
    close();
    start();
  }

  @Override
  public void close() {
    try {
      running.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Repeats an assertion until it holds, for half a minute. */
  static void soon(Runnable assertion) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (System.nanoTime() - end < 0) {
      try {
        assertion.run();
        return;
      } catch (AssertionError | RuntimeException notYet) {
        pause(50);
      }
    }
    assertion.run();
  }

  static void pause(long millis) {
    Threads.pause(TimeUnit.MILLISECONDS.toNanos(millis));
  }
}
