package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.invocation.Console;
import io.agentsync.cli.invocation.ProgressLine;
import io.agentsync.cli.testing.Tool;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the tool shows progress. In these tests, a second passes as soon as any work begins. */
class LongWorkTest {

  private static final String ERASED = "\r {10,}\r";

  @TempDir Path store;
  private final ByteArrayOutputStream both = new ByteArrayOutputStream();

  @BeforeEach
  void createStore() {
    assertThat(Tool.on(store).run("register", "a").code()).isZero();
  }

  @Test
  void aCleanupShowsItsProgressBeforeItsResult() {
    Main.run(console(true, true), "cleanup");

    assertThat(written())
        .matches("(?s)\rListing the store \\(1s\\)\r" + ERASED + "[^\r]*Nothing to clean up.*");
  }

  @ParameterizedTest
  @CsvSource({"true, true, -q", "false, true, -v", "true, false, -v"})
  void quietAndRedirectedCommandsShowNone(boolean out, boolean err, String option) {
    Main.run(console(out, err), "cleanup", option);

    assertThat(written()).doesNotContain("Listing the store");
  }

  @Test
  void theMcpServerShowsNone() {
    Console console = console(true, true);
    Main.run(console, "mcp");
    console.progress().update("Reading jobs", 1, 9);

    assertThat(written()).doesNotContain("Reading jobs");
  }

  @Test
  void anAnswerErasesTheLine() {
    Console console = console(true, true);
    console.progress().update("Reading jobs", 1, 9);
    console.write("answer", StandardCharsets.UTF_8);

    assertThat(written()).containsPattern(ERASED + "answer");
  }

  @Test
  void aMessageErasesTheLine() {
    Console console = console(true, true);
    console.progress().update("Reading jobs", 1, 9);
    console.printToStderr("message");

    assertThat(written()).containsPattern(ERASED + "message");
  }

  private Console console(boolean outIsTerminal, boolean errIsTerminal) {
    return new Console(
        InputStream.nullInputStream(),
        both,
        both,
        outIsTerminal,
        errIsTerminal,
        StandardCharsets.UTF_8,
        Map.of("AGENT_SYNC_STORE", store.toString()),
        store,
        Optional.empty(),
        new ProgressLine(
            both,
            line -> {
              line.tick(Duration.ZERO, () -> true);
              line.tick(Duration.ofSeconds(1), () -> true);
            }));
  }

  private String written() {
    return both.toString(StandardCharsets.UTF_8);
  }
}
