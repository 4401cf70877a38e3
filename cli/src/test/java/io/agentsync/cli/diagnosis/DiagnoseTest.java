package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.SyncState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class DiagnoseTest {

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
  void aHealthySyncPointExitsWith0() {
    points.completed("p");
    Ran ran = tool.run("diagnose", "p");
    assertThat(ran.code()).isZero();
    assertThat(ran.lastLine()).isEqualTo("HEALTHY");
    assertThat(ran.err()).isEmpty();
  }

  @Test
  void anIdThatListHasShortenedIsAccepted_ifItFitsOneSyncPoint() {
    String id = "the-tests-of-the-parser-" + "and-of-all-its-friends-".repeat(3) + "are-green";
    points.timedOut(id);
    Tool narrow = Tool.in(Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "80"));
    String shortened =
        Pattern.compile("the-tests-\\S*\\.\\.\\S*green")
            .matcher(narrow.onTerminal().run("list").out())
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    Tool now = tool.at(Instant.now());
    assertThat(now.run("diagnose", shortened)).isEqualTo(now.run("diagnose", id));
    assertThat(now.run("explain", shortened)).isEqualTo(now.run("explain", id));
    points.ready(id.replace("parser", "printer"));
    Ran ran = tool.run("diagnose", "the-tests..green");
    assertThat(ran.code()).isEqualTo(3);
    assertThat(ran.err()).contains("the-tests..green matches 2 sync points");
  }

  @Test
  void anErrorExitsWith1_withParticipantsEvidenceAndRemedy() {
    points.timedOut("p");
    Ran ran = tool.run("diagnose", "p");
    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.lines().get(0)).isEqualTo("Store: " + directory);
    assertThat(ran.out())
        .contains("p  generation 1  · TIMED_OUT\n")
        .contains(
            "· b was never seen in this store: p timed out, ",
            "agents are not seen until they register or arrive")
        .contains("  Make sure that b is running with this store, ")
        .containsPattern("AGENT  ARRIVAL\na      arrived \\d+s ago\nb      missing\n");
    assertThat(ran.lastLine()).isEqualTo("UNHEALTHY: 1 error");
  }

  @Test
  void aDamagedRecordIsAFinding() throws IOException {
    points.damaged("p");
    Ran ran = tool.run("diagnose", "p");
    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.lastLine()).isEqualTo("UNHEALTHY: 1 warning");
    assertThat(ran.err()).startsWith("sync-diag: ").contains("p.jsonl");
    assertThat(tool.run("diagnose", "p", "--json").json().get("problems")).hasSize(1);
  }

  @Test
  void jsonHasAllFieldsInOrder() {
    points.timedOut("p");
    Ran ran = tool.run("diagnose", "p", "--json");
    JsonNode answer = ran.json();
    assertThat(ran.code()).isEqualTo(1);
    assertThat(answer.propertyNames())
        .containsExactly(
            "schemaVersion",
            "store",
            "syncPoint",
            "healthy",
            "findings",
            "issues",
            "recommendations",
            "participants",
            "problems",
            "causes");
    assertThat(answer.get("syncPoint").get("id").asString()).isEqualTo("p");
    assertThat(answer.get("healthy").asBoolean()).isFalse();
    assertThat(answer.get("findings").get(0).propertyNames())
        .containsExactly("code", "severity", "message", "evidence", "remedy", "agents");
    assertThat(answer.get("findings").get(0).get("severity").asString()).isEqualTo("ERROR");
    assertThat(answer.get("issues").get(0)).isEqualTo(answer.get("findings").get(0).get("message"));
    assertThat(answer.get("recommendations").get(0))
        .isEqualTo(answer.get("findings").get(0).get("remedy"));
  }

  @Test
  void plainEndsWithTheVerdict() {
    points.timedOut("p");
    Ran ran = tool.run("diagnose", "p", "-o", "plain");
    assertThat(ran.lines()).hasSize(3);
    assertThat(ran.lines().get(0)).startsWith("point\tp\tERROR\tTIMED_OUT\t1\t1/2\tb\t");
    assertThat(ran.lines().get(1)).startsWith("finding\tp\tERROR\tended-badly\t");
    assertThat(ran.lines().get(2)).isEqualTo("verdict\tp\tUNHEALTHY\t1\t0");
  }

  @Test
  void anUnknownIdExitsWith3_andSimilarIdsAreSuggested() {
    points.ready("nightly-build");
    Ran near = tool.run("diagnose", "nihgtly-build");
    assertThat(near.code()).isEqualTo(3);
    assertThat(near.out()).isEmpty();
    assertThat(near.err())
        .isEqualTo(
            "sync-diag: no sync point named \"nihgtly-build\" in "
                + directory
                + "; did you mean \"nightly-build\"?\n");
    Ran far = tool.run("diagnose", "xyz");
    assertThat(far.code()).isEqualTo(3);
    assertThat(far.err()).contains("xyz", directory.toString(), "sync-diag list");
  }

  @Test
  void aPartOfAnIdLeadsToTheWholeId() {
    points.completed("phase1_complete");
    assertThat(tool.run("diagnose", "phase1").err()).contains("did you mean \"phase1_complete\"?");
  }

  @Test
  void aTypoIsRecognizedAfterACleanup() {
    points.completed("build");
    tool.run("cleanup");
    assertThat(tool.run("diagnose", "biuld").err()).contains("did you mean \"build\"?");
  }

  @Test
  void anUnreadableJournalExitsWith4() throws IOException {
    points.ready("p").unreadable("broken");
    Ran ran = tool.run("diagnose", "broken");
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.err()).contains("broken.jsonl");
  }

  @Test
  void aJournalWithOnlyDamagedRecordsExitsWith4() throws IOException {
    points.ruined("p");
    Ran ran = tool.run("diagnose", "p");
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.lines().get(0)).isEqualTo("Store: " + directory);
    assertThat(ran.lines().get(2)).isEqualTo("p  cannot be read");
    assertThat(ran.out())
        .contains(
            "p.jsonl: the record at byte 1 ",
            "p.jsonl: the record at byte 11 ",
            "Find and stop the program");
    assertThat(ran.lastLine()).isEqualTo("UNHEALTHY: 2 errors");
    Ran plain = tool.run("diagnose", "p", "-o", "plain");
    assertThat(plain.code()).isEqualTo(4);
    assertThat(plain.lines()).hasSize(3);
    assertThat(plain.lines().get(0)).startsWith("problem\tp\t" + directory);
    assertThat(plain.lines().get(2)).isEqualTo("verdict\tp\tUNHEALTHY\t2\t0");
  }

  @Test
  void aJournalWithOnlyDamagedRecordsHasAllFieldsInJson() throws IOException {
    points.ruined("p");
    Ran ran = tool.run("diagnose", "p", "--json");
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.err()).isEmpty();
    points.ready("q");
    assertThat(ran.json().propertyNames())
        .containsExactlyElementsOf(tool.run("diagnose", "q", "--json").json().propertyNames());
    assertThat(ran.json().get("syncPoint").isNull()).isTrue();
    assertThat(ran.json().get("healthy").asBoolean()).isFalse();
    assertThat(ran.json().get("problems")).hasSize(2);
  }

  @Test
  void otherSyncPointsAreShownBesideADamagedOne() throws IOException {
    points.completed("fine").ruined("p");
    Ran all = tool.run("diagnose", "--all", "--json");
    assertThat(all.code()).isEqualTo(4);
    assertThat(all.json().get("diagnoses")).hasSize(1);
    assertThat(all.json().get("problems")).hasSize(2);
    Ran list = tool.run("list");
    assertThat(list.code()).isEqualTo(4);
    assertThat(list.out()).contains("fine");
    assertThat(list.err().lines()).hasSize(2).allMatch(line -> line.contains("p.jsonl"));
    assertThat(tool.run("force", "p").code()).isEqualTo(4);
    assertThat(tool.run("diagnose", "nowhere").code()).isEqualTo(3);
  }

  @Test
  void allDiagnosesAllSyncPoints() {
    points.completed("fine").timedOut("late").timedOut("later");
    Ran ran = tool.run("diagnose", "--all");
    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.lastLine())
        .isEqualTo("UNHEALTHY: 1 error (already over; nothing is known to be stuck now)");
    JsonNode answer = tool.run("diagnose", "--all", "--json").json();
    assertThat(answer.propertyNames())
        .containsExactly(
            "schemaVersion",
            "store",
            "diagnoses",
            "blockers",
            "causes",
            "failedAgents",
            "problems");
    assertThat(answer.get("diagnoses")).hasSize(3);
    assertThat(answer.get("diagnoses").get(0).propertyNames())
        .containsExactly(
            "syncPoint",
            "healthy",
            "findings",
            "issues",
            "recommendations",
            "participants",
            "problems",
            "causes");
  }

  @Test
  void allExitsWith0IfAllAreHealthy() {
    points.completed("fine").ready("r");
    assertThat(tool.run("--diagnose", "--all").code()).isZero();
    assertThat(tool.run("diagnose", "--all", "-o", "plain").lines())
        .filteredOn(line -> line.startsWith("verdict\t"))
        .hasSize(2)
        .allMatch(line -> line.contains("\tHEALTHY\t"));
  }

  @Test
  void allNamesUnreadableSyncPoints() throws IOException {
    points.damaged("dented").unreadable("broken");
    Ran ran = tool.run("diagnose", "--all", "--json");
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.json().get("diagnoses")).hasSize(1);
    assertThat(ran.json().get("problems")).hasSize(1);
    assertThat(ran.json().get("problems").get(0).get("path").asString()).contains("broken");
  }

  @Test
  void missingAgentsAreShownWithTheirRegistration() {
    points.waiting("p");
    tool.run("register", "B", "-q");
    Ran mistyped = tool.run("diagnose", "p");
    assertThat(mistyped.code()).isEqualTo(1);
    assertThat(mistyped.out())
        .containsPattern("AGENT  ARRIVAL +REGISTRY\na      arrived \\d+s ago +not registered\n")
        .containsPattern("b      missing +never registered\n")
        .contains("! b may be a typo for B: 1 agent waiting for ");

    tool.run("register", "b", "--role", "builds", "-q");
    Ran alive = tool.run("diagnose", "p");
    assertThat(alive.code()).isZero();
    assertThat(alive.out()).containsPattern("b      missing +ALIVE, (working|(no )?progress .*)\n");
    JsonNode agent = tool.run("diagnose", "p", "--json").json().get("participants").get(1);
    assertThat(agent.propertyNames())
        .containsExactly("id", "arrived", "arrivedAt", "neverRegistered", "departedAt", "agent");
    assertThat(agent.get("agent").get("liveness").asString()).isEqualTo("ALIVE");

    tool.run("deregister", "b", "-q");
    Ran left = tool.run("diagnose", "p");
    assertThat(left.code()).isEqualTo(1);
    assertThat(left.out())
        .containsPattern("b      missing +deregistered \\d+s ago\n")
        .contains("! b left without arriving: 1 agent waiting for ");
  }

  @Test
  void anUnreadableRegistryIsAFinding() throws IOException {
    points.waiting("p");
    tool.run("register", "c", "-q");
    Files.writeString(
        directory.resolve("agents/broken.jsonl"), "\n{\"kind\":\"journal\",\"version\":2}\n");
    Ran ran = tool.run("diagnose", "p");
    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.out()).contains("[unreadable-registry]").doesNotContain("never registered");
    assertThat(ran.err()).contains("agents/broken.jsonl");
  }

  @Test
  void withoutAnIdTheWorstCauseIsExplained_andTheOthersAreNamed() {
    points.waiting("p").timedOut("late");
    Ran ran = tool.run("diagnose");
    assertThat(ran.out())
        .containsSubsequence(
            "· b was never seen in this store: late timed out",
            "Make sure that b is running",
            "◐ b has not been seen yet: 1 agent waiting")
        .doesNotContain("a is waiting at p");
    assertThat(ran.code()).isEqualTo(1);
  }

  @Test
  void aRemedyIsRunWithoutAsking() {
    points.waiting("p");
    tool.run("register", "B", "-q");
    assertThat(tool.run("diagnose", "--fix").code()).isEqualTo(2);
    assertThat(tool.run("diagnose", "--fix", "--yes").code()).isZero();
    assertThat(points.synchronizer().getSyncStatus("p").state()).isEqualTo(SyncState.COMPLETED);
  }

  @Test
  void aRemedyIsRunAfterAYes() {
    points.waiting("p");
    tool.run("register", "B", "-q");
    Tool terminal = tool.onTerminal();
    assertThat(terminal.answering("no", "diagnose", "--fix").code()).isEqualTo(1);
    assertThat(points.synchronizer().getSyncStatus("p").open()).isTrue();
    Ran ran = terminal.answering("y", "diagnose", "--fix");
    assertThat(ran.err()).contains(" excuse 'p#1' b\n", "Run it now? [y/N]");
    assertThat(points.synchronizer().getSyncStatus("p").open()).isFalse();
  }
}
