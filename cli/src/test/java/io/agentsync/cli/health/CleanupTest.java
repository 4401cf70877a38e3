package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class CleanupTest {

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

  private List<String> left() {
    return tool.run("list", "-o", "plain", "--sort", "id")
        .out()
        .lines()
        .map(line -> line.substring(0, line.indexOf('\t')))
        .toList();
  }

  private static List<String> removed(Ran ran) {
    return ran.json()
        .get("removed")
        .valueStream()
        .filter(item -> item.get("kind").asString().equals("syncPoint"))
        .map(item -> item.get("id").asString())
        .toList();
  }

  @Test
  void cleanupRemovesCompletedSyncPoints() {
    points.completed("c").timedOut("e").ready("r").waiting("s");
    Ran ran = tool.run("cleanup");
    assertThat(ran.code()).isZero();
    assertThat(ran.err()).isEmpty();
    assertThat(ran.out())
        .startsWith("Store: " + directory + "\n")
        .containsPattern("moved +sync point +c +generation 1 ended with COMPLETED");
    assertThat(ran.lastLine()).startsWith("Moved to the history: 1 sync point");
    assertThat(left()).containsExactly("e", "r", "s");
  }

  @Test
  void g09_uncollectedGathersAreRemovedOnlyOnRequest() {
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      sync.gathers().deliver("findings", "w1", 1);
    }
    assertThat(tool.run("cleanup", "-o", "plain").out())
        .contains("skipped\tsyncPoint\tfindings\tno lead has collected this gather");
    assertThat(removed(tool.run("cleanup", "--uncollected-older-than", "1h", "--json"))).isEmpty();
    assertThat(removed(tool.run("cleanup", "--uncollected-older-than", "0s", "--json")))
        .containsExactly("findings");
    assertThat(left()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"23,,0", "25,,1", "1,0s,1", "2,1h,1", "25,7d,0"})
  void anUnusedDeclarationIsListedOnceItIsOldEnough(int hours, @Nullable String limit, int listed) {
    Tool later = afterDeclaring(Duration.ofHours(hours));
    Ran ran =
        limit == null
            ? later.run("cleanup", "--json")
            : later.run("cleanup", "--json", "--older-than", limit);

    assertThat(ran.json().get("skipped")).hasSize(listed);
  }

  @Test
  void theAdviceRemovesAnUnusedDeclaration() {
    Tool later = afterDeclaring(Duration.ofDays(2));
    List<String> commands =
        Pattern.compile("sync-diag ([^;\\n]+)")
            .matcher(later.run("cleanup").out())
            .results()
            .map(it -> it.group(1))
            .toList();
    commands.forEach(it -> later.run(it.replace("'", "").split(" ", -1)));

    assertThat(left()).isEmpty();
  }

  @Test
  void aQuietCleanupSaysNothingAboutAnUnusedDeclaration() {
    assertThat(afterDeclaring(Duration.ofDays(2)).run("cleanup", "-q"))
        .isEqualTo(new Ran(0, "", ""));
  }

  private Tool afterDeclaring(Duration age) {
    ManualTime time = new ManualTime();
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder().store(directory).run("r").time(time).build()) {
      sync.createSyncPoint("order", TestStore.AB);
    }
    time.advance(age);
    return tool.by(time);
  }

  @Test
  void manySkippedGathersAreSummarized() {
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder().store(directory).durability(Durability.PROCESS).build()) {
      for (int i = 0; i < 60; i++) {
        sync.gathers().deliver("job-" + i, "w1", 1);
      }
    }
    assertThat(tool.run("cleanup").out()).containsPattern("skipped +sync point +and 58 more");
  }

  @Test
  void stateSelectsWhatIsRemoved() {
    points.completed("c").timedOut("e");
    assertThat(removed(tool.run("cleanup", "--state", "error", "--json"))).containsExactly("e");
    assertThat(left()).containsExactly("c");
    points.timedOut("e");
    assertThat(removed(tool.run("cleanup", "--state", "completed,error", "--json")))
        .containsExactly("c", "e");
    assertThat(left()).isEmpty();
  }

  @Test
  void recentSyncPointsAreKept() {
    points.completed("c");
    assertThat(removed(tool.run("cleanup", "--older-than", "1h", "--json"))).isEmpty();
    assertThat(left()).containsExactly("c");
    assertThat(removed(tool.run("cleanup", "--older-than", "0s", "--json"))).containsExactly("c");
  }

  @Test
  void historyIsDeletedOnRequest() {
    points.completed("c");
    tool.run("cleanup");
    String history = "history/syncpoints/c/1.jsonl";
    assertThat(tool.run("cleanup", "-v").out()).doesNotContain(history);
    assertThat(tool.run("cleanup", "--history-older-than", "1h", "-v").out())
        .doesNotContain(history);
    assertThat(tool.run("cleanup", "--history-older-than", "0s", "--dry-run", "-v").out())
        .containsPattern("would delete +leftover +" + history);
    assertThat(directory.resolve(history)).exists();
    assertThat(tool.run("cleanup", "--history-older-than", "0s", "-v").out())
        .containsPattern("deleted +leftover +" + history);
    assertThat(directory.resolve(history)).doesNotExist();
  }

  /** Leaves a finished job, an agent, and a sync point outside runs, in an idle and a busy run. */
  private void leaveOneOfEach() {
    points.completed("c");
    for (String call :
        List.of(
            "deliver g --job j --agent w",
            "gather g --job j --agent lead --from w",
            "sync ended --run idle --agent a --with a",
            "sync replayable --run busy --agent a --with a",
            "arrive open --run busy --agent a --with a,b --timeout 1h",
            "register old")) {
      assertThat(tool.run(call.split(" ", -1)).code()).as(call).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--dry-run, would delete, would move, Would be deleted, Would be moved to the history",
    "--dry-run=false, deleted, moved, Deleted, Moved to the history"
  })
  void whatTheHistoryDoesNotKeepIsReportedAsDeleted(
      String option, String deleted, String moved, String allDeleted, String allMoved) {
    leaveOneOfEach();
    assertThat(tool.run("cleanup", "--history-older-than=0s", option).out())
        .containsPattern(deleted + " +job +j ")
        .containsPattern(deleted + " +sync point +c ")
        .containsPattern(deleted + " +sync point +ended ")
        .containsPattern(moved + " +sync point +replayable ")
        .contains(allMoved + ": 1 sync point\n", allDeleted + ": 1 job")
        .doesNotContain("past job", "kept");
  }

  @ParameterizedTest
  @CsvSource({"0s, true", "0s, false", "1s, true", "1s, false"})
  void theReasonsSayWhatIsDeleted(String age, boolean dryRun) {
    leaveOneOfEach();
    Ran ran =
        tool.run(
            "cleanup",
            "--history-older-than=" + age,
            "--stale-agents=0s",
            "--dry-run=" + dryRun,
            "--json");
    assertThat(ran.json().get("removed"))
        .filteredOn(it -> it.get("reason").asString().contains("is deleted"))
        .extracting(it -> it.get("id").asString())
        .containsExactlyInAnyOrderElementsOf(
            age.equals("0s") ? List.of("job j", "c", "ended", "old") : List.of());
    assertThat(directory.resolve("runs/idle/history/syncpoints/ended/1.jsonl").toFile().exists())
        .isEqualTo(!dryRun && !age.equals("0s"));
  }

  @Test
  void aRunKeepsItsHistoryWhileItIsInUse() {
    String[] all = {"cleanup", "--state", "completed,error", "--history-older-than", "0s"};
    Path runs = directory.resolve("runs");
    try (AgentSynchronizer run = AgentSynchronizer.builder().store(directory).run("r").build()) {
      run.createSyncPoint("open", TestStore.AB);
      assertThat(tool.run("sync", "step", "--run", "r", "--agent", "a", "--with", "a").code())
          .isZero();
      tool.run(all);
      assertThat(runs.resolve("r/history/syncpoints/step/1.jsonl")).exists();
      run.abortSync("open", "enough");
    }
    points.close();
    tool.run(all);
    tool.run(all);
    assertThat(runs.toFile().list()).containsExactly(".gitignore");
  }

  @Test
  void aDryRunListsTheSame_andChangesNothing() throws IOException {
    points.completed("c").completed("d").timedOut("e");
    String before = snapshot();
    Ran plan = tool.run("cleanup", "--dry-run", "--json");
    assertThat(snapshot()).isEqualTo(before);
    assertThat(plan.json().get("dryRun").asBoolean()).isTrue();
    assertThat(tool.run("cleanup", "--dry-run").lastLine())
        .isEqualTo("Would be moved to the history: 2 sync points");
    assertThat(removed(plan)).isEqualTo(removed(tool.run("cleanup", "--json")));
  }

  @Test
  void aDryRunNamesTheOverdueSyncPointsThatTheCleanupEnds() throws IOException {
    points.overdue("late");
    String[] cleanup = {"cleanup", "--state", "error", "-o", "plain"};
    assertThat(tool.run(Tool.plus(cleanup, "--dry-run")).lines())
        .containsExactly("skipped\tsyncPoint\tlate\tit was overdue and would be ended");
    assertThat(tool.run(cleanup).lines())
        .contains("skipped\tsyncPoint\tlate\tit was overdue and has now been ended");
  }

  @Test
  void jsonHasAllFieldsInOrder() {
    points.completed("c");
    JsonNode answer = tool.run("cleanup", "--json").json();
    assertThat(answer.propertyNames())
        .containsExactly(
            "schemaVersion", "store", "dryRun", "removed", "skipped", "problems", "warnings");
    assertThat(answer.get("removed").get(0).propertyNames())
        .containsExactly("kind", "id", "reason");
  }

  @Test
  void plainPrintsOneLinePerItem() {
    points.completed("c");
    assertThat(tool.run("cleanup", "--dry-run", "-o", "plain").out())
        .isEqualTo("would remove\tsyncPoint\tc\tgeneration 1 ended with COMPLETED\n");
  }

  @Test
  void quietPrintsNothingOnSuccess() {
    points.completed("c");
    assertThat(tool.run("--cleanup", "-q")).isEqualTo(new Ran(0, "", ""));
    assertThat(left()).isEmpty();
    assertThat(tool.run("--cleanup", "-q")).isEqualTo(new Ran(0, "", ""));
  }

  @Test
  void unreadableJournalsAreNamedAndKept() throws IOException {
    points.completed("c").unreadable("broken");
    Ran ran = tool.run("cleanup", "-q");
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.err()).contains("broken.jsonl");
    assertThat(directory.resolve("syncpoints/broken.jsonl")).exists();
    assertThat(left()).isEmpty();
  }

  @Test
  void keptFailuresAreNamed() {
    points.timedOut("z");
    assertThat(tool.run("cleanup").out())
        .contains("Kept 1 failed sync point: z", "--state completed,error")
        .doesNotContain("Nothing to clean up");
  }

  @Test
  void aFailureThatIsTooRecentIsKeptByOlderThan() {
    points.timedOut("z");
    assertThat(tool.run("cleanup", "--state=error", "--older-than=1d").lastLine())
        .endsWith("a shorter --older-than");
  }

  @Test
  void aDirectoryThatIsNoStoreIsKept() throws IOException {
    Files.writeString(directory.resolve("precious"), "text");
    Ran ran = tool.run("cleanup");
    assertThat(ran).isEqualTo(new Ran(0, "Store: " + directory + "\nNothing to clean up\n", ""));
    assertThat(directory.toFile().list()).containsExactly("precious");
  }

  @Test
  void aMissingStoreExitsWith4_andIsNotCreated() {
    Path nowhere = directory.resolve("nowhere");
    Ran ran = tool.run("cleanup", "--store", nowhere.toString());
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.err()).contains("no store at " + nowhere);
    assertThat(tool.run("cleanup", "-q", "--store", nowhere.toString()))
        .isEqualTo(new Ran(4, "", ""));
    assertThat(nowhere).doesNotExist();
  }

  @Test
  void aSecondCleanupExitsWith5() throws IOException {
    points.completed("c");
    tool.run("cleanup", "--state", "error");
    try (FileChannel channel =
            FileChannel.open(directory.resolve("locks/cleanup.lock"), StandardOpenOption.WRITE);
        FileLock lock = channel.lock()) {
      assertThat(lock.isValid()).isTrue();
      Ran ran = tool.run("cleanup");
      assertThat(ran.code()).isEqualTo(5);
      assertThat(ran.out()).isEmpty();
      assertThat(ran.err()).startsWith("sync-diag: ").contains("cleanup.lock");
      assertThat(tool.run("cleanup", "-q")).isEqualTo(new Ran(5, "", ""));
    }
    assertThat(left()).containsExactly("c");
  }

  private String snapshot() throws IOException {
    try (Stream<Path> all = Files.walk(directory.resolve("syncpoints"))) {
      StringBuilder text = new StringBuilder();
      for (Path path : all.sorted().toList()) {
        text.append(path).append(' ').append(Files.getLastModifiedTime(path)).append('\n');
      }
      return text.toString();
    }
  }

  @Test
  void staleAgentsAreRemovedOnRequestOnly() {
    tool.run("register", "quiet", "-q");
    assertThat(tool.run("cleanup").out()).doesNotContain("quiet");
    assertThat(tool.run("cleanup", "--stale-agents").out()).doesNotContain("quiet");
    Ran plan = tool.run("cleanup", "--stale-agents=0s", "--dry-run");
    assertThat(plan.out()).containsPattern("would move +agent +quiet ");
    assertThat(plan.lastLine()).isEqualTo("Would be moved to the history: 1 agent");
    Ran ran = tool.run("cleanup", "--stale-agents=0s", "--json");
    assertThat(ran.code()).isZero();
    assertThat(ran.json().get("removed").valueStream())
        .filteredOn(item -> item.get("kind").asString().equals("agent"))
        .singleElement()
        .satisfies(item -> assertThat(item.get("id").asString()).isEqualTo("quiet"));
    assertThat(tool.run("registry").err()).startsWith("No agents in ");
  }
}
