package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.StoredCauses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The cause of a wait reaches its agents, and stays what it was (SP-21). */
@Timeout(120)
@Tag("needs-time")
class StoredCausesTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @TempDir Path directory;
  private final ManualTime time = new ManualTime();
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.builder().store(directory).time(time).build();
    sync.registry().registerUnattended("b", "", List.of());
    sync.registry().updateAgentStatus("b", AgentStatus.ACTIVE, "compiling");
    time.advance(Duration.ofSeconds(12));
    sync.registry().updateAgentStatus("b", AgentStatus.ERROR, "exit code 7");
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private CompletableFuture<SyncResult> waitForB() {
    CompletableFuture<SyncResult> result =
        sync.joinOrCreateSyncPoint("p", "a", Set.of("b"), TIMEOUT);
    awaitArrival();
    return result;
  }

  private SyncResult timeOut() {
    CompletableFuture<SyncResult> result = waitForB();
    time.advance(TIMEOUT);
    return result.join();
  }

  @Test
  void sp21_theExceptionNamesAgentReasonEvidenceAndNextStep_inThreeLines() {
    assertThat(new SyncFailedException(timeOut()).getMessage())
        .hasLineCount(3)
        .contains("b died", "exit code 7", "after running for 12s", "compiling", "Restart b");
  }

  @Test
  void sp21_theCauseOutlivesItsAgent_aCleanup_andAnHour() {
    Cause told = timeOut().cause().orElseThrow();
    sync.registry().registerUnattended("b", "", List.of());
    sync.registry().deregisterAgent("b");
    sync.cleanupSyncPoint("p");
    time.advance(Duration.ofHours(1));

    assertThat(sync.diagnoseSyncIssues("p").causes())
        .extracting(Cause::evidence)
        .containsExactly(told.evidence());
  }

  @Test
  void sp21_anEndWithoutACauseIsExplainedByWhatWasKnownAtItsDeadline() throws IOException {
    Cause told = timeOut().cause().orElseThrow();
    Path journal = directory.resolve("syncpoints/p.jsonl");
    StoredCauses.copyWithout(journal, journal.resolveSibling("old.jsonl"));
    time.advance(Duration.ofSeconds(1));
    sync.registry().deregisterAgent("b");

    assertThat(sync.diagnoseSyncIssues("old").causes())
        .extracting(Cause::evidence)
        .containsExactly(told.evidence());
  }

  @Test
  void sp21_aCallThatHasNoCausePointsToDiagnose() throws Exception {
    copyTimeoutWithoutItsCause();

    SyncResult result = sync.awaitSyncPoint("old", 1, TIMEOUT).orElseThrow();

    assertThat(String.join(" ", result.cause().orElseThrow().summary()))
        .contains("no time to look", "sync-diag diagnose 'old#1'")
        .doesNotContain("exec");
  }

  @Test
  void sp21_diagnoseFindsTheDeathThatTheCallHasMissed() throws Exception {
    copyTimeoutWithoutItsCause();

    assertThat(sync.diagnoseSyncIssues("old", 1).causes())
        .extracting(Cause::kind)
        .containsExactly(CauseKind.DIED);
  }

  /** Once the next generation is open, it is too late for a call to look for the cause. */
  private void copyTimeoutWithoutItsCause() throws IOException {
    timeOut();
    sync.arrive("p", "a", Set.of("b"), SyncOptions.none());
    Path journal = directory.resolve("syncpoints/p.jsonl");
    StoredCauses.copyWithout(journal, journal.resolveSibling("old.jsonl"));
  }

  @Test
  void sp21_whileAgentsWait_anUrgentCauseIsToldOnce() {
    List<Cause> told = new CopyOnWriteArrayList<>();
    CompletableFuture<SyncResult> result = waitForB();
    InternalAccess.admin(sync)
        .scriptWaits()
        .tellingCauses(
            "p",
            found -> told.add(found.toCause()),
            _ -> {},
            () -> {
              while (!result.isDone()) {
                time.advance(TIMEOUT.dividedBy(4));
                // Each operation lets the worker look.
                sync.withdraw("p", 1, "b");
              }
              return result.join();
            });

    assertThat(told).extracting(Cause::kind).containsExactly(CauseKind.DIED);
  }

  @Test
  @Timeout(20)
  void sp21_inALargeStore_aDeadlockAtAnOldSyncPointIsReportedAtTheNextCheck() throws IOException {
    sync.arrive("old", "x", Set.of("x"), SyncOptions.none());
    for (int i = 0; i < 5_000; i++) {
      Files.copy(
          directory.resolve("syncpoints/old.jsonl"),
          directory.resolve("syncpoints/" + i + ".jsonl"));
    }
    waitFor(Set.of("b", "c"));
    listenFor(1);
    List<CauseKind> told = new CopyOnWriteArrayList<>();

    var _ = sync.joinOrCreateSyncPoint("old", "c", Set.of("a"), Duration.ofDays(30));
    InternalAccess.admin(sync)
        .scriptWaits()
        .tellingCauses(
            "p",
            found -> told.add(found.kind()),
            _ -> {},
            () -> {
              tickUntil(() -> told.contains(CauseKind.DEADLOCK));
              return told;
            });

    assertThat(told).containsOnlyOnce(CauseKind.DEADLOCK);
  }

  @Test
  void sp21_aSecondCauseIsToldToo() {
    sync.registry().registerUnattended("c", "", List.of());
    sync.registry().updateAgentStatus("c", AgentStatus.ERROR, "no paper");
    waitFor(Set.of("b", "c"));

    assertThat(listenFor(2)).flatExtracting(Cause::agents).containsExactlyInAnyOrder("b", "c");
  }

  @Test
  void sp21_aLaterListenerIsToldACauseThatLasts() {
    waitFor(Set.of("b"));
    listenFor(1);

    assertThat(listenFor(1)).extracting(Cause::kind).containsExactly(CauseKind.DIED);
  }

  @Test
  void sp21_aLossHasTheCauseOfTheLostAgent() {
    sync.registry().registerUnattended("c", "", List.of());
    SyncOptions options =
        SyncOptions.builder().timeout(Duration.ofDays(30)).lossGrace(Duration.ofMillis(1)).build();
    CompletableFuture<SyncResult> result =
        sync.joinOrCreateSyncPoint("p", "a", Set.of("b", "c"), options);
    awaitArrival();
    listenFor(1);
    sync.registry().deregisterAgent("c");
    tickUntil(result::isDone);

    assertThat(result.join().cause().orElseThrow().agents()).containsExactly("c");
  }

  @Test
  void collectingTheOutcomeOfAnArrivalIsNoSecondUseOfTheRun() {
    try (AgentSynchronizer run =
        AgentSynchronizer.builder().store(directory).time(time).run("r").build()) {
      run.arrive("q", "x", Set.of("y"), SyncOptions.none());
      run.arrive("q", "y", Set.of("x"), SyncOptions.none());

      assertThat(run.joinOrCreateSyncPoint("q", "x", Set.of("y"), TIMEOUT).join().cause())
          .isEmpty();
    }
  }

  private void waitFor(Set<String> agents) {
    var _ = sync.joinOrCreateSyncPoint("p", "a", agents, Duration.ofDays(30));
    awaitArrival();
  }

  private List<Cause> listenFor(int count) {
    List<Cause> told = new CopyOnWriteArrayList<>();
    return InternalAccess.admin(sync)
        .scriptWaits()
        .tellingCauses(
            "p",
            found -> told.add(found.toCause()),
            _ -> {},
            () -> {
              tickUntil(() -> told.size() >= count);
              return told;
            });
  }

  private void awaitArrival() {
    while (sync.listActiveSyncPoints().isEmpty()) {
      Thread.onSpinWait();
    }
  }

  private void tickUntil(BooleanSupplier done) {
    while (!done.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
      time.advance(Duration.ofSeconds(1));
      sync.withdraw("p", 1, "b");
      LockSupport.parkNanos(1_000_000);
    }
  }
}
