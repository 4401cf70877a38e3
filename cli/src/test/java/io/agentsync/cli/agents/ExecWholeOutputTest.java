package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** A part of a command's output is never delivered as a success. */
@Tag("needs-time")
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class ExecWholeOutputTest {
  @TempDir Path directory;
  @TempDir Path temporary;

  /** Runs a script as the worker w, with exec as the leader of a new process group. */
  private int exec(String script, Map<String, String> variables) throws Exception {
    List<String> words =
        new ArrayList<>(List.of("setsid", "-w", "env", "--default-signal=INT,HUP"));
    words.addAll(
        Tool.command(
            directory.resolve("store"),
            "exec",
            "w",
            "--job=j",
            "--deliver-to=f",
            "--stdout",
            "sh",
            "-c",
            script));
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile());
    builder.environment().put("TMPDIR", temporary.toString());
    builder.environment().putAll(variables);
    Process exec = builder.start();
    try {
      return exec.waitFor();
    } finally {
      exec.descendants().forEach(ProcessHandle::destroyForcibly);
      exec.destroyForcibly();
    }
  }

  private JsonNode gathered() {
    return Tool.on(directory.resolve("store"))
        .run("gather f --job j --agent lead --from w --timeout 1ms --json".split(" ", -1))
        .json();
  }

  /** Like Node before {@code process.exit}, writes what fits without waiting for the reader. */
  private static String writeOnce(int bytes, String text) {
    return "printf %%0%dd%s 0 | dd bs=1M iflag=fullblock oflag=nonblock status=none 2>/dev/null"
        .formatted(bytes, text);
  }

  @ParameterizedTest
  @CsvSource({"INT, 0", "TERM, 0", "HUP, 0", "INT, $PPID", "TERM, $PPID", "HUP, $PPID"})
  void outputIsNotAResultAfterASignal(String signal, String target) throws Exception {
    String script =
        "trap 'trap \"\" INT TERM HUP; echo error; exit 0' %s; echo half; kill -s %s %s; while :; do sleep 0.1; done";

    assertThat(exec(script.formatted(signal, signal, target), Map.of())).isEqualTo(1);

    String failure = gathered().at("/failures/w/message").asString();
    assertThat(failure).contains("received SIG" + signal);
    assertThat(Path.of(failure.replaceFirst(".* kept in ", ""))).hasContent("half\nerror");
  }

  @Test
  void outputIsNotAResultAfterSigquit() throws Exception {
    assertThat(exec("trap '' QUIT; echo half; kill -s QUIT 0", Map.of())).isEqualTo(1);
    assertThat(gathered().at("/failures/w/message").asString()).contains("received SIGQUIT");
  }

  @Test
  void aSignalToTheGroupCountsEvenIfExecHasNotHandledIt() throws Exception {
    // Only the idle process gets the signal, so the handler of exec never runs.
    String script =
        "echo half; until idle=$(pgrep -P $PPID -x cat); do sleep 0.1; done; kill $idle";

    assertThat(exec(script, Map.of())).isEqualTo(1);
    assertThat(gathered().at("/failures/w/message").asString()).contains("received SIGTERM");
  }

  @Test
  void aCommandThatDoesNotWaitForThePipeLosesNoOutput() throws Exception {
    exec("kill -STOP $PPID; %s; kill -CONT $PPID".formatted(writeOnce(250_000, "")), Map.of());

    assertThat(gathered().at("/results/w").asString()).hasSize(250_000);
  }

  @Test
  void aCommandThatDoesNotWaitForThePipeLosesNoStandardError() throws Exception {
    exec(
        "kill -STOP $PPID; { %s; } >&2; kill -CONT $PPID; exit 1"
            .formatted(writeOnce(250_000, "end")),
        Map.of());

    assertThat(Files.readString(directory.resolve("log"))).contains("0end");
  }

  @Test
  void aLargeOutputThatStopsAtAFullPipeIsAFailure() throws Exception {
    // Like Node, the writer takes a moment to exit. 0x541B is FIONREAD.
    String untilRead =
        "perl -e '1 while ioctl(STDOUT, 0x541B, $n = pack(q(i), 0)) && unpack(q(i), $n)'";
    exec(
        "kill -STOP $PPID; %s; kill -CONT $PPID; %s".formatted(writeOnce(2_000_000, ""), untilRead),
        Map.of());

    assertThat(gathered().at("/failures/w/message").asString()).contains("pipe was full");
  }

  @Test
  void aCompleteOutputThatJustFillsThePipeIsAResult() throws Exception {
    exec("kill -STOP $PPID; printf %0524288d 0; kill -CONT $PPID", Map.of());

    assertThat(gathered().at("/results/w").asString()).hasSize(524_288);
  }

  @Test
  void theKeptOutputIsBoundedAfterExecWasKilled() throws Exception {
    Path done = directory.resolve("done");
    exec(
        "mkfifo '%s'; kill -9 $PPID; yes | head -c 40000000; echo >'%s'".formatted(done, done),
        Map.of());
    Files.readString(done);

    assertThat(temporary.toFile().listFiles(it -> it.getName().contains("-result-")))
        .singleElement()
        .satisfies(kept -> assertThat(kept.length()).isBetween(1L, 32L << 20));
  }
}
