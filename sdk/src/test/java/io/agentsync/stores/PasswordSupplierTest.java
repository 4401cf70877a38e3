package io.agentsync.stores;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.InvalidRequestException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A password for a store that cannot use it. */
class PasswordSupplierTest {

  @TempDir private Path directory;

  @Test
  void aDirectoryTakesNoPassword() {
    assertThatThrownBy(AgentSynchronizer.builder().store(directory).password(() -> "pw")::build)
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContainingAll(directory.toString(), "Remove the password");
  }

  @Test
  void anEngineWithoutPasswordsSaysSo() {
    assertThatThrownBy(() -> SynchronizedAgentRegistry.open("memory://a", () -> "pw"))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContainingAll("memory://", "Remove the password");
  }

  @Test
  void aMissingPostgresEngineIsNamed() {
    assertThatThrownBy(() -> AgentSynchronizer.open("postgres://me:hunter2@127.0.0.1:1/a"))
        .hasMessageContaining("agent-sync-postgresql")
        .hasMessageNotContaining("hunter2");
  }
}
