package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.Check;
import io.agentsync.model.ReadOnlyStoreException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a client can do that may not write. */
@Timeout(120)
class ReadOnlyAccessTest {

  enum Restriction {
    GRANTS("GRANT USAGE ON SCHEMA %1$s TO %1$s; GRANT SELECT ON ALL TABLES IN SCHEMA %1$s TO %1$s"),
    SETTING("GRANT agents TO %1$s; ALTER ROLE %1$s SET default_transaction_read_only = on");

    final String sql;

    Restriction(String sql) {
      this.sql = sql;
    }
  }

  private static final Set<String> TEAM = Set.of("a", "b");
  private static final Duration LONG = Duration.ofMinutes(1);

  private final TestServer server = TestServer.translated();
  private final String name = TestServer.newName();
  private final AgentSynchronizer writer = AgentSynchronizer.open(server.location("agents", name));
  private final AgentSynchronizer reader = AgentSynchronizer.open(server.location(name, name));

  private void arriveAndRestrict(Restriction restriction) {
    writer.arrive("p", "a", TEAM, SyncOptions.none());
    server.sql(("CREATE ROLE %1$s LOGIN;" + restriction.sql).formatted(name));
  }

  @AfterEach
  void close() {
    reader.close();
    writer.close();
  }

  @ParameterizedTest
  @EnumSource
  void itInspectsAStoreWithASessionThatHasLostItsProcess(Restriction restriction) {
    arriveAndRestrict(restriction);
    writer.registry().registerAgent("b", "", List.of());
    server.sql("UPDATE %s.session SET process = 1".formatted(name));

    assertThat(reader.syncPointIds()).containsExactly("p");
    assertThat(reader.diagnoseSyncIssues("p").status().missing()).containsExactly("b");
    assertThat(InternalAccess.admin(reader).reports().registry().agents()).hasSize(1);
    assertThat(reader.checkUp()).extracting(Check::grade).doesNotContain(Check.Grade.PROBLEM);
  }

  @ParameterizedTest
  @EnumSource
  void itWaitsForAnOutcome(Restriction restriction) throws Exception {
    arriveAndRestrict(restriction);
    assertThat(reader.awaitSyncPoint("p", Duration.ofMillis(1))).isEmpty();
    FutureTask<SyncResult> waiting = new FutureTask<>(() -> reader.awaitSyncPoint("p"));
    new Thread(waiting).start();

    writer.arrive("p", "b", TEAM, SyncOptions.none());

    assertThat(waiting.get().arrived()).isEqualTo(TEAM);
  }

  @ParameterizedTest
  @EnumSource
  void itInspectsAGatherAndGetsItsResults(Restriction restriction) throws Exception {
    arriveAndRestrict(restriction);
    writer.gathers().deliver("g", "w", "found");
    assertThat(reader.syncPointIds()).containsExactly("g", "p");
    assertThat(InternalAccess.admin(reader).reports().diagnose("g").point().gather()).isPresent();
    assertThat(reader.awaitSyncPoint("g", Duration.ofMillis(1))).isEmpty();
    FutureTask<SyncResult> waiting = new FutureTask<>(() -> reader.awaitSyncPoint("g"));
    new Thread(waiting).start();

    writer.gathers().gather("g", "lead", String.class).from("w").await();

    assertThat(waiting.get().payloads()).containsEntry("w", "found");
    assertThat(writer.cleanupSyncPoint("g")).isTrue();
    assertThat(reader.awaitSyncPoint("g").payloads()).containsEntry("w", "found");
    assertThat(reader.story("g").lines()).anyMatch(line -> line.what().equals("collect"));
  }

  @ParameterizedTest
  @EnumSource
  void itGetsAnOutcomeFromTheHistory(Restriction restriction) throws Exception {
    arriveAndRestrict(restriction);
    writer.arrive("p", "b", TEAM, SyncOptions.none());
    assertThat(writer.cleanupSyncPoint("p")).isTrue();

    assertThat(reader.awaitSyncPoint("p", 1, LONG).orElseThrow().success()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void itReportsAnOverdueGeneration_andLeavesItOpen(Restriction restriction) {
    arriveAndRestrict(restriction);
    try (AgentSynchronizer brief =
        AgentSynchronizer.open(TestServer.apart(server.location("agents", name)))) {
      brief.arrive("q", "a", TEAM, SyncOptions.builder().timeout(Duration.ofSeconds(1)).build());
    }

    assertThatThrownBy(() -> reader.awaitSyncPoint("q", LONG))
        .isInstanceOf(ReadOnlyStoreException.class)
        .hasMessageContaining("overdue");
    assertThat(reader.getSyncStatus("q").open()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aWriteIsRefused_andReadingContinues(Restriction restriction) {
    arriveAndRestrict(restriction);

    assertThatThrownBy(() -> reader.arrive("p", "b", TEAM, SyncOptions.none()))
        .isInstanceOf(ReadOnlyStoreException.class)
        .hasMessageMatching(".*(doctor --sql|default_transaction_read_only).*");
    assertThat(reader.getSyncStatus("p").open()).isTrue();
  }

  @Test
  void aRejectedWriteIsNoOutage() {
    arriveAndRestrict(Restriction.SETTING);
    Shared shared = new Shared(DatabaseLocation.parse(server.location(name, name), Map.of()));
    try {
      Tables tables = new Tables(shared, false);
      Exchange.Request write =
          Exchange.Request.of(
              new Append(1, -1, 0, List.of(new byte[1])), new Piece.Range(1, -1, 0, 1 << 20));

      assertThatThrownBy(() -> shared.exchange.call(tables, write))
          .isInstanceOf(ReadOnlyStoreException.class);
      tables.call(connection -> connection.run("SELECT"));

      assertThat(shared.database.hasJustFailed()).isFalse();
    } finally {
      shared.close();
    }
  }
}
