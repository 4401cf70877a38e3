package io.agentsync.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ErrorDetailsTextTest {
  private static List<String> lines(Map<String, ErrorDetail> details) {
    return ErrorDetails.lines(
        details, Scope.NONE, false, new TextStyle(false, true, OptionalInt.of(80)));
  }

  private static ErrorDetail tail(String text) {
    return ErrorDetail.ofStderr(text, Optional.empty());
  }

  @Test
  void aTailKeepsItsLinesAndTheirIndentation() {
    assertThat(lines(Map.of("w", tail("Traceback\n  File w.py"))))
        .endsWith("  | Traceback", "  |   File w.py");
  }

  @Test
  void aTailCannotControlTheTerminal() {
    assertThat(String.join("\n", lines(Map.of("w", tail("\033[2Jgone")))))
        .contains("gone")
        .doesNotContain("\033");
  }

  @Test
  void twoHundredDifferentErrorsFitOnAScreen() {
    Map<String, ErrorDetail> details = new TreeMap<>();
    for (int i = 0; i < 200; i++) {
      details.put("w" + i, tail("no file ".repeat(20) + i));
    }

    assertThat(lines(details))
        .hasSizeLessThan(24)
        .allMatch(it -> it.length() <= 80)
        .endsWith("To see 197 more errors, use diagnose with -v.");
  }
}
