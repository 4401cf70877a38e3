package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathers;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code stats --check --changes} prints, and so what cron mails. */
@Tag("needs-time")
class ChangesTest {

  private static final String[] CHECK = {"stats", "--check", "--changes"};
  private static final Ran NOTHING = new Ran(0, "", "");

  @TempDir Path directory;
  private Path store;
  private Path state;
  private Tool tool;

  @BeforeEach
  void nothingWasToldYet() {
    store = directory.resolve("store");
    state = directory.resolve("state");
    tool = tool(store);
  }

  private Tool tool(Path of) {
    return Tool.in(Map.of("AGENT_SYNC_STORE", of.toString(), "XDG_STATE_HOME", state.toString()));
  }

  private Ran check() {
    return tool.run(CHECK);
  }

  private Path memory() throws IOException {
    try (Stream<Path> files = Files.list(state.resolve("sync-diag"))) {
      return files.filter(file -> file.toString().endsWith(".json")).findFirst().orElseThrow();
    }
  }

  @Test
  void aFailedSyncPointIsToldOnce_withStoreAgentAndCommand() {
    try (TestStore points = new TestStore(store)) {
      points.timedOut("deploy");
      Ran first = check();
      assertThat(first.code()).isEqualTo(1);
      assertThat(first.lines()).hasSize(3);
      assertThat(first.lines().get(0)).isEqualTo("Store: " + store);
      assertThat(first.lines().get(1))
          .matches("New: sync point deploy: b .*: deploy timed out, \\d+s ago");
      assertThat(first.lines().get(2))
          .isEqualTo("What to do: sync-diag --store " + store + " diagnose deploy");
      assertThat(check()).isEqualTo(new Ran(1, "", ""));
    }
  }

  @Test
  void itsEndIsToldOnce() {
    try (TestStore points = new TestStore(store)) {
      points.timedOut("deploy");
      check();
      points.completed("deploy");
      assertThat(check().out())
          .matches(
              "Store: .*\nResolved: sync point deploy: b .*: deploy timed out \\(COMPLETED .* ago\\)\n");
      assertThat(check()).isEqualTo(NOTHING);
    }
  }

  @Test
  void agentsThatWaitAgainHaveNotSolvedIt() {
    try (TestStore points = new TestStore(store)) {
      points.timedOut("deploy");
      check();
      points.waiting("deploy");
      assertThat(check()).isEqualTo(NOTHING);
    }
  }

  @Test
  void whatACleanupRemovedIsNotCalledSolved() {
    try (TestStore points = new TestStore(store)) {
      points.timedOut("deploy");
      check();
      tool.run("cleanup", "-q", "--state", "error");
      assertThat(check().out())
          .contains("No longer counts: sync point deploy")
          .doesNotContain("Resolved");
      assertThat(check()).isEqualTo(NOTHING);
    }
  }

  @Test
  void anAgentThatWasReportedWithItsWaitIsNeitherNewNorOverAfterACleanup() {
    try (TestStore points = new TestStore(store)) {
      tool.run("register", "b", "-q");
      tool.run("status", "b", "error", "-q");
      points.timedOut("deploy");
      assertThat(check().out()).contains("b has failed").doesNotContain("agent b");
      tool.run("cleanup", "-q", "--state", "error");
      assertThat(check()).isEqualTo(new Ran(1, "", ""));
      tool.run("status", "b", "active", "-q");
      assertThat(check().out()).contains("Resolved: sync point deploy: b has failed");
    }
  }

  @ParameterizedTest
  @CsvSource({"--quiet, 0", "--run=nightly, 0", "--job=nightly, 4"})
  void aMissingStoreIsReportedOnce(String option, int code) {
    String[] check = Tool.plus(CHECK, option);
    Ran first = tool.run(check);
    assertThat(first.code()).isEqualTo(code);
    assertThat(first.out()).contains("New: no store at " + store, "AGENT_SYNC_STORE");
    assertThat(tool.run(check)).isEqualTo(new Ran(code, "", ""));
    assertThat(tool.at(Instant.now().plus(Duration.ofDays(40))).run(check))
        .isEqualTo(new Ran(code, "", ""));
    assertThat(store).doesNotExist();
  }

  @Test
  void aDirectoryWithoutAStoreIsReportedOnce() throws IOException {
    Files.createDirectory(store);
    Ran first = check();
    assertThat(first.code()).isZero();
    assertThat(first.out()).contains("New: no store at " + store);
    assertThat(check()).isEqualTo(NOTHING);
  }

