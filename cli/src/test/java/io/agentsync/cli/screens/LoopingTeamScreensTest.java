package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.Reports;
import io.agentsync.cli.monitor.MonitorState;
import io.agentsync.cli.monitor.MonitorView;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.cli.monitor.ScreenSize;
import io.agentsync.cli.monitor.Snapshots;
import io.agentsync.cli.monitor.StoreChange;
import io.agentsync.cli.monitor.ViewControls;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The screens of a team that uses the same sync points again and again. */
@Tag("needs-time")
class LoopingTeamScreensTest {

  @TempDir Path directory;
  private TestStore store;
  private Tool tool;

  @BeforeEach
  void open() {
    store = new TestStore(directory);
    tool =
        Tool.in(Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "120", "NO_COLOR", "1"))
            .onTerminal();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private PollResult poll() {
    Reports reports = InternalAccess.admin(store.synchronizer()).reports();
    return Snapshots.of(
        Instant.now(),
        reports.survey(),
        reports.agents().agents(),
        ProgressMark.NONE,
        Optional.empty());
  }

  private static MonitorState monitor(PollResult first) {
    return MonitorState.of("store").take(first);
  }

  private static List<String> words(List<StoreChange> changes) {
    return changes.stream().map(it -> it.words().toString()).toList();
  }

  /** Runs a command a while after the first arrival at p. */
  private Ran after(int seconds, String... args) {
    Instant start =
        InternalAccess.admin(store.synchronizer())
            .reports()
            .status("p")
            .status()
            .startedAt()
            .orElseThrow();
    return tool.at(start.plusSeconds(seconds)).run(args);
  }

