package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent's stored error has several lines, as the message of a failed wait does. */
class LineBreaksTest {

  @TempDir Path store;

  @BeforeEach
  void storeTheError() {
    Tool.on(store).run("register", "a");
    Tool.on(store)
        .run(
            "status", "a", "ERROR", "--action", "Ended.\nCause:\r\n  \u001b[2J" + "\nx".repeat(40));
  }

  @ParameterizedTest
  @ValueSource(strings = {"registry", "explain -o html"})
  void theLinesAreJoined_andOtherControlsAreEscaped(String command) {
    assertThat(Tool.on(store).run(command.split(" ", -1)).out())
        .contains("Ended. Cause: \\u001b[2J x x")
        .doesNotContain("u000a");
  }

  @Test
  void theRegistryFitsTheTerminal() {
    Tool tool = Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), "COLUMNS", "80"));

    assertThat(tool.onTerminal().run("registry", "--color=never", "--no-input").lines())
        .filteredOn(line -> line.contains("Ended."))
        .isNotEmpty()
        .allMatch(line -> line.length() <= 80);
  }

  @Test
  void aUsageErrorShowsTheLineBreakInAnArgument() {
    assertThat(Tool.on(store).run("list", "-o", "json\n").err()).contains("json\\u000a");
  }
}
