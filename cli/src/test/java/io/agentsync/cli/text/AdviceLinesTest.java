package io.agentsync.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceLinesTest {
  private static final TextStyle PIPE = new TextStyle(false, true, OptionalInt.empty());
  private static final Text TWO_WAYS =
      Text.format(
          "Let a continue without b: %s; or let b continue: %s",
          Text.syncDiag(Scope.NONE, "excuse", "p#1", "b"), Text.syncDiag(Scope.NONE, "force", "q"));

  @ParameterizedTest
  @CsvSource({"1, true", "30, true", "60, true", "30, false"})
  void aWrappedCommandCanBePastedIntoAShell(int columns, boolean unicode) throws Exception {
    String store = "/srv/J\u00fcrgen's  agents; \"old\", too";
    List<String> command =
        List.of("printf", "%s:", "--store", store, "excuse", "review#1", "reviewer");
    List<String> lines =
        AdviceLines.command("  ", command, new TextStyle(false, unicode, OptionalInt.of(columns)));
    Process shell = new ProcessBuilder("sh").start();
    try (var input = shell.getOutputStream()) {
      input.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    assertThat(lines).hasSizeGreaterThan(1);
    assertThat(shell.getInputStream().readAllBytes())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("--store:" + store + ":excuse:review#1:reviewer:");
  }

  @Test
  void commandsInLongAdviceGetLinesOfTheirOwn() {
    assertThat(AdviceLines.of("  ", TWO_WAYS, PIPE.within(40)))
        .containsExactly(
            "  Let a continue without b:",
            "    sync-diag excuse 'p#1' b",
            "  or let b continue:",
            "    sync-diag force q");
  }

  @Test
  void aCommandInAnErrorIsWrappedLikeAnyOtherWords() {
    Text error = Text.of("failed: ", Text.quote("usage: sync-diag force ID --job JOB"));

    assertThat(String.join(" ", AdviceLines.of("", error, PIPE.within(20))).replaceAll(" +", " "))
        .isEqualTo(error.toString());
  }

  @Test
  void aPipeGetsOneLine() {
    assertThat(AdviceLines.of("", TWO_WAYS, PIPE)).containsExactly(TWO_WAYS.toString());
  }
}
