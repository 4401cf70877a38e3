package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Launcher;
import io.agentsync.cli.testing.McpProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results of 16 MiB pass through the heaps that the launcher sets (G-17). */
@Tag("needs-time")
@Timeout(600)
class LargeResultsIT {

  /** Exactly 16 MiB, which as a Java string would fill the heap of a step. */
  private static final String BOOK = "a \"b\" \u20ac\uD83D\uDE00\t\\\n".repeat(1024 * 1024);

  @TempDir Path directory;

  private Launcher tool;

  @BeforeEach
  void writeBook() throws Exception {
    tool = new Launcher(directory, directory.resolve("store").toString());
    assertThat(Files.writeString(directory.resolve("book"), BOOK)).hasSize(16 << 20);
  }

  @Test
  void aStepPrintsItsResult_andReplaysTheSameBytes() throws Exception {
    String step = "step s --job j --timeout 5m -- cat book";
    assertThat(tool.succeed(step).equals(BOOK)).isTrue();

    Files.delete(directory.resolve("book"));

    assertThat(tool.succeed(step).equals(BOOK)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"table", "plain", "json", "jsonl"})
  void aLeadPrintsTheResultWithoutHoldingIt(String format) throws Exception {
    tool.succeed("exec w --job j --deliver-to g --text-file out -- cp book out");

    String out =
        tool.withHeap("32m").succeed("gather g --job j --agent lead --from w -o " + format);

    assertThat(out.contains("\"" + "a \\\"b\\\" ")).isTrue();
    assertThat(out.length()).isGreaterThan(BOOK.length());
  }

  @Test
  void execDeliversAnObjectWithAMillionKeys() throws Exception {
    String json =
        IntStream.range(0, 1_000_000)
            .mapToObj(i -> "\"key" + i + "\":1.0")
            .collect(Collectors.joining(",", "{", "}\n"));
    Files.writeString(directory.resolve("in"), json);

    tool.succeed("exec w --job j --deliver-to g --payload @out -- cp in out");

    tool.withHeap("32m").succeed("gather g --job j --agent lead --from w --results-dir results");
    assertThat(Files.readString(directory.resolve("results/w.json")).equals(json)).isTrue();
  }

  @Test
  void aBatchHoldsNoneOfItsOutputs() throws Exception {
    String out =
        tool.withHeap("48m")
            .succeed("fanout f --job j -P 3 --files book ./book ././book -- cat {}");

    assertThat(out.equals(BOOK.repeat(3))).isTrue();
  }

  @Test
  void theMcpServerSaysHowToGetTheRest() throws Exception {
    tool.succeed("deliver g --job j --agent w --text-file book");

    try (McpProcess server = tool.mcp()) {
      assertThat(
              server.ask(
                  "gather", Map.of("sync_point", "g", "job", "j", "agent", "lead", "expect", 1)))
          .contains("only the beginning of 16.0 MiB", "wait g --job j --results-dir", "Go on");
    }
  }
}
