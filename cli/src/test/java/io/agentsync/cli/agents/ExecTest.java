package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.testing.NeedsProc;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that are agents, in real processes. */
@EnabledOnOs(OS.LINUX)
@Tag("needs-time")
class ExecTest {

  /** Prints its process id, then ends with 7 after the first signal. */
  private static final String UNTIL_A_SIGNAL =
      "trap 'kill $!; exit 7' TERM INT HUP; sleep 60 >&2 & echo $$; wait";

  @TempDir Path directory;
  private final List<ProcessHandle> started = new ArrayList<>();

  @AfterEach
  void killTheRest() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  private Process start(String... command) throws IOException {
    List<String> words = new ArrayList<>(List.of("env", "--default-signal=INT,HUP"));
    words.addAll(Tool.command(directory, Tool.plus(new String[] {"exec", "a", "--"}, command)));
    Process exec = new ProcessBuilder(words).redirectErrorStream(true).start();
    started.add(exec.toHandle());
    return exec;
  }

  /** Returns the process that has printed its id first, when the registry knows it. */
  private ProcessHandle command(Process exec) throws IOException {
    BufferedReader out = exec.inputReader();
    ProcessHandle command = ProcessHandle.of(Long.parseLong(out.readLine())).orElseThrow();
    started.add(command);
    awaitThat(
        info -> info.process().filter(it -> it.startsWith("pid " + command.pid())).isPresent());
    return command;
  }

  private Optional<AgentInfo> agent() {
    try (SynchronizedAgentRegistry registry = SynchronizedAgentRegistry.open(directory)) {
      return registry.getAgent("a");
    }
  }

