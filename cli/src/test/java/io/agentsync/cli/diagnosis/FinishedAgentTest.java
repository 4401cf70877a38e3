package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A writer and an editor have met, and the writer is waiting again. */
@Timeout(60)
class FinishedAgentTest {

  @TempDir Path store;
  private final ManualTime time = new ManualTime();

  private String run(String... lines) {
    String out = "";
    for (String line : lines) {
      time.advance(Duration.ofSeconds(2));
      out = Tool.on(store).by(time).run(line.split(" ", -1)).out();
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
            "editor ended before this wait began, and may not have been started this time",
            "editor was deregistered 6s ago",
            "Unless editor is running, start it.");
  }

  @Test
  void theKindOfTheCauseIsLeft() {
    restartTheWriter();
    assertThat(run("diagnose p --json")).contains("\"LEFT\"");
  }

  @Test
  void aTimeoutHasTheSameCause() {
    restartTheWriter();
    time.advance(Duration.ofMinutes(2));
    run("wait p");
    assertThat(run("diagnose p")).contains("and may not have been started this time");
  }

  @Test
  void anAgentThatWasStartedAgain_hasLeftWithoutArriving() {
    run("deregister writer", "deregister editor");
    run("register editor", "deregister editor", "register writer");
    waitAgain();
    assertThat(run("diagnose p")).contains("editor left without arriving");
  }

  @Test
  void anAgentThatDropsOutOfARunningTeam_hasFinishedAfterItsLastGeneration() {
    run("deregister editor");
    waitAgain();
    assertThat(run("diagnose p")).contains("editor finished after generation 1");
  }
}
