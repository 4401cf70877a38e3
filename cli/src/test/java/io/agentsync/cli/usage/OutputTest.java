package io.agentsync.cli.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutputTest {

  @TempDir Path directory;

  /** A stream with a closed or full end. */
  private static final class Refusing extends OutputStream {
    private final String reason;

    Refusing(String reason) {
      this.reason = reason;
    }

    @Override
    public void write(int b) throws IOException {
      throw new IOException(reason);
    }
  }

  @ParameterizedTest
  @CsvSource({"list, 0", "list --json, 0", "--help, 0", "diagnose p, 1"})
  void aClosedPipeEndsTheToolQuietly(String call, int code) {
    try (TestStore points = new TestStore(directory)) {
      points.timedOut("p");
      Ran ran = Tool.on(directory).runInto(new Refusing("Broken pipe"), call.split(" "));
      assertThat(ran).isEqualTo(new Ran(code, "", ""));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "list --json", "--help", "diagnose p"})
  void anUnwritableOutputExitsWith4(String call) {
    try (TestStore points = new TestStore(directory)) {
      points.timedOut("p");
      Ran ran = Tool.on(directory).runInto(new Refusing("No space left"), call.split(" "));
      assertThat(ran)
          .isEqualTo(new Ran(4, "", "sync-diag: cannot write the output: No space left\n"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "list",
        "list --agent nobody",
        "stats",
        "monitor --count 1",
        "diagnose p",
        "diagnose --all",
        "registry",
        "cleanup --state error",
        "sync mine --agent a --with a",
        "force open",
        "abort open --dry-run",
        "register a",
        "heartbeat b",
        "status b active",
        "deregister b",
        "wait p",
        "explain p",
        "doctor"
      })
  void everyReportForPeopleNamesTheStore(String call) {
    try (TestStore points = new TestStore(directory)) {
      points.timedOut("p").ready("open");
      points.synchronizer().registry().registerUnattended("b", "", List.of());
      Ran ran = Tool.on(directory).run(call.isEmpty() ? new String[0] : call.split(" ", -1));
      assertThat(ran.out() + ran.err()).contains(directory.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "list", "stats", "diagnose p", "registry", "explain p", "doctor"})
  void aTerminalMayBeOneColumnWide(String call) {
    try (TestStore points = new TestStore(directory)) {
      points.timedOut("p").waiting("q");
      points.synchronizer().registry().registerUnattended("b", "東京", List.of());
      Tool narrow =
          Tool.in(Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "1")).onTerminal();
      Ran ran = narrow.run(call.isEmpty() ? new String[0] : call.split(" ", -1));
      assertThat(ran.code()).as(ran.err()).isBetween(0, 1);
      assertThat(ran.out()).isNotEmpty();
    }
  }

  @Test
  void colorsAreForTerminals() {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p");
      Map<String, String> plain = Map.of("AGENT_SYNC_STORE", directory.toString());
      Map<String, String> noColor =
          Map.of("AGENT_SYNC_STORE", directory.toString(), "NO_COLOR", "1");
      assertThat(Tool.in(plain).onTerminal().run("list").out()).contains("\u001b[32m✓ COMPLETED");
      assertThat(Tool.in(plain).run("list").out()).doesNotContain("\u001b");
      assertThat(Tool.in(noColor).onTerminal().run("list").out()).doesNotContain("\u001b");
      assertThat(Tool.in(noColor).run("list", "--color=always").out()).contains("\u001b[32m");
      assertThat(Tool.in(plain).onTerminal().run("--color", "never").out())
          .doesNotContain("\u001b");
      assertThat(Tool.in(plain).onTerminal().run("list", "-o", "plain").out())
          .doesNotContain("\u001b");
    }
  }

  @Test
  void anAsciiTerminalGetsOnlyAscii() {
    try (TestStore points = new TestStore(directory)) {
      points.aborted("p", "größer\u00a0 als \ud83d\ude00");
      Tool ascii = Tool.on(directory).writing(StandardCharsets.US_ASCII);
      Ran ran = ascii.run("diagnose", "p");
      assertThat(ran.out())
          .contains(". ABORTED", "gr\\u00f6\\u00dfer\\u00a0 als \\ud83d\\ude00")
          .matches("\\p{ASCII}*");
      assertThat(ascii.run("list", "--json").out()).contains("größer");
    }
  }
}
