package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AsciiTerminalTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "diagnose p",
        "diagnose unknown",
        "stats -q --warn-after 0s",
        "lsit",
        "step empty --job j -- true"
      })
  void aSuggestedCommandNamesTheStoreWithEscapesThatTheShellUnderstands(
      String call, @TempDir Path directory) {
    assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "needs Unicode file names");
    String[] store = {"--store", directory + "/./\u00fcber/"};
    Tool tool = Tool.in(Map.of("HOME", directory.toString())).writing(StandardCharsets.US_ASCII);
    tool.run(Tool.plus(store, "arrive", "p", "--agent", "a", "--with", "b"));

    Ran ran = tool.run(Tool.plus(store, call.split(" ", -1)));

    assertThat(ran.out() + ran.err()).contains("--store \"$(printf ").doesNotContain("--store '");
  }
}
