package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A writer and an editor have met, and the writer is waiting again. */
class FinishedAgentTest {

  @TempDir Path store;
  private Instant now = Instant.now();

  private String run(String... lines) {
    String out = "";
    for (String line : lines) {
      now = now.plusSeconds(2);
      out = Tool.on(store).at(now).run(line.split(" ", -1)).out();
    }
    return out.replaceAll("\\s+", " ");
  }

  @BeforeEach
  void meet() {
    run(
        "register writer",
        "register editor",
        "arrive p --agent writer --with editor --timeout 1m",
        "arrive p --agent editor --with writer --timeout 1m");
  }

  private void waitAgain() {
    run("arrive p --agent writer --with editor --timeout 1m --after 1");
  }

  private void restartTheWriter() {
    run("deregister writer", "deregister editor", "register writer");
    waitAgain();
  }

  @Test
  void anAgentThatHasFinishedIsToBeStarted() {
    restartTheWriter();
    assertThat(run("diagnose p"))
        .contains(
            "editor has not been started this time",
            "editor finished normally 6s ago, before this wait began",
            "Start editor.");
  }

  @Test
  void theKindOfTheCauseIsLeft() {
    restartTheWriter();
    assertThat(run("diagnose p --json")).contains("\"LEFT\"");
  }

  @Test
  void aTimeoutHasTheSameCause() {
    restartTheWriter();
    now = now.plusSeconds(120);
    run("wait p");
    assertThat(run("diagnose p")).contains("editor was not started this time");
  }

  @Test
  void anAgentThatWasStartedAgain_hasLeftWithoutArriving() {
    run("deregister writer", "deregister editor");
    run("register editor", "deregister editor", "register writer");
    waitAgain();
    assertThat(run("diagnose p")).contains("editor left without arriving");
  }

  @Test
  void soHasOneThatDropsOutOfARunningTeam() {
    run("deregister editor");
    waitAgain();
    assertThat(run("diagnose p")).contains("editor left without arriving");
  }
}
