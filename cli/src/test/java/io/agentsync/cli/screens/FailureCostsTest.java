package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.CauseKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The causes of failed generations, and their costs, in {@code stats} and {@code explain}. */
class FailureCostsTest {

  private static final List<String> AB = List.of("a", "b");
  private static final List<String> ABC = List.of("a", "b", "c");

  @TempDir private Path store;

  @Test
  void statsNamesTheCostliestKindsAndAgentsFirst() throws IOException {
    Tool tool =
        new PastWaits(store)
            .failed("p", AB, CauseKind.DIED)
            .failed("q", ABC, CauseKind.SILENT)
            .tool();
    assertThat(tool.run("stats", "-v").out())
        .containsPattern("SILENT +1 +1m59s\nDIED +1 +1m\n")
        .containsPattern("c +1m59s\nb +1m\n");
  }

  @Test
  void theCausesGetATableOnceTheLongestWaitsCannotNameThemAll() throws IOException {
    PastWaits waits = new PastWaits(store);
    for (int i = 0; i < 5; i++) {
      waits.failed("p", AB, CauseKind.DIED);
    }
    assertThat(waits.tool().run("stats").out()).doesNotContain("CAUSE");

    waits.failed("p", AB, CauseKind.DIED);

    assertThat(waits.tool().run("stats").out()).containsPattern("\nagent died +6 +6m\n");
  }

  @Test
  void verboseStatsNameTheKindAsJsonDoes() throws IOException {
    Tool tool = new PastWaits(store).failed("p", AB, CauseKind.DIED).tool();
    assertThat(tool.run("stats", "-v").out()).containsPattern("\nDIED +1 +1m\n");
  }

  @Test
  void aCostEndsAtTheDeadline() throws IOException {
    JsonNode stats = new PastWaits(store).timedOut("p", ABC).tool().run("stats", "--json").json();
    assertThat(stats.at("/costliestCauses/0/costSeconds").asInt()).isEqualTo(60 + 59);
  }

  @Test
  void archivedGenerationsCount() throws IOException {
    Tool tool =
        new PastWaits(store).failed("p", AB, CauseKind.DIED).pause(Duration.ofDays(21)).tool();
    archive("p");
    assertThat(tool.run("stats", "-o", "plain").lines())
        .contains("costliestCause\tDIED\t1\t60", "costliestAgent\tb\t1\t60");
  }

  @Test
  void explainTellsTheCauseOfEachFailedGeneration() throws IOException {
    Tool tool =
        new PastWaits(store)
            .failed("p", AB, CauseKind.DIED)
            .arrive("p", AB, 2)
            .failed("p", AB, CauseKind.STOPPED)
            .tool();
    assertThat(tool.run("explain", "p").out())
        .contains(
            "p#1 failed: b died", "exit code 137", "Restart b", "p#3 failed: b was suspended");
    assertThat(tool.run("explain", "p#3", "--json").json().get("failures")).hasSize(1);
  }

  @Test
  void aStoredCauseIsThatOfDiagnose() throws IOException {
    assertSameCause(new PastWaits(store).failed("p", AB, CauseKind.DIED).tool(), CauseKind.DIED);
  }

  @Test
  void bothEndsOfADeadlockWithoutStoredCausesAreThatDeadlock() throws IOException {
    Tool tool =
        new PastWaits(store)
            .timedOut("other", List.of("b", "a"))
            .pause(Duration.ofSeconds(-55).minusHours(1))
            .timedOut("p", AB)
            .tool();

    assertSameCause(tool, CauseKind.DEADLOCK);
  }

  @Test
  void aCauseThatWasNotStoredIsThatOfDiagnose() throws IOException {
    Tool tool =
        new PastWaits(store)
            .arrive("other", List.of("b", "a"), 1)
            .pause(Duration.ofSeconds(-5))
            .timedOut("p", AB)
            .tool();
    assertSameCause(tool, CauseKind.DEADLOCK);
    archive("p");
    assertSameCause(tool, CauseKind.DEADLOCK);
  }

  private static void assertSameCause(Tool tool, CauseKind kind) {
    JsonNode diagnosed = tool.run("diagnose", "p", "--json").json().findValue("causes").get(0);
    JsonNode explained = tool.run("explain", "p", "--json").json().at("/failures/0/cause");
    JsonNode counted = tool.run("stats", "--json").json().at("/costliestCauses/0");
    assertThat(List.of(diagnosed, explained, counted))
        .extracting(cause -> cause.get("kind").asString())
        .containsOnly(kind.name());
    assertThat(explained.get("evidence")).isEqualTo(diagnosed.get("evidence"));
    assertThat(tool.run("explain", "p", "-o", "html").out())
        .contains(diagnosed.get("evidence").asString());
  }

  private void archive(String id) {
    try (TestStore points = new TestStore(store)) {
      points.synchronizer().cleanupSyncPoint(id);
    }
    assertThat(store.resolve("syncpoints/" + id + ".jsonl")).doesNotExist();
  }
}
