package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Tool.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
            "p#2: completed",
            "q#1: a waited for",
            "q#1: b is missing")
        .contains("<b>%s</b>generations".formatted(total), "<b>%s</b> arrived last".formatted(last))
        .doesNotContain("{title}", "{chart}", "http");
  }

  @Test
  void onePageIsAboutOneSyncPoint() {
    points.completed("p").timedOut("q");
    assertThat(tool.run("explain", "p", "-o", "html").out())
        .contains("<h1>p</h1>", "<b>1</b>generations")
        .doesNotContain("q#1");
    assertThat(tool.run("explain", "nowhere", "-o", "html").code()).isEqualTo(3);
  }

  @Test
  void anEmptyStoreHasAPage() {
    assertThat(tool.run("explain", "-o", "html").out()).contains("No agent has arrived yet.");
  }

  @Test
  void causesComeFirstWithCostEvidenceAndNextStep() throws IOException {
    assertThat(page(new PastWaits(directory).three().tool()))
        .containsSubsequence(
            "Why waits failed",
            "reviewer died",
            "2m57s",
            "exit code 137",
            "Start reviewer again",
            "build#1",
            "<h2>Sync points");
  }

  @Test
  void healthyWaitingRaisesNoAlarm() {
    points.completed("p").waiting("q");
    assertThat(page(tool))
        .contains("No wait has failed", "Healthy waiting", "waited so far")
        .doesNotContain("Why waits failed", "attention");
  }

  @Test
  void anOpenWaitCostsTimeUpToItsDeadline() throws IOException {
    PastWaits waits =
        new PastWaits(directory).arrive("p", List.of("a", "b"), 1).pause(Duration.ofDays(1));
    assertThat(page(waits.tool()))
        .containsSubsequence("Needs attention now", "<b>1m</b> waited so far");
  }

  @Test
  void manyCompletedGenerationsHideNoFailure() throws IOException {
    PastWaits waits = new PastWaits(directory).timedOut("old", List.of("a", "b"));
    for (int i = 0; i < 501; i++) {
      waits.arrive("p", List.of("a"), 1);
    }
    assertThat(page(waits.tool())).contains("old#1: b is missing", "The rows show 500 of");
  }

  @Test
  void aGenerationWithOnlyWithdrawnArrivalsIsCounted() throws IOException {
    assertThat(page(new PastWaits(directory).withdrawn("p").tool()))
        .contains("<b>1</b>generations", "<b>0</b>waiting");
  }

  @Test
  void theTextOfUsersStaysText() {
    points.waiting("p").synchronizer().abortSync("p", "<em a='1'>&{chart}%s");
    assertThat(page(tool)).contains("&lt;em a=&#39;1&#39;&gt;&amp;{chart}%s").doesNotContain("<em");
  }

  private static String page(Tool tool) {
    Ran page = tool.run("explain", "-o", "html");
    assertThat(page.err()).isEmpty();
    return page.out();
  }
}
