package io.agentsync.cli.platform;

import static io.agentsync.testing.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.testing.McpProcess;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.AgentInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The tool in real processes that use the code for macOS, even on Linux. */
@DisabledOnOs(OS.WINDOWS)
@Tag("needs-time")
class PortablePlatformTest {

  @TempDir Path directory;
  private final List<ProcessHandle> started = new ArrayList<>();

  @AfterEach
  void killTheRest() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void sp13_aKilledExecAgentEndsAWait() throws Exception {
    List<ProcessHandle> agent = exec("b");
    Process wait = start("sync", "build", "--agent", "a", "--with", "a,b", "--timeout", "2m");
    until(() -> Tool.on(directory).run("list").out().contains("build"));

    // With exec killed first, nobody is left to record the end of the command.
    agent.get(0).destroyForcibly();
    agent.get(0).onExit().join();
    agent.get(1).destroyForcibly();

    assertThat(ended(wait).out()).contains("AGENT_LOST");
  }

  @Test
  void r02_aSecondExecOfARunningAgentIsRefused() throws Exception {
    ProcessHandle command = exec("a").get(1);

    Ran second = ended(start("exec", "a", "--", "true"));

    assertThat(second.code()).isNotZero();
    assertThat(second.out()).contains("pid " + command.pid());
  }

  @Test
  void r02_theDeathOfACodingClientIsSeen() throws Exception {
    try (McpProcess client = McpProcess.withOwnClient(portable("mcp"))) {
      client.ask("check_in", Map.of("agent", "a"));
      assertThat(registry()).contains("ALIVE");
    }

    until(() -> registry().contains("DEAD"));
  }

  @Test
  void doctorNamesWhatIsMissing() throws Exception {
    Tool.on(directory).run("sync", "build", "--agent", "a", "--with", "a");

    Ran doctor = ended(start("doctor"));

    assertThat(doctor.code()).isZero();
    assertThat(doctor.out().replaceAll("\\s+", " "))
        .contains("platform", "has not been tested", "suspended processes", "blocked on")
        .contains(
            "background processes", "exec: CPU time, and whether", "clock shared by all processes");
  }

  /** Starts an agent, and returns exec and its command once the registry names the command. */
  private List<ProcessHandle> exec(String agent) throws IOException {
    Process exec = start("exec", agent, "--", "sh", "-c", "echo $$; exec sleep 300");
    long pid = Long.parseLong(exec.inputReader().readLine());
    ProcessHandle command = ProcessHandle.of(pid).orElseThrow();
    started.add(command);
    until(() -> processOf(agent).filter(it -> it.startsWith("pid " + pid + " ")).isPresent());
    return List.of(exec.toHandle(), command);
  }

  private Optional<String> processOf(String agent) {
    try (SynchronizedAgentRegistry registry = SynchronizedAgentRegistry.open(directory)) {
      return registry.getAgent(agent).flatMap(AgentInfo::process);
    }
  }

  private String registry() {
    try {
      return ended(start("registry")).out();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private List<String> portable(String... args) {
    List<String> words = new ArrayList<>(List.of("env", "AGENT_SYNC_TEST_PLATFORM=portable"));
    words.addAll(Tool.command(directory, args));
    return words;
  }

  private Process start(String... args) throws IOException {
    Process process = new ProcessBuilder(portable(args)).redirectErrorStream(true).start();
    started.add(process.toHandle());
    return process;
  }

  private static Ran ended(Process process) throws IOException {
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ran(process.onExit().join().exitValue(), output, "");
  }
}
