package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentStatus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WaitingForColumnTest {

  @Test
  void aHealthyAgentDoesNotSeemToShareTheLabelOfAFailedOne(@TempDir Path store) {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
      sync.registry().registerAgent("a", "worker", List.of());
      sync.registry().registerAgent("b", "worker", List.of());
      sync.registry().updateAgentStatus("b", AgentStatus.ERROR);
      Tool.on(store).run("arrive", "p", "--agent", "lead", "--with", "a,b");

      assertThat(Tool.on(store).run("list").out()).contains("b (failed), a ");
    }
  }
}
