package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.Phases;
import io.agentsync.admin.Reports;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.monitor.MonitorState;
import io.agentsync.cli.monitor.MonitorView;
import io.agentsync.cli.monitor.ScreenSize;
import io.agentsync.cli.monitor.Snapshots;
import io.agentsync.cli.monitor.ViewControls;
import io.agentsync.cli.testing.AnswerSchema;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.AgentEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The screens while ann is waiting for bob in round 2, at the third generation of "write". */
@Tag("needs-time")
class TeamScreensTest {

  private static final String[] PHASES = {"write", "check", "merge"};

  @TempDir Path store;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private AgentSynchronizer sync;
  private Agent bob;
  private Phases ofBob;
  private Tool tool;

  @BeforeEach
  void waitInRound2() throws Exception {
    sync = AgentSynchronizer.builder().store(store).timeout(Duration.ofHours(1)).build();
    tool =
        Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), "COLUMNS", "80", "NO_COLOR", "1"))
            .onTerminal();
    bob = sync.agent("bob").with("ann").join();
    ofBob = bob.joinPhases(PHASES);
    Phases ofAnn = sync.agent("ann").with("bob").join().joinPhases(PHASES);
    for (int i = 0; i < PHASES.length; i++) {
      Future<SyncResult> wait = threads.submit(ofAnn::advance);
      ofBob.advance();
      wait.get();
    }
    Future<SyncResult> aborted = threads.submit(ofAnn::advance);
    awaitAnn();
    sync.abortSync("write", "a generation that is no round");
    SituationMaker.until("ann has noticed the abort", aborted::isDone);
    var _ = threads.submit(ofAnn::advance);
    awaitAnn();
  }

  private void awaitAnn() throws Exception {
    SituationMaker.until("ann is waiting", () -> sync.getSyncStatus("write").open());
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    sync.close();
  }

  private String text(String command) {
    var ran = tool.run(command.split(" ", -1));
    return (ran.out() + ran.err()).replaceAll("\\s+", " ");
  }

  private void crashBob() {
    bob.close();
    assertThat(tool.run("exec", "bob", "--", "sh", "-c", "kill -9 $$").code()).isEqualTo(137);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "diagnose", "diagnose write", "diagnose merge"})
  void aScreenLeadsWithTheTeam(String command) {
    assertThat(text(command))
        .matches("Store: \\S+ Team ann, bob: write in round 2, waiting \\S+ for bob.*");
  }

  @Test
  void theListShowsThePhasesInOrder_withRounds() {
    assertThat(text("list")).containsPattern("ROUND.* write 2 .* check 1 .* merge 1 ");
  }

  private List<String> monitor() {
    Reports reports = InternalAccess.admin(sync).reports();
    Instant now = Instant.now();
    List<AgentEntry> agents = reports.agents().agents();
    MonitorState state =
        MonitorState.of("store")
            .take(
                Snapshots.of(
                    now,
                    reports.survey(),
                    agents,
                    new ProgressReader(reports, now).ofAgents(agents),
                    Optional.empty()));
    TextStyle style = new TextStyle(false, true, OptionalInt.of(80));
    return new MonitorView(state, ViewControls.initial(), now, "", new ScreenSize(80, 24), style)
        .lines();
  }

  @Test
  void theMonitorSelectsThePhaseAtWhichTheTeamIsWaiting() throws Exception {
    ofBob.advance();
    var _ = threads.submit(ofBob::advance);
    SituationMaker.until("bob is waiting", () -> sync.getSyncStatus("check").open());

    assertThat(monitor()).anyMatch(row -> row.startsWith("▸") && row.contains("check"));
  }

  @Test
  void theMonitorShowsTheTeam_andWhatAMemberIsWorkingOn() throws Exception {
    SituationMaker.until(
        "bob's heartbeat says that his wait is over",
        () -> sync.registry().getAgent("bob").orElseThrow().waitingAt().isEmpty());

    assertThat(String.join("\n", monitor()))
        .contains("Team ann, bob: write in round 2", "bob  working on write");
  }

  @ParameterizedTest
  @CsvSource({"list, list", "diagnose, diagnose write"})
  void jsonHasTheTeamAndTheRound(String schema, String command) {
    JsonNode json = tool.run((command + " --json").split(" ", -1)).json();

    new AnswerSchema(schema).assertDescribes(json);
    JsonNode point = json.findParent("team");
    assertThat(List.of(point.get("generation").asInt(), point.get("round").asInt()))
        .containsExactly(3, 2);
    assertThat(point.get("team").get("phases").valueStream().map(JsonNode::asString))
        .containsExactly(PHASES);
  }

  @Test
  void theStatisticsCountACrash() {
    crashBob();

    assertThat(text("stats")).contains("Crashed: bob once");
    JsonNode json = tool.run("stats", "--json").json();
    new AnswerSchema("stats").assertDescribes(json);
    assertThat(json.findValue("crashes").get(0).get("count").asInt()).isOne();
  }

  @Test
  void theRegistryAdvisesRestartingOnlyTheMember() {
    crashBob();

    assertThat(text("registry"))
        .contains("restart bob", "a list that lacks it")
        .doesNotContain("whole team");
  }

  @Test
  void aTeamThatHasStoppedBetweenTwoRoundsShowsTheCompletedOne() {
    sync.close();

    assertThat(text("list")).contains("Team ann, bob: has completed round 1, no member is running");
  }

  @Test
  void aMemberThatWasStoppedIsOnlyToBeRestarted() {
    bob.close();

    assertThat(text("diagnose"))
        .contains("Restart bob unless it is still running. After a restart, it rejoins");
  }

  @Test
  void theCleanupSaysThatAPhaseKeepsItsPosition() {
    assertThat(text("cleanup --older-than 0s --dry-run")).contains("keeps its position");
  }
}
