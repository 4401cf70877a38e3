package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.AgentStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class StatsTest {

  @TempDir Path directory;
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
  void statsHaveGenerationsAgentsAndStore() {
    points.completed("x").completed("x").timedOut("z").ready("r");
    points.synchronizer().registry().registerUnattended("b", "", List.of("review"));
    Ran ran = tool.run("stats", "-v");
    assertThat(ran.lines().get(0)).isEqualTo("Store: " + directory);
    assertThat(ran.out())
        .containsPattern("GENERATIONS +READY +SYNCING +COMPLETED +ERROR +SUCCESS\n")
        .containsPattern("\n4 +1 +0 +2 +1 +66\\.67%\n")
        .containsPattern("Wait time: median \\S+, p95 \\S+, max \\S+\n")
        .containsPattern("Period: since the oldest recorded wait, \\S+ ago\n")
        .containsPattern("WAITED FOR +TOTAL WAIT .*\nb +\\S+\n")
        .contains(
            "1 registered agent: 1 ALIVE; last reported status: 1 ACTIVE\nCapabilities: review (1)\n")
        .contains("Journals: 3 current\nDurability: power\n");
    assertThat(tool.run("stats").err()).isEmpty();
    assertThat(ran.code()).isZero();
  }

  @Test
  void journalsAndDurabilityAreShownOnlyOnRequest() {
    points.completed("x");
    assertThat(tool.run("stats").out()).doesNotContain("Journals", "Durability");
  }

  @Test
  void statsBeginWithTheProblemsOfTheCheck() {
    points.timedOut("z");
    failedAgent("indexer");
    assertThat(tool.run("stats").out())
        .containsSubsequence("UNHEALTHY", "indexer", " z ", "UNHEALTHY: 2 problems", "GENERATIONS");
  }

  @Test
  void pastFailuresDoNotHideAFailedAgent() {
    List.of("p", "q", "r", "s", "t").forEach(id -> points.aborted(id, "because of " + id));
    failedAgent("indexer");
    assertThat(tool.run("stats").out()).contains("indexer", "and 1 more (use --check");
  }

  @Test
  void theOverviewNamesAFailedAgent() {
    points.completed("x");
    failedAgent("indexer");
    assertThat(tool.run().out()).containsPattern("agent +indexer +reported status ERROR");
  }

  private void failedAgent(String name) {
    tool.run("register", name, "-q");
    tool.run("status", name, "error", "-q");
  }

  @Test
  void statsBeginWithTheAgentThatOthersAreWaitingFor() {
    points.waiting("p");
    assertThat(tool.run("stats").lines().get(2)).containsPattern(" b .*: 1 agent waiting for ");
  }

  @Test
  void anOpenWaitCountsTowardTheCostliestAgent() throws IOException {
    PastWaits waits = new PastWaits(directory).arrive("p", List.of("a", "b"), 2);
    assertThat(waits.tool().run("stats").out()).contains("Costliest agent: b ");
    waits.arrive("q", List.of("b", "a"), 1).pause(Duration.ofSeconds(20));
    assertThat(waits.tool().run("stats").out()).contains("Costliest agent: a ");
  }

  @Test
  void aSumOverTheWaitingAgentsIsCalledOne() throws IOException {
    Tool past = new PastWaits(directory).arrive("p", List.of("a", "b", "c"), 3).tool();
    assertThat(past.run("stats").out())
        .contains("c cost the others 2.5s in total", "summed over all waiting agents");
  }

  @Test
  void jsonHasAllFieldsInOrder() {
    points.completed("x").timedOut("z");
    points.synchronizer().registry().registerUnattended("b", "", List.of("review"));
    JsonNode answer = tool.run("stats", "--json").json();
    assertThat(answer.propertyNames())
        .containsExactly(
            "schemaVersion",
            "store",
            "syncPoints",
            "wait",
            "stragglers",
            "costliestCauses",
            "costliestAgents",
            "waitedFor",
            "longestWaits",
            "agents",
            "storeHealth",
            "healthy",
            "unhealthy",
            "problems");
    assertThat(answer.get("syncPoints").get("byState").toString())
        .isEqualTo("{\"READY\":0,\"SYNCING\":0,\"COMPLETED\":1,\"ERROR\":1}");
    assertThat(answer.get("syncPoints").get("successRate").asDouble()).isEqualTo(0.5);
    assertThat(answer.get("wait").propertyNames())
        .containsExactly("p50Seconds", "p95Seconds", "maxSeconds", "openSince");
    assertThat(answer.get("stragglers").get(0).propertyNames())
        .containsExactly("agent", "timesLast", "costSeconds");
    assertThat(answer.get("agents").get("total").asInt()).isEqualTo(1);
    assertThat(answer.get("agents").get("byStatus").get("ACTIVE").asInt()).isEqualTo(1);
    assertThat(answer.get("agents").get("byLiveness").get("ALIVE").asInt()).isEqualTo(1);
    assertThat(answer.get("agents").get("capabilities").toString()).isEqualTo("{\"review\":1}");
    assertThat(answer.get("storeHealth").get("readable").asBoolean()).isTrue();
    assertThat(answer.get("healthy").isNull()).isTrue();
  }

  @Test
  void absentNumbersAreNull() {
    JsonNode answer = tool.run("stats", "--json").json();
    assertThat(answer.get("syncPoints").get("successRate").isNull()).isTrue();
    assertThat(answer.get("wait").toString())
        .isEqualTo(
            "{\"p50Seconds\":null,\"p95Seconds\":null,\"maxSeconds\":null,\"openSince\":null}");
  }

  @Test
  void archivedGenerationsCount() {
    points.completed("x").completed("y");
    tool.run("cleanup", "-q");
    Ran ran = tool.run("stats", "-v");
    assertThat(ran.lines().get(3)).matches("2 +0 +0 +2 +0 +100%");
    assertThat(ran.out()).containsPattern("Journals: 0 current, 2 archived \\(\\d+ \\S+\\)");
  }

  @Test
  void checkListsWhatIsUnhealthy_andExitsWith1() {
    points.completed("x");
    points.synchronizer().registry().registerUnattended("b", "", List.of());
    Ran healthy = tool.run("stats", "--check");
    assertThat(healthy.code()).isZero();
    assertThat(healthy.lastLine()).isEqualTo("HEALTHY");
    assertThat(tool.run("stats", "--check", "-q")).isEqualTo(new Ran(0, "", ""));

    tool.run("status", "b", "error", "--action", "cannot compile", "-q");
    points.timedOut("z");
    points.synchronizer().registry().registerUnattended("d", "", List.of());
    tool.run("status", "d", "error", "-q");
    Ran ran = tool.run("stats", "--check");
    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.out())
        .containsPattern("sync point +z +b .*cannot compile.*, \\d+s ago\n")
        .containsPattern("agent +d +reported status ERROR\n");
    assertThat(ran.lastLine()).isEqualTo("UNHEALTHY: 2 problems");
    Ran quiet = tool.run("stats", "--check", "-q");
    assertThat(quiet.code()).isEqualTo(1);
    assertThat(quiet.out()).isEmpty();
    assertThat(quiet.err())
        .matches(
            """
            sync-diag: sync point z: b .*cannot compile.*
            sync-diag: agent d: reported status ERROR
            .* diagnose
            .* registry
            """);
    assertThat(tool.run("stats").code()).isZero();
    JsonNode answer = tool.run("stats", "--check", "--json").json();
    assertThat(answer.get("healthy").asBoolean()).isFalse();
    assertThat(answer.get("unhealthy").get(0).propertyNames())
        .containsExactly("kind", "id", "reason");
    assertThat(tool.run("stats", "--check", "-o", "plain").lines())
        .contains("unhealthy\tagent\td\treported status ERROR");
  }

  @Test
  void damagedRecordsAreNamed_andExitWith4() throws IOException {
    points.completed("x").damaged("dented");
    Ran ran = tool.run("stats");
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.out()).contains("1 item could not be read");
    assertThat(ran.err()).startsWith("sync-diag: " + directory).contains("dented.jsonl");
    assertThat(tool.run("stats", "--json").json().get("problems")).hasSize(1);
  }

  @Test
  void aMissingNamedStoreExitsWith4() {
    Path nowhere = directory.resolve("nowhere");
    assertThat(tool.run("stats", "--store", nowhere.toString()).code()).isEqualTo(4);
    assertThat(nowhere).doesNotExist();
  }

  @Test
  void aLongWaitIsAProblemOnRequest() {
    points.waiting("p");
    Tool later = tool.at(Instant.now().plus(Duration.ofMinutes(5)));
    assertThat(later.run("stats", "--check").code()).isZero();
    assertThat(later.run("stats", "--check", "--warn-after", "6m").code()).isZero();
    assertThat(later.run("stats", "--check", "--fail-after", "5m", "-q").err())
        .containsPattern("^sync-diag: sync point p: b .*: 1 agent waiting for 5m");
    assertThat(later.run("stats", "--fail-after", "5m").code()).isEqualTo(1);
  }

  @Test
  void openWaitsAreShownWithTheirTime() {
    points.completed("done");
    assertThat(tool.run("stats").out()).doesNotContain("current wait");
    points.waiting("p");
    Instant began =
        Instant.parse(tool.run("stats", "--json").json().at("/wait/openSince").asString());
    assertThat(tool.at(began.plus(Duration.ofSeconds(301))).run("stats").lines())
        .contains("Longest current wait: 5m1s");
  }

  @Test
  void nagiosGetsItsOwnExitCodes() {
    points.waiting("p");
    Tool later = tool.at(Instant.now().plus(Duration.ofMinutes(5)));
    assertThat(later.run("stats", "-o", "nagios"))
        .isEqualTo(new Ran(0, "AGENT-SYNC OK: no problems found | problems=0 waiting=1\n", ""));
    Ran warning = later.run("stats", "-o", "nagios", "--warn-after", "1m");
    assertThat(warning.out()).startsWith("AGENT-SYNC WARNING: sync point p: b ");
    assertThat(warning.code()).isEqualTo(1);
    Ran critical = later.run("stats", "-o", "nagios", "--fail-after", "1m");
    assertThat(critical.out()).startsWith("AGENT-SYNC CRITICAL: ");
    assertThat(critical.code()).isEqualTo(2);
    Ran unknown = later.run("stats", "-o", "nagios", "--store", directory + "/nowhere");
    assertThat(unknown.out()).startsWith("AGENT-SYNC UNKNOWN: no store at ");
    assertThat(unknown.code()).isEqualTo(3);
  }

  @Test
  void aMailOfCronHasAtMost20Lines() {
    for (int i = 0; i < 30; i++) {
      points.synchronizer().registry().registerUnattended("agent-" + i, "", List.of());
      points.synchronizer().registry().updateAgentStatus("agent-" + i, AgentStatus.ERROR);
    }
    assertThat(tool.run("stats", "--check", "-q").err().lines())
        .hasSizeLessThanOrEqualTo(20)
        .last()
        .asString()
        .endsWith(" registry");
  }
}