  @Test
  void aMissingDefaultStoreIsReportedOnce() {
    Tool unnamed = Tool.in(Map.of("XDG_STATE_HOME", state.toString()));

    assertThat(unnamed.run(CHECK).out()).contains("New: no store at " + state);
    assertThat(unnamed.run(CHECK)).isEqualTo(NOTHING);
  }

  @Test
  void aMissingStoreThatAppearsIsResolved() {
    check();
    tool.run("register", "a");
    assertThat(check())
        .isEqualTo(new Ran(0, "Store: " + store + "\nResolved: store: did not exist\n", ""));
    assertThat(check()).isEqualTo(NOTHING);
  }

  @Test
  void aStoreThatAppearsAndDisappearsIsReportedAgain() throws IOException {
    check();
    tool.run("register", "a");
    check();
    Files.move(store, directory.resolve("away"));
    Ran gone = check();
    assertThat(gone.code()).isEqualTo(4);
    assertThat(gone.out()).contains("New: no store at " + store);
  }

  @Test
  void aStoreThatWasUnreadableAndIsThenMissingIsReportedAgain() throws IOException {
    Files.writeString(store, "a file");
    assertThat(check().code()).isEqualTo(4);
    Files.delete(store);
    assertThat(check().out()).contains("New: no store at " + store);
  }

  @Test
  void aMistypedJobIsStillAnErrorOnceTheStoreExists() {
    String[] check = Tool.plus(CHECK, "--job", "nigthly");
    tool.run(check);
    tool.run("register", "a", "--job", "nightly");
    assertThat(tool.run(check).code()).isEqualTo(3);
  }

  @Test
  void aFailureThatIsRetriedBeforeTheStoreIsFirstReadIsReported() {
    check();
    String[] gather = {"gather", "g", "--agent", "lead", "--from", "w", "--job", "j"};
    tool.run("deliver", "g", "--agent", "w", "--fail", "HTTP 429", "--job", "j");
    tool.run(gather);
    tool.run("reopen", "--job", "j");
    tool.run("deliver", "g", "--agent", "w", "--job", "j");
    tool.run(gather);
    assertThat(check().out()).contains("HTTP 429", "since retried or cleaned up");
  }

  @Test
  void aReopenedGatherWhoseLeadIsWaitingIsBeingRetried() throws Exception {
    check();
    tool.run("deliver", "g", "--agent", "w", "--fail", "no quota", "--job", "j");
    tool.run("gather", "g", "--agent", "lead", "--from", "w", "--job", "j");
    tool.run("reopen", "--job", "j");
    try (AgentSynchronizer sync = AgentSynchronizer.open(store.toString());
        SyncJob job = sync.job("j")) {
      Gathers gathers = job.synchronizer().gathers();
      var _ = gathers.gather("g", "lead", String.class).from("w").awaitAsync();
      SituationMaker.until(
          "the lead is waiting", () -> !gathers.status("g").orElseThrow().leads().isEmpty());

      assertThat(check().out()).contains("(the wait is being retried, and w is still missing)");
    }
  }

  @Test
  void aStoreThatDisappearsIsAProblem_untilItIsBack() throws IOException {
    Path away = directory.resolve("away");
    try (TestStore points = new TestStore(store)) {
      points.completed("p").timedOut("q");
    }
    check();
    Files.move(store, away);
    Ran gone = check();
    assertThat(gone.code()).isEqualTo(4);
    assertThat(gone.out())
        .contains("New: no store at " + store)
        .endsWith("sync-diag --store " + store + " doctor\n");
    assertThat(check()).isEqualTo(new Ran(4, "", ""));
    Files.move(away, store);
    assertThat(check().lines())
        .hasSize(2)
        .last()
        .asString()
        .isEqualTo("Resolved: store: could not be read");
  }

  @Test
  void anUnreadableSyncPointIsToldOnce_andHidesNoEnd() throws IOException {
    try (TestStore points = new TestStore(store)) {
      points.timedOut("deploy");
      check();
      Path journal = store.resolve("syncpoints/deploy.jsonl");
      Path away = Files.move(journal, directory.resolve("away"));
      points.unreadable("deploy");
      Ran broken = check();
      assertThat(broken.code()).isEqualTo(4);
      assertThat(broken.lines()).hasSize(3);
      assertThat(broken.lines().get(1)).startsWith("New: " + journal + ": ");
      assertThat(check()).isEqualTo(new Ran(4, "", ""));
      Files.delete(journal);
      Files.move(away, journal);
      assertThat(check().lines()).hasSize(2).last().asString().startsWith("Resolved: " + journal);
    }
  }

