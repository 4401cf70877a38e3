package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a client that is already connected finds out about a database that becomes read-only. */
@Timeout(120)
class ReadOnlyDatabaseTest {
  private static final String SETTING = " default_transaction_read_only";

  private final TestServer server = TestServer.translated();
  private final String name = TestServer.newName();

  private AgentSynchronizer open(String user) {
    return AgentSynchronizer.open(
        "postgresql://%s@127.0.0.1:%d/%s".formatted(user, server.port(), name));
  }

  private void sql(String text) {
    server.sql(text.replace("$", name));
  }

  @BeforeEach
  void createStore() {
    sql("CREATE DATABASE $ OWNER agents");
    try (AgentSynchronizer sync = open("agents")) {
      sync.createSyncPoint("p", Set.of("a"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SUPERUSER, '', true",
    "IN ROLE pg_write_all_data, '', true",
    "IN ROLE agents, IN DATABASE postgres, true",
    "IN ROLE agents, '', false"
  })
  void onlyARoleThatUsesTheStoreKeepsItWritable(String role, String where, boolean reported) {
    try (AgentSynchronizer monitor = open("agents")) {
      assertThat(InternalAccess.admin(monitor).reports().writeObstacle()).isEmpty();

      sql("CREATE ROLE $ LOGIN %s; ALTER ROLE $ %s SET %s = off".formatted(role, where, SETTING));
      sql("ALTER DATABASE $ SET" + SETTING + " = on");

      assertThat(InternalAccess.admin(monitor).reports().writeObstacle().isPresent())
          .isEqualTo(reported);
    }
  }

  @Test
  void aSuperuserThatRunsAgentsUsesTheStore() {
    sql("CREATE ROLE $ LOGIN SUPERUSER; ALTER ROLE $ SET" + SETTING + " = off");
    sql("ALTER DATABASE $ SET" + SETTING + " = on");
    try (AgentSynchronizer monitor = open("agents");
        AgentSynchronizer worker = open(name)) {
      worker.registry().registerAgent("a", "", List.of());

      assertThat(InternalAccess.admin(monitor).reports().writeObstacle()).isEmpty();
    }
  }

  @Test
  void itNoticesThatTheSettingWasLifted() {
    sql("ALTER DATABASE $ SET" + SETTING + " = on");
    try (AgentSynchronizer monitor = open("agents")) {
      assertThat(InternalAccess.admin(monitor).reports().writeObstacle()).isPresent();

      sql("ALTER DATABASE $ RESET" + SETTING);

      assertThat(InternalAccess.admin(monitor).reports().writeObstacle()).isEmpty();
    }
  }
}
