package io.agentsync.cli.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.Gathers;
import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the hook does about gathers, for the conversation of agent c. */
@EnabledOnOs(OS.LINUX)
class HookGathersTest {

  private static final Path SCRIPT =
      Page.ROOT.resolve("cli/src/main/resources/io/agentsync/cli/setup/agent-sync-hook.sh");

  @TempDir private Path store;
  private AgentSynchronizer sync;
  private Gathers gathers;

  @BeforeEach
  void checkIn() {
    sync = AgentSynchronizer.open(store);
    gathers = sync.gathers();
    InternalAccess.admin(sync)
        .localAgents()
        .registerConversation("c", Optional.of("s"), "client", ProcessHandle.current());
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private String hook(String event, String fields) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", SCRIPT.toString(), event);
    builder.environment().put("AGENT_SYNC_STORE", store.toString());
    builder.environment().put("CLAUDE_CONFIG_DIR", store.toString());
    Process hook = builder.start();
    try (Writer input = hook.outputWriter()) {
      input.write("{\"session_id\":\"s\"" + fields + "}");
    }
    String output = new String(hook.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    hook.onExit().join();
    return output;
  }

  private String endTurn() throws IOException {
    return hook("Stop", "");
  }

  private Gathering<Object> lead(String name) {
    return gathers.gather("found", name, Object.class).within(Duration.ofHours(1));
  }

  private static void poll(Gathering<Object> gathering) throws InterruptedException {
    assertThat(gathering.poll(Duration.ofMillis(1))).isEmpty();
  }

  private boolean isIdle() {
    return sync.registry().getAgent("c").orElseThrow().needs().isPresent();
  }

  @Test
  void aWorkerIsRemindedOnceToDeliver_andIsThenIdle() throws Exception {
    gathers.deliver("found", "b", Map.of("kind", "ended", "agent", "c"));
    poll(lead("lead").from("b", "c"));

    assertThat(endTurn())
        .contains(
            "lead has been waiting for c at found",
            "call deliver now, as agent c at sync_point found");
    assertThat(endTurn()).isEmpty();
    assertThat(isIdle()).isTrue();
  }

  @Test
  void aLeadIsToldThatAWorkerNeedsAPerson_andKeepsWaiting() throws IOException {
    hook("PermissionRequest", ",\"tool_name\":\"Bash\",\"tool_input\":{\"command\":\"npm test\"}");

    String gather =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tools/call\",\"params\":{\"name\":\"gather\","
            + "\"arguments\":{\"sync_point\":\"found\",\"agent\":\"lead\",\"from\":\"c\","
            + "\"wait_seconds\":0}}}";

    assertThat(Tool.on(store).serve(gather).json().at("/result/content/0/text").asString())
        .contains("permission to run npm test", "Still waiting for c at found");
  }

  @Test
  void aWorkerThatHasDeliveredGetsNoReminder() throws Exception {
    poll(lead("lead").from("b", "c"));
    gathers.deliver("found", "c", 1);

    assertThat(endTurn()).isEmpty();
  }

  @Test
  void withANumberOfWorkers_onlyOneThatHasStartedIsReminded() throws Exception {
    poll(lead("lead").expect(2));
    assertThat(endTurn()).isEmpty();

    gathers.start("found", "c");
    assertThat(endTurn()).contains("call deliver now");
  }

  @Test
  void aGatherThatHasEndedGivesNoReminder() throws Exception {
    gathers.start("found", "c");
    gathers.deliver("found", "b", 1);
    lead("lead").expect(1).await();

    assertThat(endTurn()).isEmpty();
  }

  @Test
  void aLeadWhoseCallIsInTheBackgroundIsNotIdle() throws Exception {
    ExecutorService background = Executors.newSingleThreadExecutor();
    try {
      Future<?> call = background.submit(() -> lead("c").from("b").await());
      while (gathers.status("found").filter(it -> it.leads().contains("c")).isEmpty()) {
        assertThat(call).isNotDone();
        Thread.sleep(10);
      }
      endTurn();

      assertThat(isIdle()).isFalse();
    } finally {
      background.shutdownNow();
    }
  }

  @Test
  void aLeadThatHasStoppedCallingIsIdle() throws Exception {
    poll(lead("c").from("b"));
    endTurn();

    assertThat(isIdle()).isTrue();
  }

  @Test
  void aLeadWhoseCallMovesToTheBackgroundIsToldToEndItsTurn() throws IOException {
    String response =
        ",\"tool_response\":\"MCP tool \\\"agent-sync/gather\\\" was moved to the background\"";

    assertThat(hook("PostToolUse", response)).contains("End your turn now. The result of gather");
  }

  private AgentSynchronizer moveToJob(String id) {
    sync.registry().deregisterAgent("c");
    AgentSynchronizer job = InternalAccess.in(sync, Scope.ofJob(id));
    InternalAccess.admin(job)
        .localAgents()
        .registerConversation("c", Optional.of("s"), "client", ProcessHandle.current());
    gathers = job.gathers();
    return job;
  }

  @ParameterizedTest
  @ValueSource(strings = {"j", "CI/Night:7"})
  void aWorkerInAJobIsRemindedOfThatJob(String id) throws Exception {
    moveToJob(id);
    poll(lead("lead").from("c"));
    assertThat(endTurn()).contains("at sync_point found in job " + id + ".");
  }

  @Test
  void job01_aWorkerIsNotRemindedOfAWaitOutsideItsJob() throws Exception {
    poll(lead("lead").from("c"));
    gathers = InternalAccess.in(sync, Scope.ofJob("other")).gathers();
    poll(lead("lead").from("c"));
    AgentSynchronizer job = moveToJob("j");
    assertThat(endTurn()).isEmpty();
    assertThat(job.registry().getAgent("c").orElseThrow().needs()).isPresent();
  }

  @Test
  void job04_aWorkerThatFailedIsRemindedInTheNextAttempt() throws Exception {
    AgentSynchronizer job = moveToJob("j");
    gathers.fail("found", "c", WorkerFailure.reported("broken"));
    assertThat(lead("lead").from("c").awaitOutcome().success()).isFalse();
    InternalAccess.admin(job).job().reopen(Optional.empty(), false);
    poll(lead("lead").from("c"));
    assertThat(endTurn()).contains("call deliver now");
  }
}
