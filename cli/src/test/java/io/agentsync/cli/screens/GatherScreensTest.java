package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.monitor.MonitorState;
import io.agentsync.cli.monitor.MonitorView;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.cli.monitor.ScreenSize;
import io.agentsync.cli.monitor.Snapshots;
import io.agentsync.cli.monitor.StoreChange;
import io.agentsync.cli.monitor.ViewControls;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.testing.AnswerSchema;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.report.StoreReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The subcommands that show and repair waits, on gathers. */
@Tag("needs-time")
class GatherScreensTest {

  private static final Path KEPT = Page.ROOT.resolve("cli/src/test/resources/screens/gathers.txt");

  @TempDir private Path parent;
  private Path directory;
  private GatherStore store;
  private Tool pipe;

  @BeforeEach
  void prepare() {
    directory = parent.resolve("store");
    store = new GatherStore(directory);
    pipe = Tool.on(directory).by(ScreenStore.TIME);
  }

  @Test
  void screensMatchTheReviewedFile() throws IOException {
    store.fill();
    List<String> lines = new ArrayList<>();
    for (String command :
        List.of(
            "list", "diagnose findings", "diagnose shards", "diagnose early", "diagnose drafts")) {
      lines.add("$ sync-diag " + command);
      lines.addAll(pipe.run(command.split(" ", -1)).lines());
      lines.add("");
    }
    MonitorState state = MonitorState.of("/srv/store").take(snapshot());
    TextStyle style = new TextStyle(false, true, OptionalInt.of(80));
    lines.add("$ sync-diag monitor");
    lines.addAll(
        new MonitorView(
                state,
                ViewControls.initial(),
                ScreenStore.NOW,
                "every 1s",
                new ScreenSize(80, 24),
                style)
            .lines());
    String text = (String.join("\n", lines) + "\n").replace(directory.toString(), "/srv/store");
    if (Boolean.getBoolean("agentsync.screens.write")) {
      Files.writeString(KEPT, text);
    }
    assertThat(text).isEqualTo(Files.readString(KEPT));
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "diagnose", "diagnose findings", "diagnose drafts", "stats"})
  void screensFitEightyColumns(String command) {
    store.fill();
    Tool terminal =
        Tool.in(Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "80", "NO_COLOR", "1"))
            .by(ScreenStore.TIME)
            .onTerminal();

    assertThat(terminal.run(command.split(" ", -1)).lines())
        .isNotEmpty()
        .allMatch(line -> line.length() <= 80 || line.contains(directory.toString()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"diagnose drafts", "diagnose drafts -v", "explain drafts", "explain -o html"})
  void aFailureMessageStaysText(String command) {
    store.fill();

    String out = pipe.run(command.split(" ", -1)).out();

    assertThat(out).contains("owned").doesNotContain("\u001b", "\u0007", "\nsecond");
    assertThat(command.endsWith("html") ? out : "").doesNotContain("<script>alert");
  }

  @ParameterizedTest
  @CsvSource({
    "list, list",
    "diagnose, diagnose drafts",
    "diagnose-all, diagnose",
    "repair, force findings --dry-run"
  })
  void jsonHasAGatherObject(String schema, String command) {
    store.fill();

    JsonNode json = pipe.run((command + " --json").split(" ", -1)).json();

    new AnswerSchema(schema).assertDescribes(json);
    assertThat(json.findValue("gather").has("succeeded")).isTrue();
  }

  @Test
  void aWorkerThatHasDeliveredIsNotShownAsWaiting() {
    store.lead("boss", Set.of("w1", "w2"), 2, 2).deliver("w1").write("first");
    store.lead("chief", Set.of("w1"), 1, 1).write("second");

    assertThat(pipe.run("list").out()).contains("second").doesNotContain("(at first)");
  }

  @Test
  void g09_uncollectedResultsAreVisibleInABusyStore() {
    store.lead("boss", Set.of("w"), 1, 1).deliver("w").write("forgotten");
    for (int i = 0; i < 60; i++) {
      store.lead("boss", Set.of("w"), 1, 1).deliver("w").collect("boss").write("job-" + i);
    }

    assertThat(pipe.run("list").out())
        .contains("61 COMPLETED", "forgotten: 1 of 1 delivered", "wait forgotten")
        .contains("cleanup --uncollected-older-than")
        .doesNotContain("job-1: ");
  }

  @Test
  void g02_aGatherWithoutALeadIsHealthy() {
    store.deliver("w1").fail("w2", "no luck").write("early");

    assertThat(pipe.run("stats", "--check").code()).isZero();
    assertThat(pipe.run("diagnose", "early").code()).isZero();
  }

  @Test
  void aThousandWorkersDoNotHideOneFailure() {
    store.lead("boss", Set.of(), 1000, 1000).fail("zz", "out of tokens");
    store.deliver(IntStream.range(0, 990).mapToObj(i -> "w" + i).toArray(String[]::new));
    store.write("crowd");

    Ran diagnosis = pipe.run("diagnose", "crowd");

    assertThat(diagnosis.lines()).hasSizeLessThan(40);
    assertThat(diagnosis.out())
        .contains("990 of 1000 delivered, 1 failed", "out of tokens", "(9 unnamed)");
    assertThat(pipe.run("diagnose", "crowd", "-v").lines()).hasSizeGreaterThan(990);
  }

  @Test
  void metricsCountUnnamedWorkersAndUncollectedGathers() {
    store.fill();
    String shards = "{id=\"shards\",store=\"" + directory + "\"} ";

    assertThat(pipe.run("list", "-o", "prometheus").lines())
        .contains(
            "agent_sync_required_agents" + shards + 5,
            "agent_sync_missing_agents" + shards + 3,
            "agent_sync_gather_results" + shards + 2);
    assertThat(pipe.run("stats", "-o", "prometheus").lines())
        .contains("agent_sync_uncollected_gathers{store=\"" + directory + "\"} 2");
  }

  @Test
  void theRegistryShowsTheLeadAsWaitingButNotItsWorkers() {
    store.lead("boss", Set.of("w1", "w2"), 2, 2).deliver("w1").write("g");
    pipe.run("register", "boss");
    pipe.run("register", "w1");

    JsonNode agents = pipe.run("registry", "--json").json().get("agents");

    assertThat(agents.findValues("waitingAt"))
        .map(JsonNode::toString)
        .containsExactly("\"g\"", "null");
  }

  @Test
  void fixDoesNotEndAGatherThatHasNoLeadYet() {
    store.deliver("w1").write("early");

    assertThat(pipe.run("diagnose", "--fix", "--yes").err()).contains("found nothing");
    assertThat(pipe.run("list", "-o", "plain").out()).startsWith("early\tREADY");
  }

  @Test
  void theMonitorsEventsHaveAGatherObject() {
    store.fill();

    List<JsonNode> events =
        pipe.run("monitor", "--count", "1", "-o", "jsonl").lines().stream()
            .map(JsonMapper.shared()::readTree)
            .toList();

    events.forEach(new AnswerSchema("monitor")::assertDescribes);
    assertThat(events).filteredOn(event -> event.path("syncPoint").has("gather")).hasSize(5);
  }

  @Test
  void listFindsAGatherByItsLead() {
    store.fill();

    assertThat(pipe.run("list", "--agent", "counter", "-o", "plain").out())
        .startsWith("shards\t")
        .hasLineCount(1);
  }

  @Test
  void theMonitorLogsWhatWorkersDo() {
    store.lead("boss", Set.of("a", "b", "c"), 3, 1).write("g");
    MonitorState state = MonitorState.of("store").take(snapshot());
    store.deliver("a", "typo").fail("b", "no luck").lose("c").deliver("c").write("g");

    List<StoreChange> changes = state.take(snapshot()).changes();

    assertThat(changes)
        .extracting(change -> change.kind() + ": " + change.words())
        .containsExactly(
            "delivered: a delivered (1/3)",
            "failed: b failed: no luck",
            "failed: c lost: its process has exited",
            "unexpected: typo delivered unexpectedly; check for a typo",
            "ended: PARTIAL after 1s without c: 1 of 3 workers succeeded; the minimum was 1",
            "late: c delivered too late to count");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          force findings           | 0 | Ended the gather findings as FORCED: the wait of boss succeeds, and 3 results are kept; missing: w5.
          abort findings --dry-run | 0 | Would end the gather findings as ABORTED: the wait of boss fails, and 3 results are kept
          abort early              | 0 | no lead is waiting, and 2 results are kept. The ID cannot be used again.
          excuse findings w5       | 0 | Excused w5, which ends the gather findings as PARTIAL
          excuse shards pod-c      | 0 | Excused pod-c from the gather shards; still missing: 2 unnamed workers
          excuse findings w1       | 1 | w1 has already delivered to the gather findings
          excuse findings w4       | 1 | w4 has already failed in the gather findings
          extend findings 5m       | 0 | Extended the gather findings by 5m
          extend early 5m          | 1 | The timeout starts when its lead starts to wait.
          force votes              | 1 | the gather votes has already ended as COMPLETED
          """)
  void repairsSayWhatBecomesOfAGather(String command, int code, String words) {
    store.fill();

    Ran ran = pipe.run(command.split(" ", -1));

    assertThat(ran.out() + ran.err()).contains(words).doesNotContain("generation");
    assertThat(ran.code()).isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sync findings --with w1",
        "sync findings",
        "arrive findings --with w1",
        "arrive findings",
        "withdraw findings#1"
      })
  void g01_anArrivalAtAGatherIsRefused(String command) {
    store.fill();

    Ran ran = pipe.run((command + " --agent w5").split(" ", -1));

    assertThat(ran.err()).contains("findings", "gather");
    assertThat(ran.code()).isEqualTo(2);
  }

  @Test
  void aDirectoryWithOnlyGathersIsSuggestedAsAStore() throws IOException {
    Files.createDirectories(parent.resolve("shared-state/gathers"));
    Tool tool = Tool.in(Map.of("HOME", parent.resolve("home").toString())).inDirectory(parent);

    assertThat(tool.run("list").err()).contains("add --store shared-state");
  }

  private PollResult.Snapshot snapshot() {
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder().store(directory.toString()).time(ScreenStore.TIME).build()) {
      StoreReport survey = InternalAccess.admin(sync).reports().survey();
      return Snapshots.of(ScreenStore.NOW, survey, List.of(), ProgressMark.NONE, Optional.empty());
    }
  }
}
