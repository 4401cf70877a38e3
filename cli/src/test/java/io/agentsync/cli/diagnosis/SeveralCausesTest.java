package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentStatus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One agent is waiting for a, which is healthy, and for b and c, which failed differently. */
class SeveralCausesTest {

  private AgentSynchronizer sync;
  private Tool tool;

  @BeforeEach
  void waitForThreeAgents(@TempDir Path store) {
    sync = AgentSynchronizer.open(store);
    List.of("a", "b", "c")
        .forEach(agent -> sync.registry().registerAgent(agent, "worker", List.of()));
    sync.registry().updateAgentStatus("b", AgentStatus.ERROR, "disk full");
    sync.registry().updateAgentStatus("c", AgentStatus.ERROR, "bad login");
    tool = Tool.on(store);
    tool.run("arrive", "p", "--agent", "lead", "--with", "a,b,c");
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void aHealthyAgentDoesNotSeemToShareTheLabelOfFailedOnes() {
    assertThat(tool.run("list").out()).contains("b, c (failed), a ");
  }

  @Test
  void nagiosCountsTheWaitingAgentOnce() {
    assertThat(tool.run("stats", "-o", "nagios").lastLine()).endsWith("problems=2 waiting=1");
  }

  @Test
  void theTimelineSaysWhichCauseFurtherEvidenceBelongsTo() {
    assertThat(tool.run("explain", "-o", "html").out())
        .containsPattern("class='note'>[bc] has failed");
  }
}
