package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.monitor.MonitorState;
import io.agentsync.cli.monitor.MonitorView;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.cli.monitor.ScreenSize;
import io.agentsync.cli.monitor.Snapshots;
import io.agentsync.cli.monitor.ViewControls;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.diagnose.DiagnosesReport;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.cli.render.registry.RegistryReport;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Troubles;
import io.agentsync.testing.ShortPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The screens in all sizes, as {@code scripts/screens} has written them. */
@Tag("needs-time")
class ScreensTest {

  private static final Path KEPT = Page.ROOT.resolve("cli/src/test/resources/screens");
  private static final boolean WRITE = Boolean.getBoolean("agentsync.screens.write");
  private static final String STORE = "/srv/agents/nightly";

  /** A long path would wrap the commands on the screens. */
  @TempDir(factory = ShortPath.class)
  private Path directory;

  @ParameterizedTest
  @ValueSource(ints = {5, 60, 2_000})
  void screensMatchTheReviewedFiles(int points) throws IOException {
    try (AgentSynchronizer store = ScreenStore.of(directory, points)) {
      StoreReport survey = InternalAccess.admin(store).reports().survey();
      StoreReport diagnosis = InternalAccess.admin(store).reports().diagnoseAll();
      List<AgentEntry> agents = InternalAccess.admin(store).reports().agents().agents();
      ProgressMark progress =
          new ProgressReader(InternalAccess.admin(store).reports(), ScreenStore.NOW)
              .ofAgents(agents);
      PollResult.Snapshot seen =
          new PollResult.Snapshot(
              ScreenStore.NOW,
              survey,
              agents,
              progress,
              Optional.empty(),
              Optional.of(diagnosis.tally()),
              Map.of());
      for (ScreenSize size : List.of(size(40, 10), size(80, 24), size(120, 40), size(200, 60))) {
        OptionalInt width = OptionalInt.of(size.columns());
        check(points, size, "", new TextStyle(false, true, width), seen, diagnosis);
        check(points, size, "-ascii", new TextStyle(false, false, width), seen, diagnosis);
        check(points, size, "-color", new TextStyle(true, true, width), seen, diagnosis);
      }
    }
  }

  private static ScreenSize size(int columns, int rows) {
    return new ScreenSize(columns, rows);
  }

  private void check(
      int points,
      ScreenSize size,
      String kind,
      TextStyle style,
      PollResult.Snapshot seen,
      StoreReport diagnosis)
      throws IOException {
    StoreReport survey = seen.report();
    Report list =
        Snapshots.list(
            STORE,
            ScreenStore.NOW,
            survey.all().causes(),
            SyncPointOrder.PROBLEMS.sort(
                survey.points(), survey.all().causes(), ScreenStore.NOW, true));
    Report worst =
        new DiagnosesReport(
            STORE,
            ScreenStore.NOW,
            diagnosis,
            new Troubles(diagnosis.all().causes(), List.of()),
            1,
            diagnosis.diagnoses(),
            seen.progress(),
            false);
    Report registry =
        new RegistryReport(
            STORE, ScreenStore.NOW, seen.agents(), seen.progress(), Optional.empty(), List.of());
    MonitorState state = MonitorState.of(STORE).take(seen);
    List<String> lines = new ArrayList<>();
    lines.addAll(screen("sync-diag list", list.table(style), size));
    lines.addAll(screen("sync-diag diagnose", worst.table(style), size));
    lines.addAll(screen("sync-diag registry", registry.table(style), size));
    lines.addAll(
        screen(
            "sync-diag monitor",
            new MonitorView(state, ViewControls.initial(), ScreenStore.NOW, "every 1s", size, style)
                .lines(),
            size));
    String text = (String.join("\n", lines) + "\n").replace(directory.toString(), STORE);
    Path file = KEPT.resolve("%d-%dx%d%s.txt".formatted(points, size.columns(), size.rows(), kind));
    if (WRITE) {
      Files.createDirectories(KEPT);
      Files.writeString(file, text);
    }
    assertThat(text).isEqualTo(Files.readString(file));
  }

  /** Returns what fits the first screen. */
  private static List<String> screen(String command, List<String> lines, ScreenSize size) {
    List<String> screen = new ArrayList<>();
    screen.add("$ " + command);
    screen.addAll(lines.subList(0, Math.min(lines.size(), size.rows())));
    screen.add("");
    return screen;
  }
}
