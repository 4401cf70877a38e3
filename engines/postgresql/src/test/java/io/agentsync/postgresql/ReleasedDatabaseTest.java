package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Cause;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SyncStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A database that commit 3a9868d7 wrote opens whole, and agents continue in it. */
class ReleasedDatabaseTest {

  private static final Path DUMP = Path.of("src/test/resources/stores/3a9868d7.sql");

  private AgentSynchronizer sync;

  @BeforeEach
  void restore() throws Exception {
    TestServer server = TestServer.shared();
    String database = TestServer.newName();
    server.sql("CREATE DATABASE %s OWNER agents".formatted(database));
    String address = "127.0.0.1:%d/%s".formatted(server.port(), database);
    try (Connection connection =
            DriverManager.getConnection("jdbc:postgresql://" + address, "agents", "");
        Statement statement = connection.createStatement()) {
      statement.execute(Files.readString(DUMP));
    }
    sync = AgentSynchronizer.open("postgresql://agents@" + address);
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void everySyncPointIsStillKnown() {
    assertThat(sync.listActiveSyncPoints())
        .map(ReleasedDatabaseTest::describe)
        .containsExactly(
            "build#1 - COMPLETED 2/2 [] 2026-12-26T11:48:33.832Z 2026-12-26T11:48:36.302Z PT1M -",
            "release#1 - FORCED 1/2 [reviewer] 2026-12-26T11:49:14.636Z 2026-12-26T11:49:26.055Z PT30M the reviewer is away",
            "review#1 - TIMED_OUT 1/2 [reviewer] 2026-12-26T11:48:56.872Z 2026-12-26T11:48:58.951Z PT2S still missing: reviewer",
            "step#1 nightly-1 COMPLETED 2/2 [] 2026-12-26T11:49:40.472Z 2026-12-26T11:49:53.324Z PT30M -");
  }

  @Test
  void payloadsAreStillKnown() throws Exception {
    assertThat(sync.awaitSyncPoint("build").payloads())
        .isEqualTo(
            Map.of(
                "writer",
                Map.of("commit", "4f2a", "note", "grüße €"),
                "reviewer",
                Map.of("tests", "green")));
  }

  @Test
  void theTimeoutIsStillDiagnosed() {
    assertThat(sync.causes()).flatExtracting(Cause::syncIds).containsExactly("review");
  }

  @Test
  void theRegisteredAgentIsStillKnown() {
    assertThat(sync.registry().agents()).extracting(AgentInfo::agentId).containsExactly("writer");
  }

  @Test
  void theNextGenerationHasTheNextNumber_withOrWithoutACleanup() throws Exception {
    sync.cleanup(CleanupOptions.COMPLETED);

    assertThat(sync.syncPointIds()).containsExactly("review");
    for (String syncId : Set.of("build", "review")) {
      assertThat(sync.meet(syncId, "a", Set.of("a")).generation()).as(syncId).isEqualTo(2);
    }
    assertThat(sync.checkUp()).extracting(Check::grade).doesNotContain(Check.Grade.PROBLEM);
  }

  private static String describe(SyncStatus point) {
    return "%s#%d %s %s %d/%d %s %s %s %s %s"
        .formatted(
            point.syncId(),
            point.generation(),
            point.run().orElse("-"),
            point.outcome().orElseThrow(),
            point.arrived().size(),
            point.required().size(),
            point.missing(),
            point.startedAt().orElseThrow(),
            point.endedAt().orElseThrow(),
            point.timeout(),
            point.reason().orElse("-"));
  }
}
