package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The output for people on a terminal of 80 columns or fewer. */
@Tag("needs-time")
class NarrowScreensTest {
  private static final String LONG = "all-integration-tests-have-passed";

  @TempDir private Path directory;
  private TestStore points;

  @BeforeEach
  void open() {
    points = new TestStore(directory);
  }

  @AfterEach
  void close() {
    points.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  @Timeout(60)
  void theRegistryDropsColumnsBeforeItShortensNames(int number) throws InterruptedException {
    List<String> agents = IntStream.range(0, number).mapToObj(i -> "docs-writer-" + i).toList();
    for (String agent : agents) {
      points.synchronizer().registry().registerAgent(agent, "technical writer", Set.of("docs"));
      waitAt("release-notes-are-final", agent, agents, "editor");
    }
    // The registry shows a wait only after the agent's next heartbeat.
    while (InternalAccess.admin(points.synchronizer()).reports().registry().agents().stream()
        .anyMatch(agent -> agent.waitingAt().isEmpty())) {
      Thread.sleep(20);
    }
    List<String> lines = terminal(80).run("registry").lines();

    for (String agent : agents) {
      assertThat(lines)
          .anyMatch(line -> line.matches(".* " + agent + " .* release-notes-are-final.*"));
    }
    assertThat(lines).anyMatch(line -> line.matches("Not shown: .*PROCESS.*"));
    assertFit(lines, 80);
  }

  @Test
  void theRegistryShortensAnActionAtItsEnd() {
    Tool tool = terminal(80);
    tool.run("register", LONG, "-q");
    tool.run("status", LONG, "active", "--action", "running 412 integration tests of the parser");

    assertThat(tool.run("registry").out())
        .containsPattern(LONG + " .* running 412[^.]*\\.\\.\\.\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "diagnose --all",
        "diagnose " + LONG,
        "explain late",
        "stats --check",
        "cleanup --dry-run --state error",
        "extend " + LONG + " 5m --dry-run"
      })
  void everyLineFitsTheTerminal(String call) {
    blockedByDeadAgent(LONG).timedOut("late");
    int columns = Math.max(60, directory.toString().length() + 20);

    assertFit(
        terminal(columns).run(call.isEmpty() ? new String[0] : call.split(" ", -1)).lines(),
        columns);
  }

  @Test
  void theFactsOfADiagnosisHaveAHangingIndent() {
    points.waiting("p");

    assertThat(terminal(40).run("diagnose", "p").out())
        .containsPattern("\n1/2 arrived, .*\n {4}\\S");
  }

  @Test
  void aStoryWrapsWithinItsLastColumn() {
    points.timedOut("p");
    List<String> table =
        terminal(80).run("explain", "p").lines().stream()
            .skip(2)
            .takeWhile(line -> !line.isEmpty())
            .toList();
    String indent = " ".repeat(table.get(0).indexOf("MEANING"));

    assertThat(table.subList(1, table.size()))
        .filteredOn(line -> !line.matches("[-1] .*"))
        .isNotEmpty()
        .allMatch(line -> line.matches(indent + "\\S.*"));
  }

  @Test
  void theOverviewNamesTheStoreOnce() {
    points.completed("p");

    assertThat(terminal(80).run().out()).containsOnlyOnce("Store:");
  }

  @Test
  void aSyncPointThatADeadAgentBlocksHasItsOwnMark() {
    blockedByDeadAgent("stuck");
    waitAt("healthy", "c", List.of("c"), "d");

    assertThat(terminal(80).run("list").out())
        .containsPattern("✗ BLOCKED +stuck ")
        .containsPattern("◐ SYNCING +healthy ");
    assertThat(terminal(80).writing(StandardCharsets.US_ASCII).run("list").out())
        .containsPattern("x BLOCKED +stuck ");
  }

  @Test
  void programsStillSeeABlockedSyncPointAsSyncing() {
    blockedByDeadAgent("stuck");

    assertThat(terminal(80).run("list", "-o", "plain").out()).startsWith("stuck\tSYNCING\t");
  }

  @Test
  void theSymbolStaysWhenTheStateColumnIsDropped() {
    blockedByDeadAgent("stuck");

    assertThat(terminal(36).run("list").out()).contains("\n✗ stuck ").doesNotContain("STATE");
  }

  @Test
  void aDeadAgentIsNamedEvenIfTheOtherMissingAgentsDoNotFit() {
    blockedByDeadAgent("stuck");
    waitAt("crowd", "c", List.of("c", "a-" + LONG, "another-" + LONG), "b");

    assertThat(terminal(80).run("list").out()).containsPattern("crowd +1/4 +b \\(died\\), \\+2");
  }

  @Test
  void statsKeepLivenessApartFromTheLastStatus() {
    blockedByDeadAgent("stuck");

    assertThat(terminal(80).run("stats").out())
        .contains("1 registered agent: 1 DEAD; last reported status: 1 ACTIVE\n");
  }

  private TestStore blockedByDeadAgent(String id) {
    try (AgentSynchronizer gone = AgentSynchronizer.open(directory)) {
      gone.registry().registerAgent("b", "", Set.of());
    }
    return points.waiting(id);
  }

  private void waitAt(String id, String agent, List<String> team, String missing) {
    Set<String> required = new HashSet<>(team);
    required.add(missing);
    var _ =
        points.synchronizer().joinOrCreateSyncPoint(id, agent, required, Duration.ofMinutes(10));
    points.awaitArrival(id, agent);
  }

  private Tool terminal(int columns) {
    return Tool.in(
            Map.of(
                "AGENT_SYNC_STORE", directory.toString(),
                "COLUMNS", Integer.toString(columns),
                "NO_COLOR", "1"))
        .onTerminal();
  }

  private static void assertFit(List<String> lines, int columns) {
    assertThat(lines)
        .filteredOn(line -> !line.startsWith("Store: "))
        .isNotEmpty()
        .allMatch(line -> line.length() <= columns);
  }
}
