package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.ErrorDetail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of the standard error of a real command. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("needs-time")
class ExecStderrTest {
  @TempDir Path directory;
  @TempDir Path temporary;

  private Tool tool() {
    return Tool.in(
            Map.of(
                "AGENT_SYNC_STORE",
                directory.resolve("store").toString(),
                "TMPDIR",
                temporary.toString()))
        .inDirectory(directory);
  }

  private Ran run(String call, String... more) {
    return tool().run(Tool.plus(call.split(" ", -1), more));
  }

  /**
   * Runs a bash script, in which "$@" runs the worker's script under exec, and returns its output.
   */
  private String shell(String outer, String worker) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("bash", "-c", "mkfifo go; " + outer, "bash"));
    words.addAll(
        Tool.command(
            directory.resolve("store"),
            "exec",
            "w",
            "--job=j",
            "--deliver-to=f",
            "sh",
            "-c",
            worker));
    Path out = directory.resolve("out");
    Process shell =
        new ProcessBuilder(words)
            .directory(directory.toFile())
            .redirectOutput(out.toFile())
            .start();
    try {
      shell.waitFor();
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
    return Files.readString(out);
  }

  private String failure() {
    return run("gather f --job j --agent lead --from w --timeout 1m --json")
        .json()
        .at("/failures/w/message")
        .asString();
  }

  @ParameterizedTest
  @CsvSource({
    "--job=j, false, true",
    "--job=j, true, false",
    "--job=j --deliver-to=f, true, true",
    "--job=j --keep-stderr, true, true",
    "--job=j --deliver-to=f --no-keep-stderr, false, false",
    "--run=r, false, false",
    "--run=r --deliver-to=f, false, false",
    "--run=r --keep-stderr, false, true"
  })
  void theDefaultDependsOnTheJobAndTheTerminal(String options, boolean terminal, boolean kept) {
    String[] words = ("exec w " + options + " sh -c").split(" ", -1);
    (terminal ? tool().onTerminal() : tool()).run(Tool.plus(words, "echo no quota >&2; exit 1"));
    assertThat(
            run("sync p --agent lead --with w --timeout 1ms --json", words[2])
                .out()
                .contains("no quota"))
        .isEqualTo(kept);
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void theLeadLearnsWhichProgramIsMissing() {
    run("exec w --job j --deliver-to f no-such-program");
    assertThat(failure()).contains("no-such-program");
  }

  @Test
  void theListOfJobsGivesTheErrorOfACommandThatNoAgentWaitedFor() {
    run("exec w --job j sh -c", "echo Error: no quota >&2; exit 1");

    assertThat(run("jobs").out()).contains("Error: no quota");
  }

  @Test
  void aTimeoutGivesTheErrorOfACommandThatIsStillRunning() throws Exception {
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder().store(directory.resolve("store")).job("j").build()) {
      Process command = sync.registry().startAgent("w", "", new ProcessBuilder("sleep", "120"));
      try {
        InternalAccess.admin(sync)
            .commands()
            .recordStderr(command, ErrorDetail.ofStderr("429", Optional.of("HTTP 429")));

        assertThat(run("sync p --job j --agent lead --with w --timeout 1s --json").out())
            .contains("last error on standard error: HTTP 429");
      } finally {
        command.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  void aCommandWithoutAResultGivesItsError() {
    run("exec w --job j --deliver-to f --stdout sh -c", "echo Error: no quota >&2");
    assertThat(failure()).contains("is empty", "Error: no quota");
  }

  @Test
  void outsideAJobTheLeadLearnsOfTheOption() {
    run("exec w --deliver-to f false");
    Ran ran = run("gather f --agent lead --from w");
    assertThat(ran.out() + ran.err()).contains("--keep-stderr");
  }

  @Test
  void theCommandRunsEvenWithoutATemporaryDirectory() throws IOException {
    Files.delete(temporary);
    assertThat(run("exec w --job j sh -c", "exit 7").code()).isEqualTo(7);
  }

  @Test
  void binaryDataIsPassedOnUnchanged() throws Exception {
    assertThat(
            shell(
                "head -c 5000000 /dev/urandom >data; \"$@\" 2>copy; cmp data copy && echo same",
                "cat data >&2; exit 1"))
        .isEqualTo("same\n");
  }

  @Test
  void aClosedPipeDoesNotBreakTheCommand() throws Exception {
    shell("\"$@\" 2>&1 | true", "seq 100000 >&2 && echo the end >&2; exit 3");
    assertThat(failure()).contains("code 3", "the end");
  }

  @Test
  void anUnfinishedLineIsPassedOnWhileTheCommandRuns() throws Exception {
    assertThat(shell("\"$@\" 2>&1 | { head -c 4; echo >go; }", "printf key: >&2; read x <go"))
        .isEqualTo("key:");
  }

  @Test
  void aBackgroundProcessCanWriteAfterExecHasEnded() throws Exception {
    assertThat(shell("{ \"$@\"; echo >go; } 2>&1 | tail -n 1", "(read x <go; seq 100000 >&2) &"))
        .isEqualTo("100000\n");
  }

  @Test
  void noOutputIsLostWhileExecEnds() throws Exception {
    assertThat(
            shell(
                "seq 500000 >data; \"$@\" 2>&1 | { read x <go; while read -r n; do echo $n; [ $n != 100000 ] || exec cat; done; } | cmp - data && echo same",
                "cat data >&2 & echo >go"))
        .isEqualTo("same\n");
  }

  @Test
  void theCommandCanWriteAfterExecWasKilled() throws Exception {
    assertThat(
            shell(
                "{ \"$@\"; echo >go; } 2>&1 | tail -n 1",
                "kill -9 $PPID; read x <go; seq 100000 >&2"))
        .isEqualTo("100000\n");
  }
}
