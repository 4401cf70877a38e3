package io.agentsync.cli.monitor;

import static io.agentsync.cli.monitor.Snapshots.NOW;
import static io.agentsync.cli.monitor.Snapshots.ended;
import static io.agentsync.cli.monitor.Snapshots.failed;
import static io.agentsync.cli.monitor.Snapshots.id;
import static io.agentsync.cli.monitor.Snapshots.open;
import static io.agentsync.cli.monitor.Snapshots.ready;
import static io.agentsync.cli.monitor.Snapshots.seen;
import static io.agentsync.cli.monitor.Snapshots.seenAt;
import static io.agentsync.cli.monitor.Snapshots.troubled;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.monitor.ViewControls.Page;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.TextWrapper;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Participant;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WaitKind;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The screen at a fixed time. */
class MonitorViewTest {

  private static final TextStyle UNICODE = new TextStyle(false, true, OptionalInt.empty());
  private static final TextStyle ASCII = new TextStyle(false, false, OptionalInt.empty());
  private static final TextStyle COLOUR = new TextStyle(true, true, OptionalInt.empty());
  private static final Pattern COLOUR_CODE = Pattern.compile("\u001b\\[\\d+m");

  private static final SyncStatus REVIEW =
      open("review", 7, "coder,planner,reviewer", "coder,planner", 20, 120);

  private static final SyncStatus[] BUSY = {
    open("build", 12, "a,b,c", "a,b", 55, 60),
    ended("deploy", 3, "a,b", "a", SyncOutcome.TIMED_OUT, 200),
    open("embed/batch-7", 1, "w1,w2,w3,w4,w5,w6,w7,w8", "w1", 10, 300),
    open("nightly-merge", 2, "agent-a,agent-b,agent-c,agent-d", "agent-a,agent-b", 96, 60),
    ended("phase0", 41, "x,y", "x,y", SyncOutcome.COMPLETED, 19),
    ready("phase1", "x", "y"),
    REVIEW
  };

  private static MonitorState busy() {
    return MonitorState.of("/srv/agents/shared-state")
        .take(
            seenAt(
                NOW.minusSeconds(40),
                open("build", 12, "a,b,c", "a", 55, 60),
                ended("deploy", 3, "a,b", "a", SyncOutcome.TIMED_OUT, 200),
                open("nightly-merge", 2, "agent-a,agent-b,agent-c,agent-d", "agent-a", 96, 60),
                ended("phase0", 40, "x,y", "x,y", SyncOutcome.COMPLETED, 80)))
        .take(
            seenAt(
                NOW.minusSeconds(1),
                BUSY[0],
                BUSY[1],
                open("embed/batch-7", 1, "w1,w2,w3,w4,w5,w6,w7,w8", "w1,w2", 10, 300),
                BUSY[3],
                BUSY[4],
                BUSY[5],
                BUSY[6]))
        .take(seen(BUSY));
  }

  private static List<String> screen(
      MonitorState state, ViewControls controls, int columns, int rows, TextStyle style) {
    MonitorView view =
        new MonitorView(state, controls, NOW, "every 1s", new ScreenSize(columns, rows), style);
    List<String> lines = view.lines();
    assertThat(lines).hasSize(rows).allMatch(line -> TextWidth.of(bare(line)) <= columns);
    return lines;
  }

  private static String bare(String line) {
    return COLOUR_CODE.matcher(line).replaceAll("");
  }

  private static List<String> screen(MonitorState state, int columns, int rows) {
    return screen(state, ViewControls.initial(), columns, rows, UNICODE);
  }

