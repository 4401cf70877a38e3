package io.agentsync.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.Tool;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The warning for a command that succeeds without an answer. */
@DisabledOnOs(OS.WINDOWS)
class EmptyResultsTest {

  @TempDir Path store;

  @BeforeEach
  void createStore() throws IOException {
    QuickStore.create(store);
  }

  private String warning(String subcommand, String input, String script) {
    String[] call = (subcommand + " s -q --job j -- sh -c").split(" ", -1);
    return Tool.on(store)
        .reading(new ByteArrayInputStream(input.getBytes(UTF_8)), Tool.plus(call, script, "sh"))
        .err();
  }

  @ParameterizedTest
  @ValueSource(strings = {"step --stdin", "fanout"})
  void theRunThatProducesItWarns_andAReplayIsSilent(String subcommand) {
    assertThat(warning(subcommand, "a", "echo")).contains("printed nothing", " redo s ");
    assertThat(warning(subcommand, "a", "echo")).isEmpty();
  }

  @Test
  @Tag("needs-time")
  void aLaterRunDoesNotWarnOfAnOldResult() {
    String script = "[ $1 = b ] || echo x";
    warning("fanout", "a\nb\n", script);
    assertThat(warning("fanout", "a\nb\nc\n", script)).isEmpty();
  }

  @Test
  @Tag("needs-time")
  void aNewResultIsComparedWithTheStoredOnes() {
    String script = "[ $1 = b ] || echo x";
    warning("fanout", "a\n", script);
    assertThat(warning("fanout", "a\nb\n", script)).contains("nothing for 1 input: b");
  }

  @Test
  void aStepThatNeverPrintsWarnsOnlyOnce() {
    assertThat(warning("step --stdin", "a", "true")).contains("printed nothing");
    assertThat(warning("step --stdin", "b", "true")).isEmpty();
  }

  @Test
  void thePrintedCommandRepeatsOnlyTheEmptyResults() {
    String warning = warning("fanout", "a\nb\nb\n-c\n", "[ $1 != a ] || echo x");
    String command = warning.substring(warning.lastIndexOf("sync-diag --store")).strip();
    String[] words = command.replace("'", "").substring("sync-diag ".length()).split(" ", -1);

    assertThat(Tool.in(Map.of()).run(words).out().replaceAll("\\s+", " "))
        .contains("keep 1 other result");
  }
}
