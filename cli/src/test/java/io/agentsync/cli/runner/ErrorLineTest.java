package io.agentsync.cli.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorLineTest {

  private static String tail(String stderr) {
    StderrTail tail = new StderrTail();
    tail.append(stderr.getBytes(UTF_8));
    return tail.text();
  }

  /** Each example begins with "=== name | exit code | error line". */
  static Stream<Arguments> examples() throws IOException {
    String all = Files.readString(Path.of("src/test/resources/error-lines.txt"));
    return Stream.of(all.split("(?m)^=== ")).skip(1).map(ErrorLineTest::example);
  }

  private static Arguments example(String text) {
    String[] parts = text.replace("<CR>", "\r").replace("<ESC>", "\033").split("\n", 2);
    String[] head = parts[0].split(" \\| ?", 3);
    return Arguments.of(head[0], Integer.parseInt(head[1]), head[2], parts[1]);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("examples")
  void theErrorLineIsChosen(String name, int code, String expected, String stderr) {
    assertThat(ErrorLine.of(tail(stderr), code).orElse("")).as(name).isEqualTo(expected);
  }

  @Test
  @Tag("needs-time")
  void anErrorIsFoundFarAboveTheEnd() {
    String stderr =
        "noise\n".repeat(100_000)
            + "Error: 429\n    at f (w.js:1:1) {\n"
            + "  error: 'x',\n".repeat(5_000)
            + "}";
    assertThat(ErrorLine.of(tail(stderr), 1)).contains("Error: 429");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\r",
        "<G",
        "<0G",
        "<1G",
        "<2K",
        "<1000D",
        "<u",
        "\0338",
        "<2D",
        "\b\b",
        "\n<A",
        "\n<1F",
        "\nmore\n<2A"
      })
  void aSpinnerLeavesOnlyItsLastState(String back) {
    String frames = ("o " + back + "O " + back).repeat(150).replace("<", "\033[");

    assertThat(tail("loading\n" + frames + "Error: no memory\n"))
        .isEqualTo("loading\nError: no memory");
  }

  @Test
  void aSpinnerThatFillsTheBufferLeavesOnlyItsLastState() {
    assertThat(tail("\033[1Go".repeat(StderrTail.SIZE) + "\033[1GError: no memory\n"))
        .isEqualTo("Error: no memory");
  }

  @Test
  void aLineThatIsOnlyErasedIsKept() {
    assertThat(tail("Error: no memory\033[2K\n\033[1A")).isEqualTo("Error: no memory");
  }

  @Test
  void anErrorLongBeforeTheEndIsNotBlamed() {
    assertThat(ErrorLine.of("ERROR cold cache\n" + "INFO working\n".repeat(50), 1)).isEmpty();
  }

  @Test
  void aLineWhoseBeginningIsLostIsDropped() {
    assertThat(tail("x".repeat(StderrTail.SIZE) + "\nlast")).isEqualTo("last");
  }

  @Test
  @Tag("needs-time")
  void theEndOfAnEndlessLineIsKept() {
    assertThat(tail("x".repeat(3 * StderrTail.SIZE) + " gave up")).endsWith("x gave up");
  }

  @Test
  void aStackTraceOutlastsAnyNumberOfLines() {
    String stderr = "Error: no quota\n    at f (w.js:1:1)\n" + "INFO closing\n".repeat(50);
    assertThat(ErrorLine.of(stderr, 1)).contains("Error: no quota");
  }

  @Test
  void aRunningCommandIsNotBlamedForAnOldStackTrace() {
    String stderr = "Error: no quota\n    at f (w.js:1:1)\n" + "INFO working\n".repeat(50);
    assertThat(ErrorLine.ofRunning(stderr + "ERROR disk full")).contains("ERROR disk full");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "''; a/b//c/d; 1; b | c | d",
        "loading; no quota; 1; no quota (standard error: loading)",
        "''; Error: no quota/    at f (w.js:1:1)/    at g (w.js:2:1); 1; Error: no quota",
        "error: no key; half an answer; 1; error: no key",
        "''; half an answer; 143; ''",
        "''; half an answer; 124; ''",
        "''; half an answer; 0; ''"
      })
  void standardOutputIsUsedIfItMayHoldTheError(
      String stderr, String output, int code, String expected) {
    assertThat(ErrorLine.detail(stderr, output.replace('/', '\n'), code).errorLine().orElse(""))
        .isEqualTo(expected);
  }
}
