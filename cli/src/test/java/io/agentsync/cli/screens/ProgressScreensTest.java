package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.AnswerSchema;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** How the tool shows the stalled and the working agent of the {@link ScreenStore}. */
class ProgressScreensTest {

  @TempDir private static Path directory;
  private static Tool tool;

  @BeforeAll
  static void writeStore() {
    ScreenStore.of(directory, 5).close();
    tool = Tool.on(directory).by(ScreenStore.TIME);
  }

  @Test
  void theRegistryTellsAStalledAgentFromAWorkingOne() {
    assertThat(tool.run("registry").out())
        .containsPattern("db-fixture .* quiet for 4m10s ")
        .containsPattern("indexer .* now ");
  }

  @Test
  void aNarrowRegistryKeepsTheProgressInsteadOfTheLastHeartbeat() {
    Map<String, String> narrow = Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "80");
    assertThat(
            Tool.in(narrow)
                .by(ScreenStore.TIME)
                .onTerminal()
                .run("registry", "--no-input", "--color", "never")
                .lines()
                .get(2))
        .contains("PROGRESS")
        .doesNotContain("LAST SEEN");
  }

  @Test
  void thePlainRegistryKeepsItsColumns() {
    assertThat(tool.run("registry", "-o", "plain").lines())
        .allSatisfy(line -> assertThat(line.split("\t", -1)).hasSize(12));
  }

  @Test
  void aStalledAgentDoesNotHaveTheColorOfAnError() {
    assertThat(tool.run("registry", "--color", "always").out()).doesNotContain("\u001b[31m");
  }

  @Test
  void anAgentThatIsBlockedInAnotherProcessIsWaitingAndNotStalled() {
    assertThat(tool.run("registry").out()).containsPattern("tester .* waiting +test-db");
  }

  @Test
  void theRegistryHasTheEvidenceAsJson() {
    JsonNode answer = tool.run("registry", "--json").json();
    new AnswerSchema("registry").assertDescribes(answer);
    assertThat(answer.at("/agents/0/activity/thread/call").asString()).isEqualTo("HttpClient.send");
    assertThat(answer.at("/agents/1/activity/processes/cpuPercent").asInt()).isEqualTo(93);
  }

  @Test
  void aCauseHasTheActivityOfAnAgentThatIsMissingElsewhere() {
    JsonNode answer = tool.run("diagnose", "lint-report", "--json").json();
    new AnswerSchema("diagnose").assertDescribes(answer);
    assertThat(answer.at("/causes/0/activities/0/lastProgress").asString())
        .isEqualTo("2025-03-01T11:55:50Z");
  }

  @Test
  void theDiagnosisOfTheStoreHasTheActivitiesToo() {
    JsonNode answer = tool.run("diagnose", "--json").json();
    new AnswerSchema("diagnose-all").assertDescribes(answer);
    assertThat(answer.at("/causes/0/activities/0/agentId").asString()).isEqualTo("db-fixture");
  }

  @Test
  void participantsHaveTheirProgress() {
    assertThat(tool.run("diagnose", "test-db").out())
        .containsPattern("db-fixture +missing +ALIVE, quiet for 4m10s\n")
        .containsPattern("tester +arrived .* ALIVE, waiting\n");
  }

  @Test
  void aStackStartsAtTheBlockingCall() {
    assertThat(frames(tool.run("diagnose"))).hasSize(4).first().asString().contains("send(");
  }

  @Test
  void verboseShowsTheWholeStack() {
    assertThat(frames(tool.run("diagnose", "-v"))).hasSize(ScreenStore.FRAMES.size());
  }

  @Test
  void aWaitWithoutAnAlarmIsNotCalledHealthy() {
    Ran ran = tool.run("diagnose", "test-db");
    assertThat(ran.lastLine()).isEqualTo("Still waiting, with no errors or warnings");
    assertThat(ran.code()).isZero();
  }

  @Test
  void theListShowsTheEvidenceOfAnOrdinaryWait() {
    String evidence = tool.run("diagnose", "--json").json().at("/causes/0/evidence").asString();
    assertThat(tool.run("list").out()).contains(evidence);
  }

  @Test
  void theReportShowsProgressAndEscapesFrames() {
    assertThat(tool.run("explain", "-o", "html").out())
        .contains("quiet for 4m10s", "waiting at test-db", "Fixture.&lt;init&gt;");
  }

  @Test
  void theMetricOmitsAgentsThatAreWaiting() {
    assertThat(tool.run("stats", "-o", "prometheus").lines())
        .filteredOn(line -> line.startsWith("agent_sync_last_progress_timestamp_seconds"))
        .hasSize(2)
        .noneMatch(line -> line.contains("tester"))
        .first()
        .asString()
        .endsWith(" " + ScreenStore.NOW.minusSeconds(250).getEpochSecond());
  }

  private static List<String> frames(Ran ran) {
    return ran.lines().stream().filter(line -> line.startsWith("    at ")).toList();
  }
}
