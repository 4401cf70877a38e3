package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The registry when each run has agents of its own. */
class RegistryOfRunsTest {

  private static final String RUN = "7d1c0b52-7bca-419a-b8b3-e6c16407e118";

  @TempDir private Path directory;
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.builder().store(directory).durability(Durability.PROCESS).build();
    fail(RUN);
    Set<String> team = Set.of("lead", "writer-" + RUN);
    sync.inRun(RUN).createSyncPoint("draft", team);
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private void fail(String run) {
    sync.inRun(run).agent("writer-" + run).join();
    sync.registry().updateAgentStatus("writer-" + run, AgentStatus.ERROR);
  }

  private Tool.Ran run(String... args) {
    return Tool.in(
            Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "80", "NO_COLOR", "1"))
        .onTerminal()
        .run(args);
  }

  @Test
  void aRunShowsOnlyItsOwnAgents() {
    fail("other");
    sync.registry().registerUnattended("lead", "", List.of());
    assertThat(run("registry", "--run", RUN, "-o", "plain").out())
        .contains("writer-" + RUN, "lead")
        .doesNotContain("other");
  }

  @Test
  void aRunWithAgentsButNoWaitIsKnown() {
    fail("other");
    assertThat(run("registry", "--run", "other").out()).containsPattern("writer +other ");
  }

  @Test
  void aPrefixSelectsTheRun() {
    assertThat(run("registry", "--run", "7d1c").out()).containsPattern("writer +7d1c0b52 ");
  }

  @Test
  void agentsOfFinishedRunsComeLastAndAreSummarized() {
    for (int i = 0; i < 30; i++) {
      fail("old" + i);
    }
    assertThat(run("registry").out())
        .containsPattern("writer +7d1c0b52 .*\nEnded.*\n(.* old.*\n){5}and 25 more");
  }

  @Test
  void anUnknownRunIsReported() {
    assertThat(run("registry", "--run", "typo").err()).contains("There is no run");
  }
}