  private void killWhileWaiting(String agent, String others) throws Exception {
    Process process = start("sync", "p", "--agent", agent, "--with", others, "--timeout", "10m");
    try {
      store.awaitArrival("p", agent);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static void suspend(ProcessHandle process) throws Exception {
    String stop = "kill -STOP $0 && until grep -q '^State:.T' /proc/$0/status; do sleep 0.01; done";
    Process shell = new ProcessBuilder("sh", "-c", stop, Long.toString(process.pid())).start();
    assertThat(shell.waitFor()).isZero();
  }

  private static boolean isSleep(ProcessHandle process) {
    return process.info().arguments().map(List::of).equals(Optional.of(List.of("600")));
  }

  private Process start(String... args) throws IOException {
    return new ProcessBuilder(Tool.command(directory, args))
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  @Test
  void noSummaryCallsADeadAgentWaiting() throws Exception {
    killWhileWaiting("a", "b");

    assertThat(tool.run("list").out()).contains("a died").doesNotContain("agent waiting");
    assertThat(tool.run("stats").out()).doesNotContain("Longest current wait");
    assertThat(tool.run("stats", "-o", "nagios").out()).contains("waiting=0");
  }

  @Test
  void theSurvivorsAreStillWaiting() throws Exception {
    killWhileWaiting("a", "b,c");
    var _ =
        store
            .synchronizer()
            .joinOrCreateSyncPoint("p", "c", Set.of("a", "b", "c"), Duration.ofMinutes(10));
    store.awaitArrival("p", "c");

    assertThat(tool.run("list").out()).contains("1 agent waiting").doesNotContain("2 agents");
    assertThat(tool.run("stats").out()).contains("Longest current wait");
  }

  @Test
  @NeedsProc
  void theRegistrySaysThatAnAgentIsSuspended() throws Exception {
    Process process = start("exec", "a", "--", "sleep", "600");
    try {
      while (process.isAlive()
          && process.descendants().noneMatch(LoopingTeamScreensTest::isSleep)) {
        Thread.sleep(20);
      }
      assertThat(tool.run("registry").out()).doesNotContain("suspended");
      // Like Ctrl-Z, this stops both exec and its command.
      suspend(process.toHandle());
      suspend(
          process.descendants().filter(LoopingTeamScreensTest::isSleep).findAny().orElseThrow());

      assertThat(tool.run("registry").out())
          .containsPattern("! ALIVE.* suspended")
          .contains("1 ALIVE; 1 suspended")
          .doesNotContain("ACTIVE");
    } finally {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly().waitFor();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  void aFewAgentsWithOneRoleAreNamed() {
    AgentSynchronizer sync = store.synchronizer();
    List.of("a", "b").forEach(id -> sync.registry().registerUnattended(id, "Worker", List.of()));
    store.completed("p");
    CompletableFuture<SyncResult> first = sync.joinOrCreateSyncPoint("q", "b", TestStore.AB);
    store.awaitArrival("q", "b");
    sync.joinOrCreateSyncPoint("q", "a", TestStore.AB).join();
    first.join();

    assertThat(tool.run("stats").out()).containsPattern("\na +\\d").doesNotContain("Worker (");
  }

  @Test
  void theNextRoundOfAHealthyTeamIsNoNews() {
    store.completed("p").waiting("p");

    Ran ran = after(1, "list");
    assertThat(ran.out()).contains("SYNCING").doesNotContain("agent waiting");
    assertThat(ran.err()).doesNotContain("diagnose");
  }

  @Test
  void aRoundThatLastsIsExplained() {
    store.completed("p").waiting("p");

    Ran ran = after(60, "list");
    assertThat(ran.out()).contains("1 agent waiting");
    assertThat(ran.err()).contains("diagnose p");
  }

  @Test
  void aRetryIsExplainedImmediately() {
    store.completed("p").timedOut("p").waiting("p");

    assertThat(after(1, "list").out()).contains("1 agent waiting");
  }

  @Test
  void theMonitorReportsEachTimeoutBetweenTwoPollsOnce() {
    store.completed("p");
    MonitorState state = monitor(poll());
    store.timedOut("p").timedOut("p").completed("p");

    state = state.take(poll());
    assertThat(words(state.changes()))
        .extracting(it -> it.split(" ", 2)[0])
        .containsExactly("TIMED_OUT", "TIMED_OUT", "COMPLETED");
    store.completed("p");
    assertThat(words(state.take(poll()).changes()))
        .singleElement()
        .asString()
        .startsWith("COMPLETED");
  }

  @Test
  void theMonitorDoesNotRepeatATimeoutWhenTheNextGenerationIsDeserted() {
    store.timedOut("p");
    store.synchronizer().arrive("p", "x", Set.of("x", "y"), SyncOptions.builder().build());
    MonitorState state = monitor(poll());
    store.synchronizer().withdraw("p", 2, "x");

    assertThat(words(state.take(poll()).changes()))
        .extracting(it -> it.split(" ", 2)[0])
        .containsExactly("x", "ABORTED:");
  }

  @Test
  void aMonitorThatStartsLaterShowsTheTimeout() {
    store.timedOut("p").completed("p");

    assertThat(words(monitor(poll()).log())).first().asString().startsWith("TIMED_OUT");
  }

  @Test
  void threeSyncPointsHaveAHeaderBesideATeam() {
    for (String agent : List.of("a", "b", "c", "d", "e")) {
      store.synchronizer().registry().registerUnattended(agent, "", List.of());
    }
    MonitorState state = monitor(poll());
    for (int round = 0; round < 3; round++) {
      store.completed("p").completed("q").completed("r");
      state = state.take(poll());
    }
    TextStyle style = new TextStyle(false, true, OptionalInt.of(80));

    assertThat(
            new MonitorView(
                    state, ViewControls.initial(), Instant.now(), "", new ScreenSize(80, 24), style)
                .lines())
        .anyMatch(line -> line.contains("WAITING FOR"));
  }

  @Test
  void theMonitorsHeaderCountsInTheWordsOfItsRows() {
    store.timedOut("p").waiting("q");
    store.synchronizer().registry().registerUnattended("b", "", List.of());
    store.synchronizer().registry().updateAgentStatus("b", AgentStatus.ERROR, "out of disk");
    TextStyle style = new TextStyle(false, true, OptionalInt.of(80));

    assertThat(
            new MonitorView(
                    monitor(poll()),
                    ViewControls.initial(),
                    Instant.now(),
                    "",
                    new ScreenSize(80, 24),
                    style)
                .lines())
        .anyMatch(line -> line.startsWith("2 sync points: 1 BLOCKED, 1 TIMED_OUT"))
        .noneMatch(line -> line.contains("SYNCING"));
  }

  @Test
  void aWaitThatNoAgentHasBegunHasNoLength() {
    store.aborted("p", "not needed");

    assertThat(words(monitor(poll()).log()))
        .singleElement()
        .asString()
        .startsWith("ABORTED without");
  }
}
