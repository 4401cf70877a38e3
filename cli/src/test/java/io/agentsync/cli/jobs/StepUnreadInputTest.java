package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.text.ShellWord;
import io.agentsync.testing.NeedsProc;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a step without --stdin does about its standard input, in real shells. */
@Tag("needs-time")
@NeedsProc
@Timeout(120)
class StepUnreadInputTest {

  private static final String PORTABLE = "export AGENT_SYNC_TEST_PLATFORM=portable; ";

  @TempDir Path directory;

  @BeforeEach
  void installTheTool() throws IOException {
    String java =
        Tool.command(directory.resolve("store")).stream()
            .map(ShellWord::of)
            .collect(Collectors.joining(" "));
    Checkout.makeExecutable(
        Files.writeString(directory.resolve("sync-diag"), "#!/bin/sh\nexec " + java + " \"$@\"\n"));
    Files.writeString(directory.resolve("list"), "a\nb\n");
  }

  private ProcessBuilder builder(String... command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().put("AGENT_SYNC_JOB", "j");
    builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
    return builder.redirectError(directory.resolve("log").toFile());
  }

  /** Runs a script, in which STEP is a step, and returns the script's exit code. */
  private int run(String shell, String script) throws Exception {
    assumeTrue(new File("/bin", shell).canExecute());
    Files.writeString(
        directory.resolve("script"),
        "set -e\n" + script.replace("STEP", "sync-diag step s -q -- echo ok") + "\n:\n");
    return builder(shell, "script").redirectInput(new File("/dev/null")).start().waitFor();
  }

  private static Stream<Arguments> inBothShells(String... scripts) {
    return Stream.of("dash", "bash")
        .flatMap(shell -> Stream.of(scripts).map(script -> Arguments.of(shell, script)));
  }

  static Stream<Arguments> inputsForTheStep() {
    return inBothShells(
        "until [ -s log ] || [ -e store ]; do sleep 0.1; done | STEP",
        "echo a | timeout 100 STEP",
        "STEP <list",
        "<list STEP",
        "STEP \"a \\\"b\" <list",
        "STEP $(echo $(echo more)) `echo more` <list",
        "exec <list; STEP <list",
        "tool=sync-diag; verb=st; $tool ${verb}ep s -- cat <list",
        "STEP <<END\na\nEND",
        "STEP $(echo more) <<END\na\nEND",
        "echo x | while read x; do STEP 'a;' >out 2>&1 <<END\na\nEND\ndone",
        "sync-diag resume -- sh -c 'STEP <script' <list");
  }

  @ParameterizedTest
  @MethodSource("inputsForTheStep")
  void inputThatWasMeantForTheStepIsRefused(String shell, String script) throws Exception {
    assertThat(run(shell, script)).isEqualTo(2);
  }

  static Stream<Arguments> inputsOfOthers() {
    return inBothShells(
        "cat list | while read x; do y=$(timeout 100 STEP $x); done",
        "while read x; do STEP $x; done <list",
        "while read x; do STEP $x\ndone <<END\na\nb\nEND",
        "echo a | { read x; exec STEP; }",
        "cat list | while read x; do STEP $x; done\n$(echo true) --step 2 <<END\na\nEND",
        "cat list | { exec 3<&0; while read x; do STEP <&3; break; done <list; }",
        "sync-diag resume -q -- sh -ec 'STEP; :' <list",
        "printf 'STEP\\nwhile read x; do :; done\\n' >script2; sh -e script2 <list",
        "STEP list <list");
  }

  @ParameterizedTest
  @MethodSource("inputsOfOthers")
  void inputThatBelongsToOthersIsAcceptedInSilence(String shell, String script) throws Exception {
    assertThat(run(shell, script)).isZero();
    assertThat(directory.resolve("log")).isEmptyFile();
  }

  static Stream<Arguments> inputsOfUnknownReaders() {
    return inBothShells(
        "printf 'STEP\\ntrue\\n' >script2; cat script2 | bash -e",
        "# read the list\nask() { STEP; :; }; cat list | ask",
        "ask() { STEP; sync-diag step t -- echo list list <list; }; ask <list",
        "{ STEP; cat >copy; } <list; cmp list copy",
        "printf '%s\\n' 'sync-diag step s --stdin -- cat <list' 'STEP </dev/null' 'STEP' : >script2\n"
            + "$(readlink /proc/$$/exe) -e script2 <list");
  }

  @ParameterizedTest
  @MethodSource("inputsOfUnknownReaders")
  void inputThatMayBelongToOthersIsAcceptedWithAWarning(String shell, String script)
      throws Exception {
    assertThat(run(shell, script)).isZero();
    assertThat(directory.resolve("log")).content().contains("warning", "--stdin");
  }

  @Test
  void aRefusedStepStoresNothing() throws Exception {
    run("bash", "STEP <list");
    assertThat(directory.resolve("store")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash"})
  void aProgramsPipeThatHoldsDataIsRefused(String shell) throws Exception {
    assumeTrue(new File("/bin", shell).canExecute());
    Process process = builder(shell, "-c", "sync-diag step s -- cat").start();
    process.getOutputStream().write('a');
    process.getOutputStream().flush();
    assertThat(process.waitFor()).isEqualTo(2);
  }

  @Test
  void aProgramsIdlePipeIsAccepted() throws Exception {
    assertThat(builder("./sync-diag", "step", "s", "echo").start().waitFor()).isZero();
  }

  @Test
  void thePortableCodeRefusesAnUnreadFile() throws Exception {
    assertThat(run("bash", PORTABLE + "STEP <list")).isEqualTo(2);
  }

  @Test
  void thePortableCodeAcceptsALoop() throws Exception {
    assertThat(run("bash", PORTABLE + "cat list | while read x; do STEP; done")).isZero();
  }
}
