package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.live.PolledMonitor;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.ManualTime;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The monitor without a terminal. */
@Tag("needs-time")
class MonitorTest {

  private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{3})?Z";

  @TempDir Path directory;

  private Ran run(String... options) {
    return Tool.on(directory)
        .run(Tool.plus(new String[] {"monitor", "--interval", "100ms"}, options));
  }

  @Test
  void theMonitorPrintsTheState_thenOneLinePerRead() {
    try (TestStore points = new TestStore(directory)) {
      points.completed("done").waiting("stuck");
      Ran ran = run("--count", "2");
      assertThat(ran.code()).isZero();
      assertThat(ran.err()).isEmpty();
      assertThat(ran.lines()).hasSize(5);
      assertThat(ran.lines().get(0)).matches(TIME + "  watching " + directory);
      assertThat(ran.lines().get(1)).matches(TIME + "  done #1  COMPLETED \\(2/2\\)");
      assertThat(ran.lines().get(2)).matches(TIME + "  stuck #1  SYNCING \\(1/2\\), waiting for b");
      assertThat(ran.lines().subList(3, 5))
          .allMatch(line -> line.matches(TIME + "  2 sync points: 1 SYNCING, 1 COMPLETED"));
      assertThat(run("--count", "2", "-q").lines()).hasSize(2);
    }
  }

  @Test
  void jsonPrintsOneObjectPerLine() {
    try (TestStore points = new TestStore(directory)) {
      points.waiting("stuck");
      Ran ran = run("--count", "1", "-o", "jsonl");
      List<JsonNode> objects = ran.lines().stream().map(JsonMapper.shared()::readTree).toList();
      assertThat(objects).hasSize(3);
      assertThat(objects.get(0).get("event").asString()).isEqualTo("began");
      assertThat(objects.get(0).get("store").asString()).isEqualTo(directory.toString());
      assertThat(objects.get(1).propertyNames())
          .containsExactly(
              "schemaVersion",
              "at",
              "event",
              "id",
              "run",
              "generation",
              "agents",
              "message",
              "syncPoint",
              "problem");
      assertThat(objects.get(1).get("event").asString()).isEqualTo("found");
      assertThat(objects.get(1).get("syncPoint").get("missing").toString()).isEqualTo("[\"b\"]");
      assertThat(objects.get(2).get("event").asString()).isEqualTo("tick");
      assertThat(objects.get(2).get("id").isNull()).isTrue();
      assertThat(objects.get(2).get("byState").get("SYNCING").asInt()).isEqualTo(1);
      assertThat(run("--count", "1", "--json").lines()).hasSize(3);
    }
  }

  @Test
  void plainHasTabs() {
    try (TestStore points = new TestStore(directory)) {
      points.waiting("stuck");
      assertThat(run("--count", "1", "-o", "plain").lines())
          .allSatisfy(line -> assertThat(line.split("\t")).hasSize(7));
    }
  }

  @Test
  void aDumbTerminalGetsLinesWithoutEscapes() {
    try (TestStore points = new TestStore(directory)) {
      points.waiting("stuck");
      Map<String, String> dumb = Map.of("AGENT_SYNC_STORE", directory.toString(), "TERM", "dumb");
      Ran ran = Tool.in(dumb).onTerminal().run("--monitor", "--count", "1");
      assertThat(ran.code()).isZero();
      assertThat(ran.out()).contains("stuck #1").doesNotContain("\u001b");
    }
  }

  @Test
  void aMissingDefaultStoreIsEmpty() {
    Path home = directory.resolve("state");
    Ran ran = Tool.in(Map.of("XDG_STATE_HOME", home.toString())).run("monitor", "--count", "1");
    assertThat(ran.code()).isZero();
    assertThat(ran.out())
        .matches(TIME + "  watching " + home + "/agent-sync\n" + TIME + "  no sync points\n");
    assertThat(home).doesNotExist();
  }

  @Test
  void aMissingNamedStoreExitsWith4() {
    Ran ran = Tool.in(Map.of()).run("--store", directory + "/none", "monitor", "--count", "1");
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.err()).contains("no store at");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSkippedGenerationsOfANewSyncPointAreCounted(boolean usedBeforeACleanup) {
    ManualTime time = new ManualTime();
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(directory).time(time).build()) {
      Runnable pass = () -> sync.joinOrCreateSyncPoint("p", "a", Set.of("a")).join();
      if (usedBeforeACleanup) {
        pass.run();
        sync.cleanupSyncPoint("p");
      }
      PolledMonitor monitor = new PolledMonitor(sync, time, "true");
      monitor.poll();
      Collections.nCopies(5, pass).forEach(Runnable::run);
      monitor.poll();

      assertThat(monitor.changes()).singleElement().asString().contains("; 4 earlier generations");
    }
  }

  /** Changes the store after the first read has been printed. */
  private Ran runWhile(IoAction meanwhile, String... options) {
    StringBuilder kept = new StringBuilder();
    OutputStream out =
        new OutputStream() {
          private int lines;

          @Override
          public void write(int b) throws IOException {
            kept.append((char) b);
            if (b == '\n' && ++lines == 2) {
              meanwhile.run();
            }
          }
        };
    Ran ran =
        Tool.on(directory)
            .runInto(out, Tool.plus(new String[] {"monitor", "--interval", "100ms"}, options));
    return new Ran(ran.code(), kept.toString(), ran.err());
  }

  /** An action that may fail. */
  private interface IoAction {
    void run() throws IOException;
  }

  @Test
  void aTemporarilyUnreadableStoreIsReported() throws IOException {
    try (TestStore points = new TestStore(directory)) {
      points.waiting("stuck");
      Path journals = directory.resolve("syncpoints");
      Path aside = directory.resolve("aside");
      Ran ran =
          runWhile(
              () -> {
                Files.move(journals, aside);
                Files.writeString(journals, "in the way");
              },
              "--count",
              "3");
      assertThat(ran.code()).isEqualTo(4);
      assertThat(ran.out())
          .contains("syncpoints", "cannot read the store")
          .doesNotContain("no sync points", "cleaned up");
      Files.delete(journals);
      Files.move(aside, journals);
      assertThat(run("--count", "1").code()).isZero();
    }
  }

  @Test
  void aVanishedStoreIsReported() throws IOException {
    Path elsewhere = directory.resolveSibling(directory.getFileName() + "-moved");
    Ran ran = runWhile(() -> Files.move(directory, elsewhere), "--count", "2");
    Files.move(elsewhere, directory);
    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.out()).contains("the store no longer exists");
  }

  @Test
  void changesArePrinted() {
    try (TestStore points = new TestStore(directory)) {
      points.waiting("p");
      Ran ran = runWhile(() -> points.aborted("q", "for a reason").completed("r"), "--count", "3");
      assertThat(ran.out()).contains("q #1  ABORTED without", ": for a reason", "r #1  COMPLETED");
    }
  }

  @Test
  void aDurationInSecondsEndsIt() {
    long start = System.nanoTime();
    assertThat(run("--monitor-duration", "1").code()).isZero();
    assertThat(System.nanoTime() - start).isGreaterThan(900_000_000L);
    assertThat(run("--monitor-duration=300ms").code()).isZero();
    assertThat(run("--monitor-duration", "0").code()).isEqualTo(2);
  }

  @Test
  void aCommandIsRunOncePerCause() throws IOException {
    Path told = directory.resolveSibling(directory.getFileName() + "-told");
    String command = "echo \"$CAUSE_KIND $CAUSE_SYNC_POINTS $CAUSE\" >> " + told;
    try (TestStore points = new TestStore(directory)) {
      points.timedOut("late").timedOut("later");
      assertThat(run("--count", "3", "--notify", command).code()).isZero();
    }
    String cause = Tool.on(directory).run("--json").json().at("/causes/0/message").asString();
    assertThat(Files.readAllLines(told)).containsExactly("NEVER_STARTED late later " + cause);
    Files.delete(told);
  }

  @Test
  void aFailingCommandIsReported() {
    try (TestStore points = new TestStore(directory)) {
      points.timedOut("late");
      assertThat(run("--count", "1", "--notify", "exit 7").err())
          .startsWith(
              "sync-diag: the --notify command failed with exit code 7. It will be tried again")
          .hasLineCount(1);
    }
  }
}