  private static Participant participant(String agent, boolean arrived) {
    return new Participant(
        agent,
        arrived,
        arrived ? Optional.of(NOW.minusSeconds(20)) : Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  /** Compares a screen with the one that {@code scripts/screens} has written. */
  private static void check(String name, List<String> lines) throws IOException {
    Path file = Path.of("src/test/resources/monitor", name + ".txt");
    String text = String.join("\n", lines) + "\n";
    if (Boolean.getBoolean("agentsync.screens.write")) {
      Files.writeString(file, text);
    }
    assertThat(text).isEqualTo(Files.readString(file));
  }

  @ParameterizedTest
  @CsvSource({"20, 5", "40, 10", "80, 24", "200, 50"})
  void aStoreIsShownInEverySize(int columns, int rows) throws IOException {
    check(columns + "x" + rows, screen(busy(), columns, rows));
  }

  @Test
  void healthyRoundsDoNotPushAFailureOut() {
    MonitorState state =
        MonitorState.of("/srv/agents")
            .take(seen(ended("p", 1, "a,b", "a", SyncOutcome.TIMED_OUT, 0)));
    for (int round = 2; round <= 700; round++) {
      state = state.take(seen(ended("p", round, "a,b", "a,b", SyncOutcome.COMPLETED, 0)));
    }
    assertThat(screen(state, 80, 24))
        .containsSubsequence(
            "12:04:31  p  #1    TIMED_OUT after 2s without b",
            "12:04:31  p  #700  COMPLETED after 2s");
  }

  @Test
  void anOldFailureShowsItsAgeInDays() {
    MonitorState state =
        MonitorState.of("/srv/agents")
            .take(seen(ended("p", 1, "a,b", "a", SyncOutcome.TIMED_OUT, 3 * 86_400)));
    assertThat(screen(state, 80, 24)).contains("3d ago    p  #1  TIMED_OUT after 2s without b");
  }

  @ParameterizedTest
  @CsvSource({"24, copied: sync-diag x", "10, copied"})
  void aCopyDoesNotHideTheKeys(int rows, String confirmation) {
    ViewControls copied = ViewControls.initial().copying(Optional.of("sync-diag x"));
    List<String> lines = screen(busy(), copied, 80, rows, UNICODE);
    assertThat(lines).anyMatch(line -> line.startsWith(confirmation));
    assertThat(lines.get(rows - 1)).contains("q quit", "? help");
  }

  @Test
  void anAsciiTerminalGetsAsciiSymbols() throws IOException {
    List<String> lines = screen(busy(), ViewControls.initial(), 80, 24, ASCII);
    check("80x24-ascii", lines);
    assertThat(String.join("\n", lines)).matches("[\\p{Print}\n]*");
  }

  @Test
  void detailsShowTheFindings() throws IOException {
    HealthProblem finding =
        HealthProblem.finding(
            "missing-agents",
            Severity.INFO,
            "reviewer is missing: 2 of 3 agents have arrived",
            "coder, planner have been waiting for 20s in generation 7",
            Text.of(
                "start reviewer, or let the others continue: ",
                Text.syncDiag(Scope.NONE, "force", "review")),
            Set.of("reviewer"));
    MonitorState state =
        MonitorState.of("/srv/agents/shared-state")
            .take(
                Snapshots.diagnosed(
                    new WaitDiagnosis(
                        WaitStatus.barrier(REVIEW),
                        List.of(
                            participant("coder", true),
                            participant("planner", true),
                            participant("reviewer", false)),
                        List.of(),
                        List.of(finding),
                        List.of(finding),
                        List.of(),
                        Optional.empty(),
                        Map.of()),
                    REVIEW));
    ViewControls details =
        ViewControls.initial().selecting(Optional.of(id("review"))).onto(Page.DETAILS);
    check("details", screen(state, details, 60, 20, UNICODE));
    MonitorView small = new MonitorView(state, details, NOW, "", new ScreenSize(30, 8), UNICODE);
    assertThat(small.range().depth()).isPositive();
    List<String> bottom = screen(state, details.scrolled(small.range().depth()), 30, 8, UNICODE);
    assertThat(String.join(" ", bottom)).contains("force review");
  }

  @Test
  void stuckSyncPointsComeFirst() {
    assertThat(
            new MonitorView(
                    busy(), ViewControls.initial(), NOW, "", new ScreenSize(80, 24), UNICODE)
                .range()
                .shown())
        .extracting(ScopedName::id)
        .containsExactly(
            "nightly-merge", "build", "review", "embed/batch-7", "phase1", "deploy", "phase0");
  }

  @ParameterizedTest
  @CsvSource({"ID,build,review", "AGE,deploy,phase1", "DEADLINE,nightly-merge,phase1"})
  void sortOrdersAreAsNamed(SyncPointOrder order, String first, String last) {
    List<ScopedName> shown =
        new MonitorView(
                busy(),
                ViewControls.initial().sorted(order),
                NOW,
                "",
                new ScreenSize(80, 24),
                UNICODE)
            .range()
            .shown();
    assertThat(shown.get(0)).isEqualTo(id(first));
    assertThat(shown.get(6)).isEqualTo(id(last));
    assertThat(screen(busy(), ViewControls.initial().sorted(order), 80, 24, UNICODE).get(1))
        .endsWith("sorted by " + order.toString() + " · every 1s");
  }

  @Test
  void theRunIsShown() {
    MonitorState state = busy().take(seen(REVIEW, REVIEW.inRun(Optional.of("r7"))));
    assertThat(screen(state, 80, 24))
        .anyMatch(line -> line.contains("review (run r7)"))
        .anyMatch(line -> line.matches(".* SYNCING +review +r7 .*"))
        .anyMatch(line -> line.matches(".* SYNCING +review +- .*"));
    assertThat(screen(state, ViewControls.initial().filtered("r7", false), 80, 24, UNICODE).get(1))
        .startsWith("filter: r7  1 of 2");
  }

  @Test
  void theFilterIsShownAndNarrowsListAndLog() {
    List<String> lines =
        screen(busy(), ViewControls.initial().filtered("PHASE", true), 80, 24, UNICODE);
    assertThat(lines.get(1)).startsWith("filter: PHASE_  2 of 7");
    assertThat(lines)
        .noneMatch(line -> line.contains("build"))
        .anyMatch(line -> line.contains("phase1"));
    assertThat(lines.get(23)).startsWith("Enter apply  Esc clear");
    assertThat(screen(busy(), ViewControls.initial().filtered("nix", false), 80, 24, UNICODE))
        .contains("no sync point matches nix");
  }

  @Test
  void aStoreThatCannotBeReadIsNeverShownAsEmpty() {
    List<String> never =
        screen(MonitorState.of("/srv/agents").take(failed("no permission")), 80, 24);
    assertThat(never.get(1)).startsWith("no data yet");
    assertThat(never.get(2)).isEqualTo("! cannot read the store: no permission");
    List<String> later = screen(busy().take(failed("no permission")), 80, 24);
    assertThat(later.get(1)).startsWith("7 sync points: 1 OVERDUE");
    assertThat(later.get(2))
        .isEqualTo("! cannot read the store: no permission; showing data from 0s ago");
    assertThat(later).anyMatch(line -> line.contains("nightly-merge"));
    List<String> small = screen(busy().take(failed("no permission")), 40, 6);
    assertThat(small.get(1)).startsWith("! cannot read the store: no permission");
    Problem damage = new Problem("/srv/agents/p.jsonl", "is a directory");
    List<String> damaged = screen(MonitorState.of("/srv/agents").take(troubled(damage)), 80, 24);
    assertThat(damaged.get(1)).startsWith("no readable sync points");
    assertThat(damaged.get(2)).isEqualTo("! unreadable: /srv/agents/p.jsonl: is a directory");
  }

  @Test
  void aStoreIsCalledEmptyOnlyAfterItWasRead() {
    assertThat(screen(MonitorState.of("/srv/agents"), 80, 24).get(1)).startsWith("reading...");
    assertThat(screen(MonitorState.of("/srv/agents").take(seen()), 80, 24).get(1))
        .startsWith("no sync points yet");
  }

  @ParameterizedTest
  @CsvSource({"20", "40", "80"})
  void aPauseIsAlwaysShown(int columns) {
    assertThat(screen(busy(), ViewControls.initial().paused(true), columns, 10, UNICODE).get(1))
        .contains("PAUSED");
  }

  @Test
  void theSelectedSyncPointIsAlwaysVisible() {
    SyncStatus[] many = new SyncStatus[100];
    for (int i = 0; i < many.length; i++) {
      many[i] = ready("p%02d".formatted(i), "a");
    }
    MonitorState state = MonitorState.of("/srv/agents").take(seen(many));
    for (int rows : new int[] {5, 6, 9, 12, 24, 60}) {
      for (String name : List.of("p00", "p13", "p50", "p99")) {
        List<String> lines =
            screen(
                state, ViewControls.initial().selecting(Optional.of(id(name))), 80, rows, UNICODE);
        assertThat(lines)
            .as("%s at %d", name, rows)
            .anyMatch(line -> line.startsWith("▸") && line.contains(name));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "p00 | 87 more sync points below",
        "p50 | 38 more sync points above, 49 below",
        "p99 | 87 more sync points above"
      })
  void hiddenRowsAreCounted(String selected, String expected) {
    SyncStatus[] many = new SyncStatus[100];
    Arrays.setAll(many, i -> ready("p%02d".formatted(i), "a"));
    MonitorState state = MonitorState.of("/srv/agents").take(seen(many));
    List<String> lines =
        screen(state, ViewControls.initial().selecting(Optional.of(id(selected))), 80, 23, UNICODE);

    assertThat(lines).filteredOn(line -> line.contains("READY  p")).hasSize(13);
    assertThat(lines).contains("  " + expected);
  }

  @Test
  void nothingIsCalledHiddenIfEverythingFits() {
    assertThat(screen(busy(), 80, 24)).noneMatch(line -> line.contains(" more "));
  }

  @Test
  void aPageSaysThatItContinues() {
    assertThat(screen(busy(), ViewControls.initial().onto(Page.HELP), 80, 10, UNICODE).get(8))
        .isEqualTo("  9 more lines below");
  }

  @Test
  void hiddenCausesAreCounted() {
    assertThat(screen(reviewerDied(5), 80, 24)).contains("  and 2 more causes");
  }

  @Test
  void aSyncPointThatADeadAgentBlocksHasItsOwnMark() {
    assertThat(screen(reviewerDied(1), ViewControls.initial(), 80, 24, ASCII))
        .anyMatch(line -> line.matches("> x BLOCKED +review .*"))
        .anyMatch(line -> line.matches("  ~ SYNCING +build .*"));
  }

  @Test
  void theCommandToCopyIsNotOneThatSpeaksForAnAgent() {
    Action.Target wait = new Action.Target(WaitKind.BARRIER, Scope.NONE, "review", 7);
    MonitorState state =
        reviewerDied(
            1,
            new Advice("Run:", new Action.Heartbeat(Scope.NONE, "reviewer")),
            new Advice("Or run:", new Action.Force(wait)));
    ViewControls controls = ViewControls.initial().selecting(Optional.of(id("review")));
    MonitorView view = new MonitorView(state, controls, NOW, "", new ScreenSize(80, 24), UNICODE);

    assertThat(view.range().remedy()).contains("sync-diag force 'review#7'");
  }

  private static MonitorState reviewerDied(int causes, Advice... advice) {
    Cause died =
        new Cause(
            CauseKind.DIED,
            Severity.ERROR,
            Optional.empty(),
            Set.of("reviewer"),
            REVIEW.arrived(),
            Set.of("review"),
            "review",
            REVIEW.startedAt(),
            false,
            "reviewer died",
            "its process is gone",
            List.of(),
            List.of());
    StoreReport survey =
        StoreReport.ofWaits(
            Snapshots.barriers(BUSY[0], REVIEW),
            List.of(),
            Collections.nCopies(
                causes, Explanation.of(died, Scope.NONE).withAdvice(List.of(advice))),
            List.of());
    return MonitorState.of("/srv/agents")
        .take(Snapshots.of(NOW, survey, List.of(), ProgressMark.NONE, Optional.empty()));
  }

  /**
   * No exception, no line too wide, no row too many. The small size tries every width with two of
   * the heights, which take turns.
   */
  @Test
  void noLineIsWiderThanTheScreen() {
    MonitorState state = busy().take(troubled(new Problem("/x", "東京\u001b[31m".repeat(40)), BUSY));
    int[] heights = {1, 9, 2, 12, 4, 15, 5, 24, 7, 80};
    int turn = 0;
    for (Page page : Page.values()) {
      ViewControls controls =
          ViewControls.initial().selecting(Optional.of(id("review"))).onto(page);
      for (int columns = 1; columns <= 300; columns += columns < 120 ? 1 : 20) {
        for (int i = 0; i < TestSize.of(2, heights.length); i++) {
          screen(state, controls, columns, heights[turn++ % heights.length], COLOUR);
        }
      }
    }
  }

  @Test
  void textFromTheStoreCannotDriveTheTerminal() {
    Problem hostile = new Problem("/srv/\u001b]0;x\u0007", "\u001b[2J\u202e");
    MonitorState state =
        MonitorState.of("/srv/\u001b[2Jagents").take(seen()).take(troubled(hostile));
    String all = String.join("\n", screen(state, 120, 24));
    assertThat(all).doesNotContain("\u001b", "\u0007", "\u202e").contains("\\u001b[2J");
  }

  @Test
  void colorsOnlyRepeatTheWords() {
    List<String> plain = screen(busy(), 80, 24);
    List<String> coloured = screen(busy(), ViewControls.initial(), 80, 24, COLOUR);
    assertThat(coloured.stream().map(MonitorViewTest::bare).map(String::stripTrailing))
        .isEqualTo(plain);
    assertThat(String.join("", coloured)).contains("\u001b[31m! OVERDUE");
  }

  @Test
  void theTableIsThatOfList() {
    List<WaitStatus> points =
        SyncPointOrder.PROBLEMS.sort(Snapshots.barriers(BUSY), List.of(), NOW, true);
    List<String> list = Snapshots.list("", NOW, List.of(), points).table(UNICODE);
    int rows = 1 + points.size();
    assertThat(screen(busy(), 200, 50).subList(3, 3 + rows))
        .map(line -> line.substring("▸ ".length()))
        .isEqualTo(list.subList(2, 2 + rows));
  }

  @Test
  void wideCharactersTakeTwoColumns() {
    assertThat(TextWidth.of("東京 a\u0301")).isEqualTo(6);
    assertThat(ScreenRow.cut("東京都", 4, UNICODE)).isEqualTo("東…");
    assertThat(ScreenRow.cutFront("/srv/東京", 4, UNICODE)).isEqualTo("…京");
    assertThat(TextWrapper.of("  \u001b[31m東京都 und\u001b[0m so", 8))
        .containsExactly("  \u001b[31m東京都\u001b[0m", "  \u001b[31mund\u001b[0m so");
  }
}