  private void awaitThat(Predicate<AgentInfo> fact) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (agent().filter(fact).isEmpty()) {
      assertThat(System.nanoTime()).isLessThan(end);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  private void assertFailed(String reason) {
    AgentInfo agent = agent().orElseThrow();
    assertThat(agent.status()).isEqualTo(AgentStatus.ERROR);
    assertThat(agent.lastAction()).contains(reason);
    assertThat(agent.liveness()).isEqualTo(Liveness.DEAD);
  }

  private static int codeOf(Process exec) throws InterruptedException {
    assertThat(exec.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return exec.exitValue();
  }

  @Test
  void theCommandKeepsItsArguments_andFindsAgentStoreAndRun() throws Exception {
    String script =
        "echo \"$AGENT_SYNC_AGENT $AGENT_SYNC_STORE\"; cat; printf '<%s>' \"$@\"; exit 0";
    Process exec = start("sh", "-c", script, "sh", "--list", "-q", "@x", "--", "", "a b", "--help");
    exec.outputWriter().append("typed\n").close();

    assertThat(exec.inputReader().lines())
        .containsExactly("a " + directory, "typed", "<--list><-q><@x><--><><a b><--help>");
    assertThat(codeOf(exec)).isZero();
    assertThat(agent()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exec a -q --role r printf <%s> -q --list exec -- --role",
        "--exec a printf <%s> -q --list exec -- --role",
        "-v --exec=a printf <%s> -q --list exec -- --role",
        "exec a --role=r -- printf <%s> -q --list exec -- --role",
      })
  void theFirstWordAfterTheAgentBeginsTheCommand(String call) throws Exception {
    Process exec = new ProcessBuilder(Tool.command(directory, call.split(" "))).start();
    started.add(exec.toHandle());
    assertThat(exec.inputReader().lines()).containsExactly("<-q><--list><exec><--><--role>");
  }

  @Test
  @NeedsProc
  void textThatTheLocaleDoesNotKnowIsRefused_butACommandGetsItsBytes() throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", "\"$@\" \"$(printf 'caf\\351')\"", "sh");
    builder.environment().put("LC_ALL", "C");
    builder.command().addAll(Tool.command(directory, "exec", "a", "--", "printf", "%s"));
    assertThat(builder.start().getInputStream().readAllBytes())
        .isEqualTo("caf\u00e9".getBytes(StandardCharsets.ISO_8859_1));

    builder.command().subList(4, builder.command().size()).clear();
    builder.command().addAll(Tool.command(directory, "register", "b", "--role"));
    Process refused = builder.start();
    assertThat(refused.errorReader().lines()).singleElement().asString().contains("Set LANG");
    assertThat(refused.waitFor()).isEqualTo(2);
    assertThat(Tool.on(directory).run("registry").out()).doesNotContain("caf");
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "no-such-program, 127", "/etc/passwd, 126"})
  void theExitCodeIsThatOfTheCommand_andStaysInTheRegistry(String command, int code) {
    assertThat(Tool.on(directory).run("exec", "a", "--", command)).isEqualTo(new Ran(code, "", ""));
    assertFailed("exit code " + code);
  }

  /** Starts exec in the store's directory, with almost no environment. */
  private Process startThere(String... command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Tool.command(directory, Tool.plus(new String[] {"exec", "a", "--"}, command)));
    builder.environment().keySet().removeIf(name -> !name.equals("AGENT_SYNC_TEST_PLATFORM"));
    builder.environment().putAll(Map.of("PATH", directory + ":/bin:/usr/bin", "odd.name", "kept"));
    Process exec = builder.directory(directory.toFile()).start();
    started.add(exec.toHandle());
    return exec;
  }

  @ParameterizedTest
  @ValueSource(strings = {"./dt=1", "dt=1", "-", "-a=b"})
  void aProgramRunsWhateverItsName(String program) throws Exception {
    Files.createSymbolicLink(directory.resolve(program), Path.of("/bin/sh"));
    assertThat(startThere(program, "-c", "echo ran").inputReader().lines()).endsWith("ran");
  }

  @Test
  void aPathWithAnEqualsSignGetsTheWholeEnvironment() throws Exception {
    Files.createSymbolicLink(directory.resolve("dt=1"), Path.of("/usr/bin"));
    assertThat(startThere("dt=1/printenv", "odd.name").inputReader().lines())
        .containsExactly("kept");
  }

  @ParameterizedTest
  @CsvSource({"A=b, 127", "-, 127", "--model=x, 127", "./dt=1, 126", "./dt=1/text, 126"})
  void aFirstWordThatCannotRunFails(String program, int code) throws Exception {
    Files.createFile(Files.createDirectory(directory.resolve("dt=1")).resolve("text"));
    Process exec = startThere(program);

    assertThat(exec.getInputStream()).isEmpty();
    assertThat(codeOf(exec)).isEqualTo(code);
    assertFailed("exit code " + code);
  }

  @Test
  @NeedsProc
  void anAssignmentThatTheLocaleCannotReadFailsToo() throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", "\"$@\" \"$(printf 'A=\\351')\"", "sh");
    builder.environment().put("LC_ALL", "C");
    builder.command().addAll(Tool.command(directory, "exec", "a", "--"));
    Process exec = builder.start();

    assertThat(exec.getInputStream()).isEmpty();
    assertThat(codeOf(exec)).isEqualTo(127);
  }

  @Test
  void shellCodeGetsACommandThatWorks() {
    Tool tool = Tool.on(directory);
    assertThat(tool.run("exec", "a", "python agent.py --model=x").err())
        .endsWith("did you mean: sync-diag exec a -- sh -c 'python agent.py --model=x'\n");
  }

  @Test
  void assignmentsBeforeAProgramSetItsVariables() {
    assertThat(Tool.on(directory).run("exec", "a", "--", "CODE=7", "sh", "-c", "exit $CODE").code())
        .isEqualTo(7);
  }

  @Test
  void assignmentsApplyToAProgramWithAnEqualsSignToo() throws Exception {
    Path job = Files.createDirectory(directory.resolve("dt=1")).resolve("job");
    Checkout.makeExecutable(Files.writeString(job, "#!/bin/sh\nexit $CODE\n"));

    assertThat(Tool.on(directory).run("exec", "a", "--", "CODE=7", job.toString()).code())
        .isEqualTo(7);
  }

  @Test
  void theAgentMayFollowTheTwoDashes() {
    assertThat(Tool.on(directory).run("exec", "--", "builder", "sh", "-c", "exit 7").code())
        .isEqualTo(7);
  }

  @Test
  void theRoleIsShown() {
    Tool tool = Tool.on(directory);
    assertThat(tool.run("exec", "a", "--role", "tests things", "--", "false").code()).isEqualTo(1);

    assertThat(tool.run("registry").out())
        .containsPattern("DEAD +a +ERROR .* tests things .* exit code 1 +pid \\d+ on ");
    assertThat(tool.run("stats", "--check").out()).contains("status ERROR: exit code 1");
  }

  @Test
  void aReasonThatTheCommandHasGivenStays() throws Exception {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "\"$@\"; exit 5", "sh"));
    command.addAll(Tool.command(directory, "status", "a", "error", "--action", "no disk", "-q"));

    assertThat(codeOf(start(command.toArray(String[]::new)))).isEqualTo(5);
    assertFailed("no disk");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TERM", "INT", "HUP"})
  void signalsReachTheCommand(String signal) throws Exception {
    Process exec = start("sh", "-c", UNTIL_A_SIGNAL);
    command(exec);
    String pid = Long.toString(exec.pid());

    assertThat(new ProcessBuilder("kill", "-" + signal, pid).start().waitFor()).isZero();
    assertThat(codeOf(exec)).isEqualTo(7);
  }

  @Test
  void aKilledCommandExitsWith137() throws Exception {
    Process exec = start("sh", "-c", UNTIL_A_SIGNAL);
    command(exec).destroyForcibly();

    assertThat(codeOf(exec)).isEqualTo(137);
    assertFailed("exit code 137");
  }

  @Test
  void r02_theAgentLivesAsLongAsItsCommand_alsoWithoutExec() throws Exception {
    Process exec = start("sh", "-c", UNTIL_A_SIGNAL);
    ProcessHandle command = command(exec);
    exec.destroyForcibly().waitFor();

    assertThat(agent().orElseThrow().liveness()).isEqualTo(Liveness.ALIVE);
    Ran second = Tool.on(directory).run("exec", "a", "--", "true");
    assertThat(second.code()).isEqualTo(1);
    assertThat(second.err()).contains("pid " + command.pid());
    command.destroyForcibly();
    awaitThat(info -> info.liveness() == Liveness.DEAD);
  }
}
