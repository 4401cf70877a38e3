package io.agentsync.cli.monitor;

import static io.agentsync.cli.monitor.Snapshots.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.registry.RegistryReport;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.WaitStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The screens at a fixed time, on both sides of the size at which they start to summarize. */
class BusyScreensTest {

  private static final TextStyle STYLE = new TextStyle(false, true, OptionalInt.of(80));

  /** Returns the failures, of which old-1 is the latest, followed by one open sync point. */
  private static List<WaitStatus> points(int failures) {
    List<SyncStatus> points = new ArrayList<>();
    for (int i = failures; i > 0; i--) {
      points.add(Snapshots.ended("old-" + i, 1, "a,b" + i, "a", SyncOutcome.TIMED_OUT, i));
    }
    points.add(Snapshots.open("current", 1, "a,b", "a", 5, 60));
    return points.stream().map(WaitStatus::barrier).toList();
  }

  private static RegistryReport registry(int dead) {
    List<AgentInfo> agents = new ArrayList<>(List.of(agent("running", Liveness.ALIVE, 0)));
    for (int i = 1; i <= dead; i++) {
      agents.add(agent("gone-" + i, Liveness.DEAD, i));
    }
    return new RegistryReport(
        "/s",
        NOW,
        agents.stream().map(Snapshots::entry).toList(),
        ProgressMark.NONE,
        Optional.empty(),
        List.of());
  }

  private static AgentInfo agent(String name, Liveness liveness, int secondsAgo) {
    return new AgentInfo(
        name,
        "",
        AgentStatus.ACTIVE,
        liveness,
        "",
        NOW.minusSeconds(100),
        NOW.minusSeconds(secondsAgo),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Set.of(),
        Map.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void fiftyEndedSyncPointsAreAllListed() {
    assertThat(Snapshots.list("/s", NOW, List.of(), points(50)).table(STYLE))
        .filteredOn(line -> line.startsWith("· TIMED_OUT"))
        .hasSize(50);
  }

  @Test
  void aSummaryOfManyDifferentIdsFitsTheScreen() {
    assertThat(Snapshots.list("/s", NOW, List.of(), points(2000)).table(STYLE))
        .hasSizeLessThan(24)
        .allMatch(line -> line.length() <= 80)
        .anyMatch(line -> line.startsWith("· 1995 older TIMED_OUT  old-6, old-7"));
  }

  @Test
  void theMonitorShowsAnOpenSyncPointAboveTheLatestOfManyFailures() {
    MonitorState state =
        MonitorState.of("/s")
            .take(
                Snapshots.seen(
                    points(51).stream().map(WaitStatus::status).toArray(SyncStatus[]::new)));
    List<String> screen =
        new MonitorView(state, ViewControls.initial(), NOW, "", new ScreenSize(80, 24), STYLE)
            .lines();
    assertThat(String.join("\n", screen)).containsPattern("▸.* current .*\n.* old-1 ");
  }

  @Test
  void fiftyDeadAgentsAreAllListed() {
    assertThat(registry(50).table(STYLE)).filteredOn(line -> line.contains("gone-")).hasSize(50);
  }

  @Test
  void theRegistryShowsRunningAgentsAboveTheLatestOfManyDeadOnes() {
    assertThat(String.join("\n", registry(51).table(STYLE)))
        .containsPattern("running .*\n(.* gone-[1-5] .*\n){5}and 46 more agents .*-o plain");
  }

  @Test
  void theRegistryForProgramsIsComplete() {
    assertThat(registry(51).plain()).hasSize(52);
  }
}
