package io.agentsync.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.RecordedStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Releases have saved inputs, keys and the errors of workers in the state file of {@code stats
 * --changes}, and no later mail has them. {@code sample-private-changes.sh} has recorded the files
 * and their stores.
 */
@NeedsProc
@ParameterizedClass
@ValueSource(strings = {"86683622", "caa94d0b"})
class ReleasedPrivateChangesTest {

  private final Path recorded;

  @TempDir private Path directory;
  private Tool tool;
  private Instant lastCheck;

  ReleasedPrivateChangesTest(String release) {
    recorded = Path.of("src/test/resources/changes", release);
  }

  @BeforeEach
  void restore() throws IOException {
    Path store = directory.toRealPath().resolve("store");
    RecordedStore.copyTree(recorded.resolve("store"), store);
    RecordedStore.restoreState(recorded.resolve("state"), store, directory);
    lastCheck = Instant.parse(Files.readString(recorded.resolve("time.txt")).strip());
    tool =
        Tool.in(
            Map.of("AGENT_SYNC_STORE", store.toString(), "XDG_STATE_HOME", directory.toString()));
  }

  private Tool after(Duration time) {
    return tool.at(lastCheck.plus(time));
  }

  private String mailAfter(Duration time) {
    return after(time).run("stats", "--changes").out();
  }

  @Test
  void noOpenAlarmIsMailedAgain() {
    assertThat(mailAfter(Duration.ofMinutes(10)) + mailAfter(Duration.ofHours(2))).isEmpty();
  }

  @Test
  void theAllClearsQuoteNothingPrivate() {
    assertThat(mailAfter(Duration.ofMinutes(10))).isEmpty();
    Tool operator = after(Duration.ofMinutes(15));
    assertThat(operator.run("deregister", "alone").code()).isZero();
    assertThat(operator.run("cleanup", "--older-than=1s", "--state=error").code()).isZero();

    assertThat(mailAfter(Duration.ofMinutes(20)))
        .contains("No longer counts: agent alone: ", "counts: sync point labels (job monday): ")
        .doesNotContain("Jane", "madeup", "may not read");
  }

  @Test
  void aRepeatThatWasHeldBackNamesOnlyItsSubject() {
    assertThat(mailAfter(Duration.ofHours(13)))
        .contains("Again (1 time since the last report): sync point labels (job tuesday): ")
        .doesNotContain("Jane", "madeup", "may not read");
  }
}
