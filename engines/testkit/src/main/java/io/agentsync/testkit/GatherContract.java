package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.InputChanges;
import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.CauseKind;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.Durability;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.WorkerFailure.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the behavior of gathers that users rely on, which must be the same on every engine. */
public interface GatherContract extends StoreOfTest {

  /** A result waits in the store for its lead, even after the worker's session has ended. */
  @Test
  default void g02_aWorkerMayDeliverAndLeaveBeforeTheLeadComes() throws Exception {
    try (AgentSynchronizer worker = synchronizer()) {
      assertThat(deliver(worker, "a")).isEqualTo(Status.RECORDED);
    }
    try (AgentSynchronizer sync = synchronizer()) {
      assertThat(lead(sync).from("a").await().values()).isEqualTo(resultsOf("a"));
    }
  }

  /** A waiting lead gets the results of workers that deliver at the same moment. */
  @Test
  default void g02_workersMayDeliverWhileTheLeadWaits() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      Future<Gathered<String>> lead = waiting(sync, "lead", "w0", "w1", "w2");

      assertThat(Parallel.run(3, i -> () -> deliver(sync, "w" + i))).containsOnly(Status.RECORDED);

      assertThat(lead.get().result().outcome()).isEqualTo(SyncOutcome.COMPLETED);
      assertThat(lead.get().values()).isEqualTo(resultsOf("w0", "w1", "w2"));
    }
  }

  /** The delivery that ends a gather notifies the session of each waiting lead. */
  @Test
  default void w01_theLastDeliveryWakesALeadInAnotherSession() {
    assertThat(isNotifiedOfADelivery(Set.of("a"), false)).isTrue();
  }

  /** A lead that takes results as they arrive is notified before the end too. */
  @Test
  default void g13_eachDeliveryWakesAStreamingLead() {
    assertThat(isNotifiedOfADelivery(Set.of("a", "b"), true)).isTrue();
  }

  /** A lead receives a result while other workers are still missing. */
  @Test
  default void g13_aResultReachesTheLeadBeforeTheEnd() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      List<String> received = new CopyOnWriteArrayList<>();
      Future<Gathered<String>> outcome =
          lead(sync).from("a", "b").onResult((worker, result) -> received.add(result)).awaitAsync();

      deliver(sync, "b");
      assertThat(Eventually.so(() -> !received.isEmpty())).isTrue();
      deliver(sync, "a");

      assertThat(outcome.get().success()).isTrue();
      assertThat(received).containsExactly("from b", "from a");
    }
  }

  private boolean isNotifiedOfADelivery(Set<String> workers, boolean streams) {
    JournalName name = SyncSpaces.gather(Records.point("g"));
    Moment now = new ManualTime().now();
    try (AgentSynchronizer sync = synchronizer();
        JournalStore store = Engines.open(location(), Durability.PROCESS);
        Session other = store.openSession(now);
        NotificationListener listener = new NotificationListener(store.notifier(other))) {
      sync.gathers().start("g", "a");
      // All synchronizers of a process share one session, so the lead's record is written by hand.
      GatherPlan plan =
          new GatherPlan(workers, workers.size(), Optional.empty(), Duration.ofDays(3650));
      try (Journal journal = store.open(name).orElseThrow()) {
        Lead lead =
            new Lead(
                "by-hand",
                "lead",
                Optional.of(other.id()),
                plan,
                streams,
                true,
                false,
                Optional.empty(),
                InputChanges.NONE,
                false,
                now);
        journal.append(List.of(SyncRecordCodec.encode(lead)));
      }
      // As a waiting lead does. A notifier that polls checks only the watched spaces.
      listener.watch(name.space());

      deliver(sync, "a");

      return Eventually.so(() -> listener.received(name));
    }
  }

  /** With a number instead of names, the workers are the first to deliver or fail. */
  @Test
  default void g03_expectTakesTheFirstWorkers_failuresIncluded() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      sync.gathers().start("g", "only-started");
      deliver(sync, "c");
      fail(sync, "b");
      deliver(sync, "a");

      Gathered<String> found = lead(sync).expect(2).awaitOutcome();

      assertThat(found.values()).isEqualTo(resultsOf("c"));
      assertThat(found.failures()).containsOnlyKeys("b");
      assertThat(found.status().unexpected()).containsExactly("a");
    }
  }

  /** Leads that ask for the same workers share the results. */
  @Test
  default void g03_twoLeadsShareTheResults() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      Future<Gathered<String>> first = waiting(sync, "first", "a");
      Future<Gathered<String>> second = waiting(sync, "second", "a");

      deliver(sync, "a");

      assertThat(first.get().values()).isEqualTo(second.get().values()).isEqualTo(resultsOf("a"));
    }
  }

  /** A lead that asks for other workers is rejected, and the first lead keeps waiting. */
  @Test
  default void g03_aLeadWithOtherWorkersGetsMismatch() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      Future<Gathered<String>> first = waiting(sync, "first", "a");

      assertThat(lead(sync).from("a", "b").awaitOutcome().result().outcome())
          .isEqualTo(SyncOutcome.MISMATCH);

      deliver(sync, "a");
      assertThat(first.get().values()).isEqualTo(resultsOf("a"));
    }
  }

  /** A gather stays open when the session of its only lead ends. */
  @Test
  default void g03_aLeadThatLeavesEndsNothing() throws Exception {
    try (AgentSynchronizer first = synchronizer()) {
      var _ = waiting(first, "lead", "a");
    }
    try (AgentSynchronizer sync = synchronizer()) {
      assertThat(deliver(sync, "a")).isEqualTo(Status.RECORDED);
      assertThat(lead(sync).from("a").resume().await().values()).isEqualTo(resultsOf("a"));
    }
  }

  /** At the deadline, {@code atLeast} results are enough. */
  @Test
  default void g04_atTheDeadlineEnoughResultsAreASuccess() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      deliver(sync, "a");

      Gathered<String> found =
          lead(sync).from("a", "b").atLeast(1).within(SyncPointContract.SOON).await();

      assertThat(found.result().outcome()).isEqualTo(SyncOutcome.FORCED);
      assertThat(found.values()).isEqualTo(resultsOf("a"));
      assertThat(found.failures().get("b")).returns(Kind.MISSING, WorkerFailure::kind);
    }
  }

  /** A gather that times out still returns the results that it has. */
  @Test
  default void g04_aTimeoutDiscardsNoResult() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      deliver(sync, "a");

      Gathered<String> found =
          lead(sync).from("a", "b").within(SyncPointContract.SOON).awaitOutcome();

      assertThat(found.result().outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
      assertThat(found.values()).isEqualTo(resultsOf("a"));
    }
  }

  /** An operator can force a gather to succeed with the results so far. */
  @Test
  default void g04_anOperatorForces() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      deliver(sync, "a");
      Future<Gathered<String>> lead = waiting(sync, "lead", "a", "b");

      assertThat(sync.forceCompleteSync("g", "enough")).isTrue();

      assertThat(lead.get().result().outcome()).isEqualTo(SyncOutcome.FORCED);
      assertThat(lead.get().values()).isEqualTo(resultsOf("a"));
    }
  }

  /** An operator can abort a gather, which discards no result. */
  @Test
  default void g04_anOperatorAborts() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      deliver(sync, "a");
      Future<Gathered<String>> lead = waiting(sync, "lead", "a", "b");

      assertThat(sync.abortSync("g", "wrong input")).isTrue();

      assertThat(lead.get().result().outcome()).isEqualTo(SyncOutcome.ABORTED);
      assertThat(lead.get().values()).isEqualTo(resultsOf("a"));
    }
  }

  /** An operator can excuse a worker, but only one that is still awaited. */
  @Test
  default void g04_anOperatorExcusesAnAwaitedWorker() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      deliver(sync, "a");
      Future<Gathered<String>> lead = waiting(sync, "lead", "a", "b");

      assertThat(sync.excuseAgent("g", "a", "ill")).isFalse();
      assertThat(sync.excuseAgent("g", "b", "ill")).isTrue();

      assertThat(lead.get().result().outcome()).isEqualTo(SyncOutcome.COMPLETED);
      assertThat(lead.get().failures().get("b")).returns(Kind.EXCUSED, WorkerFailure::kind);
    }
  }

  /** An operator can extend the deadline of a gather. */
  @Test
  default void g04_anOperatorExtends() {
    try (AgentSynchronizer sync = synchronizer()) {
      var _ = waiting(sync, "lead", "a");
      Instant before = status(sync).point().deadline().orElseThrow();

      assertThat(sync.extendSync("g", Duration.ofHours(1), "a long search")).isTrue();

      assertThat(status(sync).point().deadline()).contains(before.plus(Duration.ofHours(1)));
    }
  }

  /** A success replaces the worker's earlier failure, and nothing replaces a success. */
  @Test
  default void g05_theFirstSuccessIsFinal() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      assertThat(fail(sync, "a")).isEqualTo(Status.RECORDED);
      assertThat(deliver(sync, "a")).isEqualTo(Status.RECORDED);
      assertThat(deliver(sync, "a")).isEqualTo(Status.ALREADY_DELIVERED);
      assertThatThrownBy(() -> sync.gathers().deliver("g", "a", "another"))
          .isInstanceOf(InvalidRequestException.class);
      assertThatThrownBy(() -> fail(sync, "a")).isInstanceOf(InvalidRequestException.class);

      assertThat(lead(sync).from("a").await().values()).isEqualTo(resultsOf("a"));
    }
  }

  /** A worker that has started is lost even if it was gone before the lead came. */
  @Test
  default void g06_aStartedWorkerThatLeftBeforeTheLeadCameIsLost() throws Exception {
    try (AgentSynchronizer worker = synchronizer();
        Agent b = worker.agent("b").join()) {
      worker.gathers().start("g", "b");
    }
    try (AgentSynchronizer sync = synchronizer()) {
      deliver(sync, "a");

      Gathered<String> found =
          lead(sync).from("a", "b").lossGrace(SyncPointContract.SOON).awaitOutcome();

      assertThat(found.result().outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
      assertThat(found.values()).isEqualTo(resultsOf("a"));
      assertThat(found.failures().get("b")).returns(Kind.LOST, WorkerFailure::kind);
    }
  }

  /** A delivery after the end is recorded as late, and changes no result. */
  @Test
  default void g07_aDeliveryAfterTheEndIsLate() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      fail(sync, "a");
      lead(sync).from("a").awaitOutcome();

      assertThat(deliver(sync, "a")).isEqualTo(Status.LATE);

      assertThat(status(sync).late()).containsExactly("a");
      assertThat(sync.gathers().result("g", String.class).orElseThrow().values()).isEmpty();
    }
  }

  /** In a run, a restarted lead gets the same results again, with a warning. */
  @Test
  default void g07_inARunARestartedLeadGetsTheSameResults() throws Exception {
    try (AgentSynchronizer first = synchronizerIn("job")) {
      complete(first);
    }
    try (AgentSynchronizer again = synchronizerIn("job")) {
      Gathered<String> found = lead(again).from("a").await();

      assertThat(found.values()).isEqualTo(resultsOf("a"));
      assertThat(found.result().cause().orElseThrow().kind()).isEqualTo(CauseKind.RUN_USED_AGAIN);
    }
  }

  /** The same ID refers to a separate gather in each run. */
  @Test
  default void g07_gathersOfDifferentRunsNeverMix() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      sync.inRun("one").gathers().deliver("g", "a", "first");
      sync.inRun("two").gathers().deliver("g", "a", "second");

      assertThat(lead(sync.inRun("two")).from("a").await().values()).containsEntry("a", "second");
      assertThat(lead(sync.inRun("one")).from("a").await().values()).containsEntry("a", "first");
      assertThat(sync.gathers().status("g")).isEmpty();
    }
  }

  /** Outside a run, a lead that starts after the end is refused. */
  @Test
  default void g07_outsideARunALeadAfterTheEndIsRefused() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      complete(sync);

      assertThatThrownBy(() -> lead(sync).from("a").await())
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageContaining("used only once");
    }
  }

  /** In a run, a restarted team gets its results from the history. */
  @Test
  default void g07_inARunARestartedTeamGetsTheSameResultsAfterACleanup() throws Exception {
    try (AgentSynchronizer first = synchronizerIn("job")) {
      complete(first);
      assertThat(cleanUp(first)).contains("g");
    }
    try (AgentSynchronizer again = synchronizerIn("job")) {
      assertThat(deliver(again, "a")).isEqualTo(Status.ALREADY_DELIVERED);
      assertThatThrownBy(() -> again.gathers().deliver("g", "a", "another"))
          .isInstanceOf(InvalidRequestException.class);
      assertThat(lead(again).from("a").await().values()).isEqualTo(resultsOf("a"));
    }
  }

  /** An ID stays spent after a cleanup, so that no result counts for another gather. */
  @Test
  default void g07_anIdStaysSpentAfterACleanup() throws Exception {
    try (AgentSynchronizer first = synchronizer()) {
      complete(first);
      assertThat(cleanUp(first)).contains("g");
    }
    try (AgentSynchronizer sync = synchronizer()) {
      cleanUp(sync);

      assertThat(deliver(sync, "b")).isEqualTo(Status.LATE);
      assertThatThrownBy(() -> lead(sync).from("b").await())
          .isInstanceOf(InvalidRequestException.class);
    }
  }

  /** An ordinary cleanup keeps a completed gather until a lead has collected it. */
  @Test
  default void g09_aCleanupKeepsResultsThatNoLeadHasCollected() throws Exception {
    try (AgentSynchronizer first = synchronizer()) {
      var _ = waiting(first, "lead", "a");
    }
    try (AgentSynchronizer sync = synchronizer()) {
      deliver(sync, "a");
      assertThat(cleanUp(sync)).doesNotContain("g");

      lead(sync).from("a").resume().await();
      assertThat(cleanUp(sync)).contains("g");
    }
  }

  /**
   * A cleanup that is asked to removes a gather that never had a lead, and its ID is then spent.
   */
  @Test
  default void g09_aCleanupDiscardsUncollectedResultsByAge() {
    try (AgentSynchronizer sync = synchronizer()) {
      deliver(sync, "a");
      sync.cleanup(CleanupOptions.COMPLETED, Duration.ofHours(1));
      assertThat(status(sync).point().open()).isTrue();

      sync.cleanup(CleanupOptions.COMPLETED, Duration.ZERO);

      assertThat(sync.syncPointIds()).isEmpty();
      assertThat(deliver(sync, "b")).isEqualTo(Status.LATE);
    }
  }

  /** A delivery from a worker that the lead did not ask for is reported, and does not count. */
  @Test
  default void g08_anUnexpectedDeliveryIsReported() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      Future<Gathered<String>> lead = waiting(sync, "lead", "a");

      assertThat(deliver(sync, "typo")).isEqualTo(Status.UNEXPECTED);
      deliver(sync, "a");

      assertThat(lead.get().values()).isEqualTo(resultsOf("a"));
      assertThat(lead.get().status().unexpected()).containsExactly("typo");
    }
  }

  /** A gather holds 16 MiB of results, and the first result beyond that becomes a failure. */
  @Test
  default void g10_aResultBeyondSixteenMebibytesIsAFailure() throws Exception {
    // With its quotes, this is 128 KiB of JSON.
    String result = "x".repeat(128 * 1024 - 2);
    try (AgentSynchronizer sync = synchronizer()) {
      for (int i = 0; i < 128; i++) {
        assertThat(sync.gathers().deliver("g", "w" + i, result).status())
            .isEqualTo(Status.RECORDED);
      }
      assertThat(deliver(sync, "last")).isEqualTo(Status.TOO_LARGE);
    }
    try (AgentSynchronizer sync = synchronizer()) {
      Gathered<String> found = lead(sync).expect(129).awaitOutcome();

      assertThat(found.values().values().stream().filter(result::equals).count()).isEqualTo(128);
      assertThat(found.failures()).containsOnlyKeys("last");
    }
  }

  /** The evidence about a missing worker is stored, so a later session can read it. */
  @Test
  default void g11_theEvidenceAboutAMissingWorkerIsStored() throws Exception {
    try (AgentSynchronizer first = synchronizer();
        Agent a = first.agent("a").join()) {
      a.doing("asking the model");
      first.gathers().start("g", "a");
      lead(first).from("a").within(Duration.ofSeconds(3)).awaitOutcome();
    }
    try (AgentSynchronizer sync = synchronizer()) {
      assertThat(status(sync).failures().values())
          .singleElement()
          .satisfies(why -> assertThat(why.cause().orElseThrow().agents()).containsExactly("a"));
    }
  }

  private static Gathering<String> lead(AgentSynchronizer sync) {
    return sync.gathers().gather("g", "lead", String.class);
  }

  /** Starts a lead on another thread, and returns once its record is in the journal. */
  private static Future<Gathered<String>> waiting(
      AgentSynchronizer sync, String lead, String... workers) {
    FutureTask<Gathered<String>> call =
        new FutureTask<>(
            sync.gathers().gather("g", lead, String.class).from(workers)::awaitOutcome);
    Threads.daemon("testkit-lead", call).start();
    assertThat(
            Eventually.so(() ->
                sync.gathers().status("g").filter(it -> it.leads().contains(lead)).isPresent()))
        .as("%s is waiting", lead)
        .isTrue();
    return call;
  }

  private static List<String> cleanUp(AgentSynchronizer sync) {
    return sync.cleanup(CleanupOptions.COMPLETED).removed().stream()
        .map(CleanupReport.Item::id)
        .toList();
  }

  private static void complete(AgentSynchronizer sync) throws InterruptedException {
    deliver(sync, "a");
    lead(sync).from("a").await();
  }

  private static Status deliver(AgentSynchronizer sync, String worker) {
    return sync.gathers().deliver("g", worker, "from " + worker).status();
  }

  private static Status fail(AgentSynchronizer sync, String worker) {
    return sync.gathers().fail("g", worker, WorkerFailure.reported("no quota")).status();
  }

  private static Map<String, String> resultsOf(String... workers) {
    return Stream.of(workers).collect(Collectors.toMap(name -> name, name -> "from " + name));
  }

  private static GatherStatus status(AgentSynchronizer sync) {
    return sync.gathers().status("g").orElseThrow();
  }
}
