package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The page of {@code explain -o html}. */
class TimelineTest {

  @TempDir private Path directory;
  private TestStore points;
  private Tool tool;

  @BeforeEach
  void open() {
    points = new TestStore(directory);
    tool = Tool.on(directory);
  }

  @AfterEach
  void close() {
    points.close();
  }

  @Test
  void thePageHasEveryAgentAndTheNumbersOfStats() {
    points.completed("p").completed("p").timedOut("q").waiting("r");
    Ran page = tool.run("explain", "-o", "html");
    JsonNode stats = tool.run("stats", "--json").json();
    String total = stats.get("syncPoints").get("total").asString();
    String last = stats.get("stragglers").get(0).get("agent").asString();

    assertThat(page.code()).isZero();
    assertThat(page.out())
        .contains(
            "<b>a</b> <small>",
            "<b>b</b> <small>",
            "p#2: COMPLETED",
            "q#1: a waited for",
            "q#1: b was missing")
        .contains(
            "<b>%s</b>generations".formatted(total), "<b>%s</b> was last to arrive".formatted(last))
        .doesNotContain("{title}", "{chart}", "http");
  }

  @Test
  void onePageIsAboutOneSyncPoint() {
    points.completed("p").timedOut("q");
    assertThat(tool.run("explain", "p", "-o", "html").out())
        .contains("<h1>p</h1>", "<b>1</b>generation<")
        .doesNotContain("q#1");
    assertThat(tool.run("explain", "nowhere", "-o", "html").code()).isEqualTo(3);
  }

  @Test
  void anEmptyStoreHasAPage() {
    assertThat(tool.run("explain", "-o", "html").out()).contains("No agent has arrived yet.");
  }

  @Test
  void causesComeFirstWithCostEvidenceAndNextStep() throws IOException {
    Tool past = new PastWaits(directory).three().tool();
    JsonNode cause = past.run("explain", "build", "--json").json().at("/failures/0/cause");

    assertThat(page(past))
        .containsSubsequence(
            "Past failures",
            cause.get("message").asString(),
            "2m57s",
            cause.get("evidence").asString(),
            cause.at("/remedies/0/advice").asString(),
            "build#1",
            "<h2>Sync points");
  }

  @Test
  void healthyWaitingRaisesNoAlarm() {
    points.completed("p").waiting("q");
    assertThat(page(tool))
        .contains("No wait has failed", "Normal waits", "spent waiting so far")
        .doesNotContain("Past failures", "attention");
  }

  @Test
  void anOpenWaitCostsTimeUpToItsDeadline() throws IOException {
    PastWaits waits =
        new PastWaits(directory).arrive("p", List.of("a", "b"), 1).pause(Duration.ofDays(1));
    assertThat(page(waits.tool()))
        .containsSubsequence(
            "Needs attention now", "<b>1m</b> spent waiting so far, summed over all agents");
  }

  @Test
  void manyCompletedGenerationsHideNoFailure() throws IOException {
    PastWaits waits = new PastWaits(directory).timedOut("old", List.of("a", "b"));
    for (int i = 0; i < 501; i++) {
      waits.arrive("p", List.of("a"), 1);
    }
    assertThat(page(waits.tool())).contains("old#1: b was missing", "The timeline shows 500 of");
  }

  @Test
  void aGenerationWithOnlyWithdrawnArrivalsIsCounted() throws IOException {
    assertThat(page(new PastWaits(directory).withdrawn("p").tool()))
        .contains("<b>1</b>generation<", "<b>0</b>waiting");
  }

  @Test
  void theTextOfUsersStaysText() {
    points.waiting("p").synchronizer().abortSync("p", "<em a='1'>&{chart}%s");
    assertThat(page(tool)).contains("&lt;em a=&#39;1&#39;&gt;&amp;{chart}%s").doesNotContain("<em");
  }

  @Test
  void anOpenWaitHasTheSameRepairCommandAsInTheTerminal() {
    try (AgentSynchronizer gone = AgentSynchronizer.open(directory)) {
      gone.registry().registerAgent("b", "", Set.of());
    }
    points.waiting("p");

    assertThat(tool.run("diagnose", "p").out()).contains(directory + " excuse 'p#1' b\n");
    assertThat(page(tool)).contains(directory + " excuse &#39;p#1&#39; b</code>");
  }

  @Test
  void aCurrentProblemComesBeforeAnOldTimeout() {
    try (AgentSynchronizer gone = AgentSynchronizer.open(directory)) {
      gone.registry().registerAgent("b", "", Set.of());
    }
    points.timedOut("old").waiting("p");

    assertThat(page(tool))
        .contains(
            "verdict STUCK\">UNHEALTHY: 1 problem needs attention now; 1 of 2 generations failed")
        .containsSubsequence("<h2>Sync points", "<b>p</b>", "<b>old</b>")
        .containsPattern("class='MISSING'[^>]*p#1: b is missing")
        .contains(
            ".STUCK, .MISSING { --tone: var(--now)", ".FAILED, .MISSED { --tone: var(--past)");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 01:00:10 01:00:20 01:00:30",
    "600, 01:00:10 01:00:30 01:10:40",
  })
  void theTimeAxisHasRoundLabels(int pause, String expected) throws IOException {
    List<String> team = IntStream.range(0, 41).mapToObj(i -> "a" + i).toList();
    PastWaits waits =
        new PastWaits(directory).pause(Duration.ofMillis(3_217)).arrive("p", team, 41);
    if (pause > 0) {
      waits.pause(Duration.ofSeconds(pause)).arrive("q", team, 41);
    }

    assertThat(
            Pattern.compile("%'>(?:Mar.3 )?([\\d:]+)</time>").matcher(page(waits.tool())).results())
        .map(label -> label.group(1))
        .startsWith(expected.split(" ", -1));
  }

  private static String page(Tool tool) {
    Ran page = tool.run("explain", "-o", "html");
    assertThat(page.err()).isEmpty();
    return page.out();
  }
}
