package io.agentsync.jobs;

import static io.agentsync.testing.JobProcesses.lead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathers;
import io.agentsync.InternalAccess;
import io.agentsync.admin.JobAdmin;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.syncpoint.JobRecord;
import io.agentsync.model.Delivery;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Severity;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.CancelReport;
import io.agentsync.model.report.Stop;
import io.agentsync.model.report.StopWatcher;
import io.agentsync.testing.JobProcesses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Canceling a job, and finding out that work is no longer needed (JOB-5, JOB-6). */
@Timeout(60)
class JobCancelingTest {

  private static final Set<String> TEAM = Set.of("a", "b");

  @TempDir Path directory;
  private JobProcesses jobs;

  @BeforeEach
  void open() {
    jobs = new JobProcesses(directory.resolve("s"));
  }

  @AfterEach
  void close() {
    jobs.close();
  }

  @Test
  void cancelingEndsTheWaitsOfOtherProcesses() throws Exception {
    var barrier = jobs.in("j").joinOrCreateSyncPoint("p", "a", TEAM);
    var gather = lead(jobs.in("j")).awaitAsync();

    assertThat(cancel().ended()).containsExactly("g", "p");
    assertCanceled(barrier.get());
    assertCanceled(gather.get().result());
  }

  @Test
  void anotherJobKeepsWaiting() throws Exception {
    AgentSynchronizer other = jobs.in("other");
    var waiting = other.joinOrCreateSyncPoint("p", "a", TEAM);
    cancel();
    other.meet("p", "b", TEAM);

    assertThat(waiting.get().success()).isTrue();
  }

  @Test
  @Tag("needs-time")
  void aWaitEndsItselfIfTheCancelerWasKilledAfterItsRecord() throws Exception {
    var barrier = jobs.in("j").joinOrCreateSyncPoint("p", "a", TEAM);
    JobJournals.cancel(
        jobs.store,
        "j",
        new JobRecord.Cancel("op", "ops", Optional.empty(), jobs.time.now().wall()));

    assertCanceled(barrier.get());
  }

  @Test
  void anOverdueWaitIsCanceledRatherThanTimedOut() throws Exception {
    jobs.in("j").arrive("p", "a", TEAM, SyncOptions.none());
    jobs.time.advance(Duration.ofHours(1));
    cancel();

    assertThat(jobs.in("j").getSyncStatus("p").outcome()).contains(SyncOutcome.ABORTED);
  }

  @Test
  void laterCallsAreRefusedWithoutARecord() throws Exception {
    cancel();
    var before = jobs.files();
    AgentSynchronizer late = jobs.in("j");

    assertCanceled(late.meet("p", "a", Set.of("a")));
    assertCanceled(late.awaitSyncPoint("p", 1, Duration.ofMinutes(1)).orElseThrow());
    assertCanceled(lead(late).awaitOutcome().result());
    assertThat(late.arrive("p", "a", TEAM, SyncOptions.none()).outcome())
        .contains(SyncOutcome.ABORTED);
    assertThat(late.createSyncPoint("p", TEAM).outcome()).contains(SyncOutcome.ABORTED);
    assertThat(late.gathers().start("g", "a").status()).isEqualTo(Delivery.Status.LATE);
    assertThat(jobs.files()).isEqualTo(before);
  }

  @Test
  void theNextRoundOfABusyAgentIsRefused() throws Exception {
    AgentSynchronizer busy = jobs.in("j");
    busy.meet("p", "a", Set.of("a"));
    cancel();

    assertCanceled(busy.meet("p", "a", Set.of("a")));
  }

  @Test
  void aRefusedLeadSeesTheResultsSoFar() throws Exception {
    jobs.in("j").gathers().deliver("g", "a", "A");
    cancel();

    assertThat(lead(jobs.in("j")).awaitOutcome().values()).isEqualTo(Map.of("a", "A"));
  }

  @Test
  void anObserverStillGetsAnEarlierOutcome() throws Exception {
    jobs.complete("j");
    cancel();

    assertThat(jobs.in("j").awaitSyncPoint("g", 1, Duration.ofMinutes(1)).orElseThrow().success())
        .isTrue();
  }

  @Test
  void aDeliveryIsStillStored() throws Exception {
    Gathers worker = jobs.in("j").gathers();
    worker.start("g", "a");
    cancel();
    worker.deliver("g", "a", "A");

    assertThat(worker.status("g").orElseThrow().late()).containsExactly("a");
  }

  @Test
  void aDeliveryDoesNotDependOnTheJournalsOfItsJob() throws Exception {
    jobs.complete("other");
    Files.writeString(directory.resolve("s/canceled"), "not a directory");
    Gathers worker = jobs.in("j").gathers();

    assertThatThrownBy(() -> worker.start("g", "a")).isInstanceOf(StoreException.class);
    assertThat(worker.deliver("g", "a", "A").status()).isEqualTo(Delivery.Status.RECORDED);
  }

