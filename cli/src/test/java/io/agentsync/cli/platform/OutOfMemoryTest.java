package io.agentsync.cli.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.SyncOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real processes whose heap is smaller than the failure reports that they have to read. */
@Tag("needs-time")
class OutOfMemoryTest {

  @TempDir static Path store;
  @TempDir Path directory;

  @BeforeAll
  static void fillASyncPoint() {
    Set<String> team = IntStream.range(0, 80).mapToObj(i -> "w" + i).collect(Collectors.toSet());
    SyncOptions options =
        SyncOptions.builder()
            .timeout(Duration.ofHours(1))
            .quorum(1)
            .status(ArrivalStatus.FAILED)
            .payload(List.of("x".repeat(200_000)))
            .build();
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(store)) {
      // Readers keep the payloads of failed arrivals, and the quorum keeps the generation open.
      IntStream.range(1, 80).forEach(i -> synchronizer.arrive("p", "w" + i, team, options));
    }
  }

  private Tool.Ran run(String call, String input) throws Exception {
    List<String> command = Tool.command(store, call.split(" "));
    command.add(1, "-Xmx12m");
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    Process tool =
        new ProcessBuilder(command)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      tool.outputWriter().append(input).flush();
      assertThat(tool.waitFor(60, TimeUnit.SECONDS)).isTrue();
      return new Tool.Ran(tool.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      tool.destroyForcibly();
    }
  }

  private static void assertReported(Tool.Ran ran) {
    assertThat(ran.err().lines())
        .singleElement()
        .asString()
        .startsWith("sync-diag: out of memory")
        .contains("SYNC_DIAG_JAVA_OPTS=-Xmx");
    assertThat(ran.code()).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sync p --agent w0 --json", "explain p", "monitor"})
  void runningOutOfMemoryIsOneLine_andExitCode4(String call) throws Exception {
    assertReported(run(call, ""));
  }

  @Test
  void theMcpServerExitsInsteadOfNeverAnswering() throws Exception {
    String call =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tools/call\","
            + "\"params\":{\"name\":\"diagnose\",\"arguments\":{\"sync_point\":\"p\"}}}\n";
    assertReported(run("mcp", call));
  }

  @Test
  void nagiosGetsUnknown() throws Exception {
    Tool.Ran ran = run("stats --check -o nagios", "");
    assertThat(ran.lines()).singleElement().asString().contains("UNKNOWN: out of memory");
    assertThat(ran.code()).isEqualTo(3);
  }
}
