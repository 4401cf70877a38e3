package io.agentsync.cli.agents;

import static io.agentsync.testing.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the store knows about a script: what it is doing, and what it has left running. */
@EnabledOnOs(OS.LINUX)
class ExecEvidenceTest {

  @TempDir Path store;
  @TempDir Path work;
  private final List<ProcessHandle> started = new ArrayList<>();

  @AfterEach
  void killTheRest() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  private Optional<AgentInfo> agent() {
    try (SynchronizedAgentRegistry registry = SynchronizedAgentRegistry.open(store)) {
      return registry.getAgent("a");
    }
  }

  private Optional<AgentActivity> activity() {
    try (SynchronizedAgentRegistry registry = SynchronizedAgentRegistry.open(store)) {
      return registry.activity("a");
    }
  }

  private Optional<String> evidence() {
    return activity().flatMap(AgentActivity::processes).map(ProcessEvidence::describe);
  }

  private Tool toolWith(String variable, String value) {
    return Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), variable, value));
  }

  /** Runs a launcher that exits with a code, and returns the process that it has left running. */
  private ProcessHandle launch(Tool tool, int code) throws IOException {
    Path pid = work.resolve("pid");
    String script = "sleep 60 >/dev/null 2>&1 & echo $! >\"$0\"; exit " + code;
    assertThat(tool.run("exec", "a", "--", "sh", "-c", script, pid.toString()).code())
        .isEqualTo(code);
    ProcessHandle survivor =
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
    started.add(survivor);
    return survivor;
  }

  @Test
  @Tag("needs-time")
  @NeedsProc
  void aCommandThatReadsItsInputIsReported() throws IOException {
    Process exec = new ProcessBuilder(Tool.command(store, "exec", "a", "--", "cat")).start();
    started.add(exec.toHandle());

    until(() -> evidence().filter(it -> it.startsWith("cat")).isPresent());
    assertThat(evidence().orElseThrow()).endsWith("from its standard input, which is a pipe");
    exec.getOutputStream().close();
  }

  @Test
  @Tag("needs-time")
  @NeedsProc
  void aChildThatReadsFromItsParentIsNotBlamedOnStandardInput() throws IOException {
    String script =
        "import socket, subprocess; mine, its = socket.socketpair(); subprocess.run('cat', stdin=its)";
    Process exec =
        new ProcessBuilder(Tool.command(store, "exec", "a", "--", "python3", "-c", script)).start();
    started.add(exec.toHandle());

    until(() -> evidence().filter(it -> it.startsWith("cat")).isPresent());
    exec.descendants().forEach(started::add);
    assertThat(evidence().orElseThrow()).endsWith("is blocked on input from another process");
  }

  @Test
  void r02_anAgentIsAliveWhileAProcessThatItsCommandStartedRuns() throws IOException {
    ProcessHandle survivor = launch(Tool.on(store), 0);

    assertThat(agent().orElseThrow().liveness()).isEqualTo(Liveness.ALIVE);
    assertThat(evidence().orElseThrow())
        .endsWith("(pid %d), which it started, is still running".formatted(survivor.pid()));
  }

  @Test
  void r02_theEndOfThatProcessIsNotADeath() throws IOException {
    launch(Tool.on(store), 0).destroyForcibly();

    until(() -> agent().isEmpty());
  }

  @Test
  void r01_thatProcessDoesNotKeepTheName() throws IOException {
    launch(Tool.on(store), 0);

    assertThat(Tool.on(store).run("exec", "a", "--", "sh", "-c", "exit 7").code()).isEqualTo(7);
    assertThat(agent().orElseThrow().metadata()).isEmpty();
  }

  @Test
  void aCommandThatFailsIsDead_andWhatItLeftIsNamed() throws IOException {
    ProcessHandle survivor = launch(Tool.on(store), 3);

    assertThat(agent().orElseThrow().liveness()).isEqualTo(Liveness.DEAD);
    assertThat(evidence().orElseThrow()).contains("(pid %d)".formatted(survivor.pid()));
  }

  @Test
  void nothingIsRecordedWhenSamplingIsOff() throws IOException {
    launch(toolWith("AGENT_SYNC_SAMPLING", "off"), 0);

    assertThat(activity().orElseThrow().processes()).isEmpty();
  }

  @Test
  void waitTellsTheMissingAgentToArrive() {
    Tool.on(store).run("arrive", "p", "--agent", "b", "--with", "a");

    var waited = toolWith("AGENT_SYNC_AGENT", "a").run("wait", "p", "--timeout", "1ms");

    assertThat(waited.err())
        .contains("p is waiting for a, and you are a", "itself", "sync-diag sync p", "p#N");
    assertThat(waited.code()).isEqualTo(6);
  }

  @Test
  void waitDoesNotWarnAnAgentThatHasArrived() {
    Tool.on(store).run("arrive", "p", "--agent", "b", "--with", "a");

    assertThat(toolWith("AGENT_SYNC_AGENT", "b").run("wait", "p", "--timeout", "1ms").err())
        .doesNotContain("you are");
  }

  @Test
  void statusRecordsHowLongAnActionShouldTake() {
    Tool.on(store).run("register", "a");
    Tool.on(store).run("status", "a", "active", "--action", "testing", "--expect", "5m");

    assertThat(activity().flatMap(AgentActivity::step).flatMap(AgentActivity.Step::expected))
        .contains(Duration.ofMinutes(5));
  }

  @Test
  void anExpectedDurationNeedsAnAction() {
    var refused = Tool.on(store).run("status", "a", "active", "--expect", "5m");

    assertThat(refused.code()).isEqualTo(2);
    assertThat(refused.err()).contains("--action");
  }
}
