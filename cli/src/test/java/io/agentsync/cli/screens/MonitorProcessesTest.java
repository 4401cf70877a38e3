package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The monitor as a process in a pipe. */
@Tag("needs-time")
class MonitorProcessesTest {

  private static final long MAX_WAIT_SECONDS = 60;

  @TempDir Path directory;

  @BeforeEach
  void someoneHasMet() {
    try (TestStore points = new TestStore(store())) {
      points.completed("done").timedOut("late");
    }
  }

  private Path store() {
    return directory.resolve("store");
  }

  /** Runs a line of shell in which SYNC_DIAG is the tool. */
  private Ran shell(String line) throws IOException, InterruptedException {
    String tool =
        Tool.command(store()).stream()
            .map(word -> "'" + word + "'")
            .collect(Collectors.joining(" "));
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", line.replace("SYNC_DIAG", tool))
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    Process process = builder.start();
    try {
      assertThat(process.waitFor(MAX_WAIT_SECONDS, TimeUnit.SECONDS)).as(line).isTrue();
      return new Ran(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void aClosedPipeEndsTheMonitor() throws Exception {
    Ran ran = shell("SYNC_DIAG --monitor --interval 200ms | head -2; echo code=${PIPESTATUS[0]}");
    assertThat(ran.lines()).hasSize(3);
    assertThat(ran.lines().get(1)).endsWith("done #1  COMPLETED (2/2)");
    assertThat(ran.lines().get(2)).isEqualTo("code=0");
    assertThat(ran.err()).isEmpty();
  }

  @Test
  void itsCountEndsIt() throws Exception {
    Ran ran = shell("SYNC_DIAG monitor --count 2 --interval 100ms -o jsonl");
    assertThat(ran.code()).isZero();
    assertThat(ran.err()).isEmpty();
    assertThat(ran.lines()).hasSize(5);
  }

  @Test
  void aSignalEndsIt() throws Exception {
    Ran ran =
        shell(
            "exec 3< <(SYNC_DIAG monitor --interval 100ms & echo $!; wait $!; echo code=$?);"
                + " read -r pid <&3; read -r line <&3; kill -TERM $pid; cat <&3 | tail -1");
    assertThat(ran.lines()).containsExactly("code=143");
  }

  @Test
  void otherModesDoNotLoadTheTerminalLibrary() throws Exception {
    for (String mode :
        TestSize.sample(
            1, List.of("list", "diagnose done", "monitor --count 1", "cleanup", "--help"))) {
      Ran ran = shell("JAVA_TOOL_OPTIONS=-Xlog:class+load SYNC_DIAG " + mode);
      assertThat(ran.out()).contains("io.agentsync.cli.Main").doesNotContain("org.jline");
    }
  }

  @Test
  void aPlainAnswerDoesNotStartTheMapperOfTheJsonLibrary() throws Exception {
    Ran ran = shell("JAVA_TOOL_OPTIONS=-Xlog:class+load SYNC_DIAG list --json");
    assertThat(ran.out()).contains("schemaVersion").doesNotContain("JsonMapper$Builder ");
  }
}
