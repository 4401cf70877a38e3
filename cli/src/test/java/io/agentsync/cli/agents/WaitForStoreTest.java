package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.io.BufferedReader;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code wait} is started before the first agent has created the store. */
@Tag("needs-time")
@Timeout(120)
class WaitForStoreTest {

  private static final String WAITING = "waiting for an agent to create the store at ";

  @TempDir Path directory;

  @Test
  void withATimeoutItGetsTheOutcome() throws Exception {
    Process wait =
        new ProcessBuilder(Tool.command(store(), "wait", "p", "--timeout", "2m")).start();
    try (BufferedReader errors = wait.errorReader()) {
      assertThat(errors.readLine()).contains(WAITING);
      Tool.on(store()).run("sync", "p", "--agent", "a", "--with", "a");

      assertThat(wait.waitFor()).isZero();
    } finally {
      wait.destroyForcibly();
    }
  }

  @Test
  void ifNoStoreAppearsItFailsAsUsual_andCreatesNothing() {
    Tool.Ran ran = Tool.on(store()).run("wait", "p", "--timeout", "600ms");

    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.err()).containsOnlyOnce(WAITING).contains("no store at");
    assertThat(store()).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"wait p", "wait p --timeout 0s", "list", "monitor"})
  void anyOtherCallFailsImmediately(String command) {
    assertThat(Tool.on(store()).run(command.split(" ", -1)).err())
        .contains("no store at")
        .doesNotContain(WAITING);
  }

  private Path store() {
    return directory.resolve("store");
  }
}
