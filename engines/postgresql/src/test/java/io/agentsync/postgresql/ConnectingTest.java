package io.agentsync.postgresql;

import static io.agentsync.postgresql.TestServer.open;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.testkit.ServerPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Choosing a server, logging in, and the settings of a new connection. */
@Timeout(120)
class ConnectingTest {

  private final TestServer server = TestServer.shared();
  private final String location = server.newLocation();

  private static String select(String where, String expression) {
    DatabaseLocation parsed = DatabaseLocation.parse(where, Map.of());
    try (DatabaseConnection connection =
        new Connector(parsed).open(Database.newKey(), Duration.ofSeconds(30))) {
      return connection.query("SELECT " + expression, row -> row.getString(1)).get(0);
    } catch (SQLException e) {
      throw DatabaseConnection.explain(parsed, e);
    }
  }

  private JournalStore openWith(Supplier<String> password) {
    return new PostgresEngine().open(location, Durability.POWER, password);
  }

  @Test
  void aSupplierThatThrowsIsCalledAgain() {
    AtomicInteger calls = new AtomicInteger();
    Supplier<String> flaky =
        () -> {
          if (calls.incrementAndGet() == 1) {
            throw new IllegalStateException("the vault is sealed");
          }
          return "token";
        };
    try (JournalStore store = openWith(flaky)) {
      assertThat(store.exists()).isFalse();
      assertThat(calls).hasValue(2);
    }
  }

  @Test
  void aStoreWithoutAPasswordDoesNotBorrowTheConnectionOfAnother() {
    try (JournalStore good = openWith(() -> "token");
        JournalStore bad = openWith(() -> null)) {
      good.exists();

      assertThatThrownBy(bad::exists).hasMessageContaining("returned no password");
    }
  }

  @Test
  void theApplicationNameAndOptionsReachTheServer() {
    assertThat(
            select(
                location + "&application_name=web&options=-c%20work_mem%3D7MB",
                "current_setting('application_name') || current_setting('work_mem')"))
        .isEqualTo("web7MB");
  }

  @Test
  void aSessionTimeoutMayBeHours() {
    try (JournalStore store = open(location + "&session-timeout=1h")) {
      String session = store.openSession(new ManualTime().now()).id();

      assertThat(store.probe(session)).isEqualTo(JournalStore.Life.ALIVE);
    }
  }

  @Test
  void theTransactionTimeoutOfARoleIsReset() {
    TestServer newest = TestServer.shared(TestServer.Version.NEWEST);
    String role = TestServer.newName();
    newest.sql(
        "CREATE ROLE %1$s LOGIN; ALTER ROLE %1$s SET transaction_timeout = '9s'".formatted(role));

    assertThat(select(newest.location(role, role), "current_setting('transaction_timeout')"))
        .isEqualTo("0");
  }

  @Test
  void aTransactionTimeoutIsRetried() {
    assertThat(Failure.of(new SQLException("timeout", "25P04")).isTemporary()).isTrue();
  }

  @Test
  void aNamedSchemaMustExist_butTheDefaultOneNeedNot() {
    try (JournalStore typo = open(location);
        JournalStore usual = open(location.replaceFirst("\\?.*", ""))) {
      assertThat(typo.locationExists()).isFalse();
      assertThat(usual.locationExists()).isTrue();
    }
  }

  @Test
  void aReplicaOrAFormerPrimaryIsNotUsed_andEachServerHasItsReason(@TempDir Path data)
      throws Exception {
    int down = ServerPorts.next();
    try (TestServer other = new TestServer(data)) {
      String first = "127.0.0.1:" + other.port();
      String withDown = other.newLocation().replace("@", "@127.0.0.1:" + down + ",");
      other.sql("ALTER SYSTEM SET default_transaction_read_only = on");
      other.restart();

      assertThat(select(other.newLocation(), "1")).isEqualTo("1");
      assertThat(select(location.replace("@", "@" + first + ","), "inet_server_port()"))
          .isEqualTo(Integer.toString(server.port()));
      assertThatThrownBy(() -> select(withDown, "1"))
          .hasMessageContaining(first + ": it is read-only");

      Files.createFile(data.resolve("standby.signal"));
      other.restart();

      assertThatThrownBy(() -> select(other.newLocation(), "1"))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining("it is a replica");
      assertThatThrownBy(() -> select(withDown, "1"))
          .isInstanceOf(StoreUnreachableException.class)
          .hasMessageContainingAll(down + " refused", first + ": it is a replica", "is running");
    }
  }
}
