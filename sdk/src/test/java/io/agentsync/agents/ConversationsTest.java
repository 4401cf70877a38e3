package io.agentsync.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Agents that are conversations in a coding client. */
@EnabledOnOs(OS.LINUX)
class ConversationsTest {

  @TempDir Path directory;
  private final ManualTime time = new ManualTime();
  private final List<Process> processes = new ArrayList<>();
  private AgentSynchronizer synchronizer;
  private SynchronizedAgentRegistry registry;
  private Process client;

  @BeforeEach
  void open() throws IOException {
    synchronizer = AgentSynchronizer.builder().store(directory.toString()).time(time).build();
    registry = synchronizer.registry();
    client = new ProcessBuilder("sleep", "60").start();
    processes.add(client);
  }

  @AfterEach
  void close() {
    processes.forEach(Process::destroyForcibly);
    synchronizer.close();
  }

  private AgentInfo register(String conversation) {
    return InternalAccess.admin(synchronizer)
        .localAgents()
        .registerConversation("api", Optional.of(conversation), "codex", client.toHandle());
  }

  private void exec(String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("AGENT_SYNC_AGENT", "api");
    processes.add(registry.startAgent("api", "", builder));
  }

  private AgentInfo agent() {
    return registry.getAgent("api").orElseThrow();
  }

  @Test
  void r01_aLivingConversationKeepsItsName() {
    register("one");

    assertThatThrownBy(() -> register("two")).isInstanceOf(AgentConflictException.class);
    assertThat(register("one").metadata()).containsEntry(AgentInfo.CONVERSATION, "one");
  }

  @Test
  void r01_anUpdateFromAShellKeepsTheConversation() {
    register("one");

    assertThat(registry.registerUnattended("api", "", List.of(), Map.of("k", "v")).metadata())
        .containsEntry(AgentInfo.CONVERSATION, "one");
  }

  @Test
  void r02_aSilentConversationIsSuspect_andItsNameIsFree() {
    register("one");
    time.advance(Duration.ofDays(1));

    assertThat(agent().liveness()).isEqualTo(Liveness.SUSPECT);
    assertThat(register("two").liveness()).isEqualTo(Liveness.ALIVE);
  }

  @Test
  void r02_aConversationDiesWithItsClient() throws Exception {
    register("one");
    client.destroyForcibly().waitFor();

    assertThat(agent().liveness()).isEqualTo(Liveness.DEAD);
  }

  @Test
  void r02_aConversationThatItsClientHasClosedHasLeft() throws Exception {
    register("one");
    registry.updateAgentStatus("api", AgentStatus.INACTIVE);
    client.destroyForcibly().waitFor();
    synchronizer.arrive("p", "web", Set.of("api"), SyncOptions.builder().build());

    assertThat(synchronizer.diagnoseAll().causes())
        .extracting(Cause::kind)
        .containsExactly(CauseKind.LEFT);
  }

  @Test
  @NeedsProc
  void r01_anAgentThatWasStartedAsATerminalOfTheClientStaysThatProcess() throws IOException {
    exec("sleep", "60");
    Optional<String> terminal = agent().process();

    assertThat(register("one").process()).isEqualTo(terminal);
  }

  @Test
  void r01_anAgentThatWasStartedAsAnotherProgramKeepsItsName() throws IOException {
    exec("sh");

    assertThatThrownBy(() -> register("one")).isInstanceOf(AgentConflictException.class);
  }

  @Test
  void r01_aRestartDoesNotInheritTheConversation() throws Exception {
    register("one");
    client.destroyForcibly().waitFor();
    exec("sleep", "60");

    assertThat(agent().metadata()).doesNotContainKey(AgentInfo.CONVERSATION);
  }
}