  @Test
  void theCheckIsRepeatedAfterAnOutage() throws Exception {
    cancel();
    AtomicBoolean down = new AtomicBoolean(true);
    AgentSynchronizer late =
        jobs.in("j", call -> failIf(call.equals("readAll") && down.getAndSet(false)));

    assertCanceled(late.meet("p", "a", Set.of("a")));
    assertThat(down).isFalse();
  }

  @Test
  void theFirstCancellationCounts() throws Exception {
    CancelReport first = cancel();
    CancelReport second =
        InternalAccess.admin(jobs.in("j")).job().cancel(Optional.of("again"), false);

    assertThat(first.alreadyCanceled()).isFalse();
    assertThat(second.alreadyCanceled()).isTrue();
    assertThat(second.cancellation()).isEqualTo(first.cancellation());
  }

  @Test
  void aDamagedCancellationIsReportedAndDoesNotCount() throws Exception {
    jobs.write(JobJournals.CANCELED.journal("j"), "{\"kind\":\"cancel\"}");

    assertThat(jobs.outside().checkUp())
        .filteredOn(it -> it.name().equals("jobs"))
        .singleElement()
        .satisfies(it -> assertThat(it.found()).contains("has no \"op\" field"));
    assertThat(cancel().alreadyCanceled()).isFalse();
  }

  @Test
  void cancelingAnUnknownJobCreatesNoStore() throws Exception {
    assertThatThrownBy(
            () -> InternalAccess.admin(jobs.in("j")).job().cancel(Optional.empty(), false))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("no job \"j\"");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aDryRunChangesNothing() throws Exception {
    jobs.in("j").gathers().start("g", "a");
    var before = jobs.files();

    assertThat(InternalAccess.admin(jobs.in("j")).job().cancel(Optional.empty(), true).ended())
        .hasSize(1);
    assertThat(jobs.files()).isEqualTo(before);
  }

  @Test
  void aWatcherKnowsOfACancellationInItsProcessImmediately() throws Exception {
    JobAdmin job = InternalAccess.admin(jobs.in("j")).job();
    StopWatcher watcher = job.watch(Optional.of("g"), stop -> {});
    job.cancelOwn(Optional.empty());

    assertThat(watcher.stop()).contains(Stop.CANCELED);
  }

  @Test
  void onlyTheWatchersOfAGatherAreToldOfItsEnd() throws Exception {
    AgentSynchronizer process = jobs.in("j");
    StopWatcher ofGather = InternalAccess.admin(process).job().watch(Optional.of("g"), stop -> {});
    StopWatcher ofJob = InternalAccess.admin(process).job().watch(Optional.empty(), stop -> {});
    process.gathers().deliver("g", "a", "A");
    lead(process).quorum(1).await();

    assertThat(ofGather.stop()).contains(Stop.GATHER_ENDED);
    assertThat(ofJob.stop()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100_000})
  void aWatcherFindsTheEndOfAGatherInAnotherProcess(int resultLength) throws Exception {
    AgentSynchronizer worker = jobs.in("j");
    CompletableFuture<Stop> told = new CompletableFuture<>();
    StopWatcher watcher =
        InternalAccess.admin(worker).job().watch(Optional.of("g"), told::complete);
    jobs.in("j").gathers().deliver("g", "a", "A".repeat(resultLength));
    JobProcesses.poll(worker);
    assertThat(watcher.stop()).isEmpty();

    lead(jobs.in("j")).quorum(1).await();
    JobProcesses.poll(worker);
    assertThat(told.get()).isEqualTo(Stop.GATHER_ENDED);
  }

  @Test
  void anOutageStopsNoWorker() throws Exception {
    AtomicBoolean down = new AtomicBoolean();
    AgentSynchronizer worker = jobs.in("j", call -> failIf(down.get()));
    StopWatcher watcher = InternalAccess.admin(worker).job().watch(Optional.of("g"), stop -> {});
    down.set(true);
    JobProcesses.poll(worker);
    down.set(false);
    assertThat(watcher.stop()).isEmpty();

    cancel();
    JobProcesses.poll(worker);
    assertThat(watcher.stop()).contains(Stop.CANCELED);
  }

  @Test
  void workersThatStartTogetherShareOneAppend() throws Exception {
    List<String> calls = new CopyOnWriteArrayList<>();
    StoreAdmin admin = InternalAccess.admin(jobs.in("j", calls::add));
    List<Courier> couriers =
        IntStream.range(0, 50)
            .mapToObj(i -> admin.gathers().courier("g", "w" + i, note -> {}))
            .toList();

    assertThat(Courier.startAll(couriers))
        .hasSize(50)
        .allMatch(it -> it.status() == Delivery.Status.RECORDED);
    assertThat(calls).containsOnlyOnce("appendAndRead");
  }

  private CancelReport cancel() {
    return InternalAccess.admin(jobs.in("j")).job().cancelOwn(Optional.of("not needed"));
  }

  private static void failIf(boolean down) {
    if (down) {
      throw new StoreUnreachableException("store", "does not respond", null);
    }
  }

  private static void assertCanceled(SyncResult result) {
    assertThat(result.outcome()).isEqualTo(SyncOutcome.ABORTED);
    assertThat(result.cause().orElseThrow().severity()).isEqualTo(Severity.INFO);
  }
}
