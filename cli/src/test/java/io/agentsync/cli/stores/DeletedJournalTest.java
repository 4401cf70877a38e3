package io.agentsync.cli.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.LocalEnsemble;
import io.agentsync.cli.testing.LocalPostgres;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A client has last seen a sync point open. Another one then ends it, and cleans it up with its
 * history. Unlike a deleted file, the journal on a server can no longer be read to its end (J-7).
 */
@Tag("needs-time")
@Timeout(120)
class DeletedJournalTest {

  private static final Set<String> TEAM = Set.of("ann", "bob");

  private static final CleanupOptions EVERYTHING =
      new CleanupOptions(
          Duration.ZERO,
          Set.of(SyncState.COMPLETED, SyncState.ERROR),
          Optional.empty(),
          Optional.of(Duration.ZERO),
          false);

  enum Server {
    POSTGRESQL,
    ZOOKEEPER
  }

  private interface Check {
    void run(AgentSynchronizer client, AgentSynchronizer other) throws Exception;
  }

  @ParameterizedTest
  @EnumSource
  void j07_theDeletedGenerationDoesNotRefuseAnotherTeam(Server server) throws Exception {
    afterDeletion(
        server,
        (client, other) ->
            assertThat(client.meet("collect", "cy", Set.of("cy")).outcome())
                .isEqualTo(SyncOutcome.COMPLETED));
  }

  @ParameterizedTest
  @EnumSource
  void j07_theSyncPointCanBeDeclaredAgain(Server server) throws Exception {
    afterDeletion(
        server,
        (client, other) -> {
          client.createSyncPoint("collect", TEAM);

          assertThat(other.getSyncStatus("collect").open()).isTrue();
        });
  }

  @ParameterizedTest
  @EnumSource
  void j07_aMemberJoinsAtTheCurrentPhase(Server server) throws Exception {
    afterDeletion(
        server,
        (client, other) -> {
          try (Agent ann = client.agent("ann").with(TEAM).join()) {
            assertThat(ann.joinPhases("collect", "publish")).hasToString("publish in round 1");
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  void j07_theNextJournalCanBeCleanedUp(Server server) throws Exception {
    afterDeletion(
        server,
        (client, other) -> {
          other.meet("collect", "cy", Set.of("cy")).orThrow();

          assertThat(client.cleanupSyncPoint("collect")).isTrue();
        });
  }

  private static void afterDeletion(Server server, Check check) throws Exception {
    switch (server) {
      case POSTGRESQL -> LocalPostgres.run(it -> afterDeletion(it, check));
      case ZOOKEEPER -> afterDeletion(LocalEnsemble.freshLocation(Duration.ofSeconds(30)), check);
    }
  }

  private static void afterDeletion(String location, Check check) throws Exception {
    // With equal locations, the two would share a session, and all that it has read.
    try (AgentSynchronizer client = AgentSynchronizer.open(location);
        AgentSynchronizer other =
            AgentSynchronizer.open(location.replace("127.0.0.1", "localhost"))) {
      client.createSyncPoint("collect", TEAM);
      other.forceCompleteSync("collect");
      other.cleanupSyncPoint("collect");
      other.cleanup(EVERYTHING);
      check.run(client, other);
    }
  }
}