  @Test
  void whatCouldNotBePrintedIsToldAgain() {
    OutputStream full =
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw new IOException("No space left on device");
          }
        };
    try (TestStore points = new TestStore(store)) {
      points.timedOut("deploy");
      assertThat(tool.runInto(full, CHECK).code()).isEqualTo(4);
      assertThat(check().out()).contains("New: sync point deploy");
    }
  }

  @Test
  void aDamagedMemoryIsTakenForNone() throws IOException {
    try (TestStore points = new TestStore(store)) {
      points.timedOut("deploy");
      check();
      String whole = Files.readString(memory());
      for (String damage :
          List.of(
              "",
              "\0\0\0",
              "{}",
              whole.substring(0, 60),
              whole.replace("\"version\":2", "\"version\":3"),
              whole.replace("\"severity\":\"ERROR\",", ""))) {
        Files.writeString(memory(), damage);
        assertThat(check().out()).as(damage).contains("New: sync point deploy");
        assertThat(check().out()).as("after " + damage).isEmpty();
      }
    }
  }

  @Test
  void withoutAMemoryItSaysSo() throws IOException {
    Files.writeString(state, "a file");
    try (TestStore points = new TestStore(store)) {
      points.completed("p");
      Ran ran = check();
      assertThat(ran.code()).isEqualTo(4);
      assertThat(ran.err())
          .startsWith("sync-diag: --changes cannot save its state: ")
          .contains(state.toString(), "XDG_STATE_HOME");
    }
  }

  @Test
  void aSecondCheckWaitsForTheFirst() throws Exception {
    try (TestStore points = new TestStore(store)) {
      points.timedOut("deploy");
      check();
      Path lock = Path.of(memory() + ".lock");
      CompletableFuture<Ran> second;
      try (FileChannel first = FileChannel.open(lock, StandardOpenOption.WRITE)) {
        assertThat(first.lock().isValid()).isTrue();
        second = CompletableFuture.supplyAsync(this::check);
        assertThat(second)
            .failsWithin(Duration.ofMillis(300))
            .withThrowableOfType(TimeoutException.class);
      }
      assertThat(second.get()).isEqualTo(new Ran(1, "", ""));
    }
  }

  @Test
  void eachStoreRunAndLimitHasItsOwnMemory() {
    try (TestStore points = new TestStore(store);
        TestStore others = new TestStore(directory.resolve("other"))) {
      points.timedOut("deploy");
      others.timedOut("deploy");
      assertThat(check().out()).contains("New: sync point deploy");
      assertThat(tool(directory.resolve("other")).run(CHECK).out())
          .contains("New: sync point deploy");
      assertThat(tool.run(Tool.plus(CHECK, "--warn-after", "1h")).out())
          .contains("New: sync point deploy");
      assertThat(tool.run(Tool.plus(CHECK, "--run", "nightly"))).isEqualTo(NOTHING);
    }
  }

  /** A night in which agents fail to meet, and meet again in the morning. */
  @Test
  void aNightHasTwoMails() {
    Instant evening = Instant.now();
    int mails = 0;
    try (TestStore points = new TestStore(store)) {
      points.completed("fetch");
      for (int check = 0; check < 60; check++) {
        if (check == 1) {
          points.timedOut("deploy");
        }
        if (check == 48) {
          points.completed("deploy");
        }
        Instant now = evening.plus(Duration.ofMinutes(10L * check));
        mails += tool.at(now).run(CHECK).out().isEmpty() ? 0 : 1;
      }
    }
    assertThat(mails).isEqualTo(2);
  }

  @Test
  void aMailHasAtMost20Lines() {
    for (int i = 0; i < 30; i++) {
      tool.run("register", "agent-" + i, "-q");
      tool.run("status", "agent-" + i, "error", "-q");
    }
    assertThat(check().lines()).hasSize(20).contains("and 13 more");
  }

  @Test
  void anUnreadableFileIsNotResolvedWhenItsDirectoryBecomesUnreadable() throws IOException {
    try (TestStore points = new TestStore(store)) {
      points.unreadable("deploy");
    }
    check();
    Files.move(store.resolve("syncpoints"), directory.resolve("away"));
    Files.createSymbolicLink(store.resolve("syncpoints"), directory.resolve("away"));

    assertThat(check().out()).contains("New: ").doesNotContain("Resolved");
  }

  @Test
  void itIsForPeople() {
    assertThat(tool.run(Tool.plus(CHECK, "--json")))
        .isEqualTo(
            new Ran(
                2,
                "",
                "sync-diag: --changes supports only the default output format; remove -o or --json\n"));
  }
}
