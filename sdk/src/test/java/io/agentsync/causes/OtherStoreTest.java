package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.StoreLocation;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An agent that has not been seen may be using another store, so the advice names this one. */
class OtherStoreTest extends BlameTestBase {

  @Test
  void theExceptionNamesTheStore() {
    CompletableFuture<SyncResult> result =
        sync.joinOrCreateSyncPoint("p", "a", Set.of("b"), TIMEOUT);
    sync.withdraw("p", 1, "nobody");
    causeOfTimeout();

    assertThat(new SyncFailedException(result.join()))
        .hasMessageContaining("b was never seen in this store")
        .hasMessageContaining("This store is %s (set by an option).", directory);
  }

  @Test
  void eachReaderSaysWhereItsOwnLocationCameFrom() {
    arrive(0, "a", "b");
    causeOfTimeout();

    try (AgentSynchronizer reader =
        AgentSynchronizer.builder()
            .environment(Map.of(StoreLocation.VARIABLE, directory.toString()))
            .build()) {
      assertThat(reader.diagnoseSyncIssues("p").findings().get(0).remedy())
          .contains("This store is %s (set by AGENT_SYNC_STORE).".formatted(directory));
    }
  }

  @Test
  void theStoreOfARepositoryIsNamedAsSuch() throws IOException {
    Files.createDirectories(directory.resolve("project/.git/agent-sync"));
    Files.writeString(directory.resolve("project/.git/HEAD"), "ref: refs/heads/main\n");

    assertThat(describe(Map.of(), directory.resolve("project")))
        .endsWith("/.git/agent-sync (the store of this Git repository)");
  }

  @Test
  void theDefaultStoreIsNamedAsSuch() {
    assertThat(describe(Map.of("XDG_STATE_HOME", "/state"), Path.of("/")))
        .isEqualTo("/state/agent-sync (the default for this user)");
  }

  @Test
  void aPasswordIsMasked() {
    Map<String, String> environment =
        Map.of(StoreLocation.VARIABLE, "postgresql://me:secret@db.invalid/jobs");

    assertThat(describe(environment, directory)).contains("db.invalid").doesNotContain("secret");
  }

  private static String describe(Map<String, String> environment, Path from) {
    StoreLocation found = StoreLocation.find(Optional.empty(), environment, from);
    return Contexts.describe(found, from);
  }
}
