package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.testing.NeedsProc;
import io.agentsync.testing.ShortPath;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the health check says about real processes that have died in jobs and runs. */
@NeedsProc
class EndedAgentsHealthTest {
  @TempDir(factory = ShortPath.class)
  private Path directory;

  private SituationMaker maker;

  @BeforeEach
  void open() {
    maker = new SituationMaker(directory.resolve("store"));
  }

  @AfterEach
  void close() {
    maker.close();
  }

  private void given(String option, String... steps) throws Exception {
    maker.makeInLockstep(Stream.of(steps).map(it -> it.replace("IN", option)).toList());
  }

  @Test
  void g15_aKilledLeadIsStillKnownInTheHistoryOfItsJob() throws Exception {
    given(
        "--job",
        "start lead IN old",
        "deliver g --agent w --payload 1 IN old",
        "kill lead",
        "later 200h",
        "cleanup --state completed,error --uncollected-older-than 7d");
    Tool tool =
        Tool.in(
            Map.of(
                "AGENT_SYNC_STORE",
                maker.store().toString(),
                "XDG_STATE_HOME",
                directory.toString()));
    // This check looks back to the time of the death.
    assertThat(
            tool.at(maker.now().wall().minus(Duration.ofHours(199)))
                .run("stats", "--changes")
                .out())
        .contains("lead died", "cleaned up");
  }

  private String check() {
    return Tool.on(maker.store()).by(maker::now).run("stats", "-o", "nagios").out();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--job", "--run"})
  void g15_aLeadThatIsKilledBeforeItGathersIsOneProblem(String option) throws Exception {
    given(option, "start lead IN old", "deliver g --agent w --payload 1 IN old", "kill lead");
    assertThat(check()).contains("CRITICAL", "lead died: g was not collected", "problems=1");
  }

  @ParameterizedTest
  @Tag("needs-time")
  @ValueSource(strings = {"--job", "--run"})
  void g15_aKilledLeadIsAFailureAfterItsWorkersHaveFinished(String option) throws Exception {
    Process lead =
        new ProcessBuilder(
                Tool.command(
                    maker.store(),
                    "gather",
                    "g",
                    "--agent",
                    "lead",
                    "--from",
                    "w",
                    "--timeout",
                    "1h",
                    option,
                    "old"))
            .start();
    try {
      SituationMaker.until("the lead is waiting", () -> check().contains("waiting=1"));
    } finally {
      lead.destroyForcibly().waitFor();
    }
    Tool tool = Tool.on(maker.store());
    tool.run("deliver", "g", "--agent", "w", "--payload", "1", option, "old");
    assertThat(check()).contains("CRITICAL", "lead died: g was not collected");
    tool.run("cleanup", "--older-than=7d");
    assertThat(check()).as("after a cleanup").contains("CRITICAL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--job", "--run"})
  void g15_aDeathInAnotherRunDoesNotFailAGather(String option) throws Exception {
    given(option, "start lead IN other", "deliver g --agent w --payload 1 IN old", "kill lead");
    assertThat(check()).contains("agent lead", "problems=1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--job", "--run"})
  void aDeadAgentIsForgottenOnceItsSuccessorHasFinished(String option) throws Exception {
    given(option, "start a-old IN old", "kill a-old", "later 25h");
    assertThat(check()).contains("CRITICAL");
    given(option, "start a-new IN new", "deregister a-new IN new");
    assertThat(check()).contains("OK:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--job", "--run"})
  void aDeadAgentIsForgottenWithItsGather(String option) throws Exception {
    given(
        option,
        "start lead IN old",
        "deliver g --agent w --payload 1 IN old",
        "kill lead",
        "later 25h",
        "deliver g --agent w --payload 1 IN new");
    Tool.on(maker.store())
        .by(maker::now)
        .run("gather", "g", "--agent", "boss", "--from", "w", option, "new");
    assertThat(check()).contains("OK:");
  }
}
