package io.agentsync.internal.inspect.cleanup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.CleanupReport.Item;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.WorkerFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which gathers a cleanup removes, and what is left of them (G-7, G-9). */
@Timeout(60)
class GatherCleanupTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Set<SyncState> ALL = Set.of(SyncState.COMPLETED, SyncState.ERROR);
  private static final CleanupOptions ENDED = new CleanupOptions(Duration.ZERO, ALL, false);

  @TempDir Path store;
  private final ManualClock time = new ManualClock("here");
  private AgentSynchronizer sync;
  private AgentSynchronizer job;

  @BeforeEach
  void open() {
    openAt(time);
  }

  private void openAt(ManualClock clock) {
    sync = AgentSynchronizer.builder().store(store).time(clock).build();
    job = sync.inRun("job");
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void g09_aCollectedGatherIsRemoved() throws Exception {
    collect();

    assertThat(sync.cleanup(CleanupOptions.COMPLETED).removed())
        .containsExactly(
            new Item(Kind.SYNC_POINT, "g", "the gather ended with COMPLETED in run job"));
    assertThat(job.syncPointIds()).isEmpty();
  }

  @Test
  void g09_theUsualOptionsSelectCollectedGathers() throws Exception {
    job.gathers().fail("g", "w1", WorkerFailure.reported("no"));
    lead("w1").awaitOutcome();

    assertThat(sync.cleanup(CleanupOptions.COMPLETED, Duration.ZERO).removed()).isEmpty();
    assertThat(sync.cleanup(new CleanupOptions(HOUR, ALL, false)).removed()).isEmpty();
    assertThat(ids(sync.cleanup(ENDED).removed())).containsExactly("g");
  }

  @Test
  void g07_theResultsOutliveACleanup() throws Exception {
    collect();
    sync.cleanup(ENDED);

    assertThat(lead("w1").await().values()).isEqualTo(Map.of("w1", "one"));
    assertThat(job.awaitSyncPoint("g").payloads()).isEqualTo(Map.of("w1", "one"));
  }

  @Test
  void g07_aDeliveryAfterACleanupIsLateAndBringsNothingBack() throws Exception {
    collect();
    sync.cleanup(ENDED);

    assertThat(job.gathers().deliver("g", "w2", "two").status()).isEqualTo(Status.LATE);
    assertThat(job.syncPointIds()).isEmpty();
  }

  @Test
  void g09_aGatherWithoutALeadIsKeptAndReported() {
    job.gathers().deliver("g", "w1", "one");
    time.advance(HOUR);

    CleanupReport report = sync.cleanup(ENDED);

    assertThat(report.removed()).isEmpty();
    assertThat(report.skipped())
        .extracting(Item::reason)
        .containsExactly("no lead has collected this gather in run job; its last record is 1h old");
  }

  @Test
  void g09_anUncollectedGatherIsRemovedByTheAgeOfItsLastRecord() {
    job.gathers().deliver("g", "w1", "one");
    time.advance(HOUR);
    job.gathers().deliver("g", "w2", "two");
    assertThat(sync.cleanup(ENDED, HOUR).removed()).isEmpty();

    time.advance(HOUR);

    assertThat(ids(sync.cleanup(CleanupOptions.COMPLETED, HOUR).removed())).containsExactly("g");
    assertThat(job.syncPointIds()).isEmpty();
  }

  @Test
  void g09_aGatherStaysWhileItsDeadlineIsRunning() throws Exception {
    leadGivesUp();

    CleanupReport report = sync.cleanup(ENDED, Duration.ZERO);

    assertThat(report.removed()).isEmpty();
    assertThat(job.getSyncStatus("g").state()).isEqualTo(SyncState.SYNCING);
  }

  @Test
  void g09_anOverdueGatherIsEndedAndAgesFromThen() throws Exception {
    leadGivesUp();
    time.advance(HOUR.multipliedBy(3));

    assertThat(sync.cleanup(ENDED, HOUR).removed()).isEmpty();
    assertThat(job.getSyncStatus("g").outcome()).hasValue(SyncOutcome.TIMED_OUT);
    assertThat(ids(sync.cleanup(ENDED, HOUR).skipped())).containsExactly("g");
    time.advance(HOUR);
    assertThat(ids(sync.cleanup(ENDED, HOUR).removed())).containsExactly("g");
  }

  @Test
  void g09_aGatherThatARebootLeftOpenCanBeRemovedAfterItsDeadline() throws Exception {
    leadGivesUp();
    sync.close();
    ManualClock rebooted = new ManualClock("rebooted");
    openAt(rebooted);
    assertThat(ids(sync.cleanup(ENDED, Duration.ZERO).removed())).isEmpty();

    rebooted.advance(HOUR.multipliedBy(3));

    assertThat(ids(sync.cleanup(ENDED, HOUR).removed())).containsExactly("g");
  }

  @Test
  void g09_aDryRunDiscardsNothing() {
    job.gathers().deliver("g", "w1", "one");

    CleanupReport report = sync.cleanup(new CleanupOptions(HOUR, ALL, true), Duration.ZERO);

    assertThat(ids(report.removed())).containsExactly("g");
    assertThat(job.getSyncStatus("g").state()).isEqualTo(SyncState.READY);
  }

  @Test
  void g09_aSingleGatherIsRemovedOnlyOnceItIsCollected() throws Exception {
    leadGivesUp();
    assertThat(job.cleanupSyncPoint("g")).isFalse();
    job.gathers().deliver("g", "w2", "two");
    assertThat(job.cleanupSyncPoint("g")).isFalse();

    lead("w1", "w2").await();

    assertThat(job.cleanupSyncPoint("g")).isTrue();
  }

  @Test
  void g06_anAgentStaysWhileAGatherOfAnyRunAwaitsItsResult() {
    for (String worker : List.of("w1", "w2")) {
      sync.registry().registerAgent(worker, "", List.of());
      job.gathers().start("g", worker);
      sync.registry().deregisterAgent(worker);
    }
    job.gathers().deliver("g", "w2", "two");
    CleanupOptions stale = new CleanupOptions(HOUR, ALL, Optional.of(Duration.ZERO), false);

    CleanupReport report = sync.inRun("other").cleanup(stale);

    assertThat(report.skipped())
        .containsExactly(
            new Item(Kind.AGENT, "w1", "it has started in the open gather g in run job"));
    assertThat(report.removed()).extracting(Item::id).contains("w2").doesNotContain("w1");
    assertThat(sync.registry().cleanupStaleAgents(Duration.ZERO)).isZero();
  }

  @Test
  void w03_anOpenGatherKeepsTheHistoryOfItsRun() throws Exception {
    collect();
    job.meet("step", "a", Set.of("a"));
    job.gathers().deliver("next", "w1", "one");

    sync.cleanup(withoutHistory());

    assertThat(store.resolve("runs/job/history/gathers/g/1.jsonl")).exists();
    assertThat(store.resolve("runs/job/history/syncpoints/step/1.jsonl")).exists();
  }

  @Test
  void j07_aTombstoneStaysAsLongAsTheHistoryAndThenTheRunDisappears() throws Exception {
    collect();
    sync.cleanup(ENDED);
    restart();
    sync.cleanup(ENDED);
    assertThat(job.gathers().deliver("g", "w2", "two").status()).isEqualTo(Status.LATE);
    restart();

    sync.cleanup(withoutHistory());

    assertThat(store.resolve("runs/job")).doesNotExist();
  }

  @Test
  void aNegativeAgeIsRejected() {
    assertThatThrownBy(() -> sync.cleanup(ENDED, HOUR.negated()))
        .isInstanceOf(InvalidRequestException.class);
  }

  private void restart() {
    sync.close();
    time.advance(HOUR);
    open();
  }

  private void collect() throws InterruptedException {
    job.gathers().deliver("g", "w1", "one");
    lead("w1").await();
  }

  private void leadGivesUp() throws InterruptedException {
    job.gathers().deliver("g", "w1", "one");
    Thread lead = new Thread(new FutureTask<>(lead("w1", "w2")::await));
    lead.start();
    while (job.gathers().status("g").orElseThrow().leads().isEmpty()) {
      Thread.sleep(5);
    }
    lead.interrupt();
    lead.join();
    while (!job.gathers().status("g").orElseThrow().leads().isEmpty()) {
      Thread.sleep(5);
    }
  }

  private Gathering<String> lead(String... workers) {
    return job.gathers().gather("g", "lead", String.class).from(workers).within(HOUR);
  }

  private static CleanupOptions withoutHistory() {
    return new CleanupOptions(
        Duration.ZERO, ALL, Optional.empty(), Optional.of(Duration.ZERO), false);
  }

  private static List<String> ids(List<Item> items) {
    return items.stream().filter(it -> it.kind() == Kind.SYNC_POINT).map(Item::id).toList();
  }
}
