package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class ListTest {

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

  private void oneOfEach() {
    points.completed("done").timedOut("late").ready("declared").waiting("stuck");
  }

  private static List<String> ids(Ran ran) {
    return ran.json().get("syncPoints").valueStream().map(p -> p.get("id").asString()).toList();
  }

  @Test
  void problemsComeFirst() {
    oneOfEach();
    Ran ran = tool.run("list", "--json");
    assertThat(ids(ran)).containsExactly("late", "stuck", "declared", "done");
    assertThat(ran.code()).isZero();
    assertThat(ran.err()).isEmpty();
  }

  @Test
  void theTableNamesStoreAndStates() {
    oneOfEach();
    Ran ran = tool.run("list");
    assertThat(ran.lines().get(0)).isEqualTo("Store: " + directory);
    assertThat(ran.out())
        .containsPattern("STATE +SYNC POINT +ARRIVED +WAITING FOR +SINCE +LEFT\n")
        .containsPattern("· TIMED_OUT +late +1/2 +b +\\d+s ago +-\n")
        .containsPattern("◐ SYNCING +stuck +1/2 +b +\\d+s +9m\\d+s\n")
        .containsPattern("○ READY +declared +0/2 +a, b +- +-\n")
        .containsPattern("✓ COMPLETED +done +2/2 +- +\\d+s ago +-\n");
    assertThat(ran.lastLine())
        .isEqualTo("4 sync points: 1 SYNCING, 1 READY, 1 TIMED_OUT, 1 COMPLETED");
    assertThat(ran.err()).isEmpty();
    assertThat(ran.code()).isZero();
  }

  @Test
  void plainPrintsOneLinePerSyncPoint() {
    oneOfEach();
    Ran ran = tool.run("list", "-o", "plain", "--sort", "id");
    assertThat(ran.lines()).hasSize(4).allSatisfy(line -> assertThat(line.split("\t")).hasSize(12));
    assertThat(ran.lines().get(1)).startsWith("done\t").isEqualTo(ran.lines().get(1).strip());
    assertThat(ran.lines().get(0)).isEqualTo("declared\tREADY\t-\t1\t0/2\ta,b\t-\t-\t-\t30\t-\t-");
  }

  @Test
  void jsonHasAllFieldsInOrder() {
    points.timedOut("late");
    JsonNode answer = tool.run("list", "--json").json();
    assertThat(answer.propertyNames())
        .containsExactly("schemaVersion", "store", "syncPoints", "problems");
    assertThat(answer.get("schemaVersion").asInt()).isEqualTo(1);
    assertThat(answer.get("store").asString()).isEqualTo(directory.toString());
    JsonNode point = answer.get("syncPoints").get(0);
    assertThat(point.propertyNames())
        .containsExactly(
            "id",
            "run",
            "state",
            "outcome",
            "generation",
            "required",
            "arrived",
            "missing",
            "excused",
            "startedAt",
            "endedAt",
            "deadline",
            "timeoutSeconds",
            "reason",
            "actor");
    assertThat(point.get("state").asString()).isEqualTo("ERROR");
    assertThat(point.get("outcome").asString()).isEqualTo("TIMED_OUT");
    assertThat(point.get("timeoutSeconds").asDouble()).isEqualTo(0.001);
    assertThat(point.get("required").toString()).isEqualTo("[\"a\",\"b\"]");
    assertThat(point.get("excused").toString()).isEqualTo("[]");
    assertThat(point.get("run").isNull()).isTrue();
    assertThat(point.get("startedAt").asString()).matches("20\\d\\d-.*T.*Z");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--state error                | late",
        "--state Ready,COMPLETED      | declared,done",
        "--agent nobody               | ''",
        "--agent b --state syncing    | stuck",
        "--sort id                    | declared,done,late,stuck",
        "--sort state                 | declared,stuck,done,late",
        "--sort age                   | done,late,stuck,declared",
        "--sort deadline --limit 1    | stuck",
        "--limit 2                    | late,stuck",
      })
  void optionsSelectAndSort(String options, String expected) {
    oneOfEach();
    Ran ran = tool.run(Tool.plus(("list --json " + options).strip().split(" +")));
    assertThat(String.join(",", ids(ran))).isEqualTo(expected);
    assertThat(ran.code()).isZero();
  }

  @Test
  void anEmptyListIsExplainedOnStderr() {
    assertThat(tool.run("list")).isEqualTo(new Ran(0, "", "No sync points in " + directory + "\n"));
    assertThat(tool.run("list", "-q")).isEqualTo(new Ran(0, "", ""));
    assertThat(tool.run("list", "-o", "plain")).isEqualTo(new Ran(0, "", ""));
    points.ready("p");
    assertThat(tool.run("list", "--state", "error").err())
        .startsWith("No matching sync points in ");
  }

  @Test
  void unreadableJournalsAreNamed_andTheRestIsListed() throws IOException {
    points.damaged("dented").completed("fine").unreadable("broken");
    Ran json = tool.run("list", "--json");
    assertThat(json.code()).isEqualTo(4);
    assertThat(json.err()).isEmpty();
    assertThat(ids(json)).containsExactly("dented", "fine");
    assertThat(json.json().get("problems"))
        .hasSize(2)
        .allSatisfy(
            problem -> assertThat(problem.propertyNames()).containsExactly("path", "reason"));
    Ran table = tool.run("list");
    assertThat(table.code()).isEqualTo(4);
    assertThat(table.out()).contains("fine");
    assertThat(table.err().lines())
        .hasSize(2)
        .allMatch(line -> line.startsWith("sync-diag: " + directory));
  }

  @Test
  void aNamedStoreHasToExist() {
    String nowhere = directory.resolve("nowhere").toString();
    Ran byOption = tool.run("--store", nowhere, "list");
    assertThat(byOption.code()).isEqualTo(4);
    assertThat(byOption.out()).isEmpty();
    assertThat(byOption.err()).contains(nowhere, "--store", "Check the location");
    Ran byVariable = Tool.in(Map.of("AGENT_SYNC_STORE", nowhere)).run();
    assertThat(byVariable.code()).isEqualTo(4);
    assertThat(byVariable.err()).contains(nowhere, "AGENT_SYNC_STORE");
    Ran byDefault = Tool.in(Map.of("XDG_STATE_HOME", nowhere)).run("list");
    assertThat(byDefault.code()).isZero();
    assertThat(byDefault.err()).isEqualTo("No sync points in " + nowhere + "/agent-sync\n");
    assertThat(directory.resolve("nowhere")).doesNotExist();
  }

  @Test
  void aNarrowTerminalShowsTheMissingAgent_andShortensOnlyLongRows() {
    points.waiting("short");
    points
        .synchronizer()
        .createSyncPoint("p".repeat(60), java.util.Set.of("abcdef", "ghijkl", "m".repeat(50)));
    Tool narrow =
        Tool.in(Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "80")).onTerminal();
    Ran ran = narrow.run("list", "--color", "never");

    assertThat(ran.out()).containsPattern("short +1/2 +b").contains("pp..pp", "abcdef, ghijkl, +1");
    assertThat(ran.lines()).allMatch(line -> line.length() <= 80 || line.startsWith("Store: "));
    assertThat(tool.run("list").out()).contains("p".repeat(60), "m".repeat(50));
  }

  @Test
  void theNewestGenerationIsShown() {
    points.completed("p").timedOut("p").timedOut("p");
    JsonNode listed = tool.run("list", "--json").json().get("syncPoints");
    assertThat(listed).hasSize(1);
    assertThat(listed.get(0).get("generation").asLong()).isEqualTo(3);
    assertThat(listed.get(0).get("outcome").asString()).isEqualTo("TIMED_OUT");
  }

  @Test
  void hintsAreForTerminalsOnly() {
    points.timedOut("late");
    assertThat(tool.onTerminal().run("list").err()).isEqualTo("Next: sync-diag diagnose late\n");
    assertThat(tool.onTerminal().run("list", "-q").err()).isEmpty();
    assertThat(tool.onTerminal().run("list", "--json").err()).isEmpty();
    assertThat(tool.run("list").err()).isEmpty();
  }
}
