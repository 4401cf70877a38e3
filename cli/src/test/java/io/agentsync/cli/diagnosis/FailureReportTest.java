package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --status FAILED} reaches the other agents, whatever its payload is. */
@Tag("needs-time")
class FailureReportTest {

  @TempDir Path directory;

  private String outcomeAfterFailureWith(String payload) {
    Tool tool = Tool.on(directory.resolve("store"));
    tool.run("arrive", "p", "--agent", "b", "--with", "a");
    tool.run("arrive", "p", "--agent", "a", "--status", "FAILED", "--payload", payload);
    return tool.run("wait", "p#1", "--timeout", "1s", "--json").out();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "no disk", "@missing.json"})
  void anUnusablePayloadDoesNotStopIt(String payload) {
    assertThat(outcomeAfterFailureWith(payload)).contains("ABORTED");
  }

  @Test
  void aLongLogArrivesAsItsBeginning() throws IOException {
    Path log = Files.writeString(directory.resolve("log"), "first" + " line".repeat(500_000));

    assertThat(outcomeAfterFailureWith("@" + log)).contains("ABORTED", "\"a\":\"first line");
  }
}
