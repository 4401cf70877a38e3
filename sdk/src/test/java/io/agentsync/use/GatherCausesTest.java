package io.agentsync.use;

import static io.agentsync.testing.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.InternalAccess;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Finding;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.Remedy;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Why a lead is waiting, and why each of its workers has no result. */
@Timeout(40)
@Tag("needs-time")
class GatherCausesTest {

  private static final Duration LONG = Duration.ofHours(1);
  private static final Duration SHORT = Duration.ofSeconds(1);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private AgentSynchronizer sync;

  @BeforeEach
  void open(@TempDir Path store) {
    sync = AgentSynchronizer.open(store);
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    sync.close();
  }

  @Test
  void theLeadWaitsAndAWorkerThatHasDeliveredDoesNot() throws Exception {
    sync.agent("w1").deliver("g", me -> "done");
    start("w2");
    startLead(lead().from("w1", "w2"));

    SyncDiagnosis found = sync.diagnoseSyncIssues("g");

    assertThat(found.healthy()).isTrue();
    assertThat(found.status().arrived()).containsExactly("w1");
    assertThat(found.causes().get(0).blocked()).containsExactly("lead");
    assertThat(found.causes().get(0).waits()).containsExactly("lead is waiting at g for w2");
    assertThat(found.issues()).contains("w2 has not delivered yet; 1 of 2 workers has delivered");
    assertThat(waitingAgents()).containsExactly("lead");
  }

  @Test
  void aWorkerThatExitsAfterDeliveringHasNotDiedWaiting() throws Exception {
    start("w1");
    sync.gathers().deliver("g", "w1", "done");
    crash("w1");
    startLead(lead().from("w1", "w2"));

    assertThat(sync.causes()).noneMatch(cause -> cause.agents().contains("w1"));
  }

  @Test
  void theCommandForADeadWorkerExcusesItInGenerationOne() throws Exception {
    start("w1");
    crash("w1");
    startLead(lead().from("w1", "w2").waitForLost());

    Cause cause = sync.causes().get(0);

    assertThat(cause.kind()).isEqualTo(CauseKind.DIED);
    assertThat(cause.fix().orElseThrow().command()).containsSequence("excuse", "g#1", "w1");
  }

  @Test
  void sp22_aLeadMayStartBeforeWorkersThatEndedInAnEarlierRound() throws Exception {
    sync.agent("w1").deliver("round-1", me -> "done");
    sync.registry().registerAgent("w2", "worker", List.of());
    crash("w2");
    Instant ended = Instant.now();
    until(() -> Instant.now().isAfter(ended.plusMillis(5)));
    startLead(lead().from("w1", "w2", "w3"));

    assertThat(sync.diagnoseSyncIssues("g").healthy()).isTrue();
    assertThat(sync.causes())
        .extracting(Cause::message)
        .contains("w1 has not been seen at g, and may not have been started this time");
  }

  @Test
  void sp22_workersThatDeliverAndExitRaiseNoAlarm() throws Exception {
    List<String> workers = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      workers.add("w" + i);
    }
    Future<?> lead = waitAsLead(lead().from(workers));
    inThread(() -> {
      for (String worker : workers) {
        sync.agent(worker).deliver("g", me -> "done");
      }
      return "all";
    });

    while (!lead.isDone()) {
      assertThat(sync.causes()).noneMatch(Cause::urgent);
    }
  }

  @Test
  void resultsWithoutALeadAreNoAlarm() throws Exception {
    sync.agent("w1").deliver("g", me -> "done");
    start("w2");
    sync.registry().deregisterAgent("w2");

    SyncDiagnosis found = sync.diagnoseSyncIssues("g");

    assertThat(found.healthy()).isTrue();
    assertThat(found.issues()).containsExactly("no lead has come yet");
  }

  @Test
  void g03_aLeadThatHasGivenUpLosesNothing() throws Exception {
    start("w1");
    assertThat(lead().from("w1").poll(Duration.ofMillis(1))).isEmpty();

    SyncDiagnosis found = sync.diagnoseSyncIssues("g");

    assertThat(found.healthy()).isTrue();
    assertThat(found.issues()).contains("the lead is no longer waiting");
    assertThat(found.causes().get(0).waits()).isEmpty();
  }

  @Test
  void g03_aLeadThatHasDiedOnlyNeedsARestart() throws Exception {
    Process process = new ProcessBuilder("sleep", "600").start();
    try {
      sync.registry().registerProcess("lead", "lead", List.of(), Map.of(), process.toHandle());
      startLead(lead().from("w1"));
    } finally {
      process.destroyForcibly().waitFor();
    }

    Cause cause = sync.causes().get(0);

    assertThat(cause.message()).isEqualTo("lead died while waiting at g");
    assertThat(advice(cause)).isEqualTo("Restart lead to collect the results.");
  }

  @Test
  void aJobThatWasKilledAsAWholeOnlyNeedsToRunAgain() throws Exception {
    assertThat(causesAfterKilling("lead", "w1"))
        .flatMap(Cause::remedies)
        .isNotEmpty()
        .allSatisfy(remedy -> assertThat(remedy.advice()).contains("run the job again"));
  }

  @Test
  void aKilledLeadIsNoLongerWaiting() throws Exception {
    List<Cause> causes = causesAfterKilling("lead", "w1");

    assertThat(causes).flatMap(Cause::blocked).isEmpty();
    assertThat(causes).flatMap(Cause::waits).containsExactly("lead waited at g for w1");
  }

  @Test
  void aLeadThatIsAliveCanContinueWithoutAKilledWorker() throws Exception {
    assertThat(causesAfterKilling("w1").get(0).remedies())
        .anySatisfy(remedy -> assertThat(remedy.command()).contains("excuse", "w1"));
  }

  /** Kills some agents of a job in which lead is waiting for w1. */
  private List<Cause> causesAfterKilling(String... agents) throws Exception {
    AgentSynchronizer inJob = sync.job("j").synchronizer();
    Process process = new ProcessBuilder("sleep", "600").start();
    try {
      for (String agent : agents) {
        inJob.registry().registerProcess(agent, "", List.of(), Map.of(), process.toHandle());
      }
      var _ =
          inJob.gathers().gather("g", "lead", String.class).from("w1").within(LONG).awaitAsync();
    } finally {
      process.destroyForcibly().waitFor();
    }
    return inJob.causes();
  }

  @Test
  void g08_aDeliveryUnderASimilarNameIsATypo() throws Exception {
    sync.gathers().deliver("g", "researcher_1", "done");
    startLead(lead().from("researcher-1"));

    SyncDiagnosis found = sync.diagnoseSyncIssues("g");

    assertThat(found.causes().get(0).message())
        .isEqualTo("researcher-1 may be a typo for researcher_1");
    assertThat(found.causes().get(0).remedies()).noneMatch(it -> it.command().contains("abort"));
    assertThat(found.findings()).extracting(Finding::code).contains("unexpected-workers");
  }

  @Test
  void aDeliveryToASimilarIdIsATypoThatAbortsNothing() throws Exception {
    sync.agent("w1").deliver("G", me -> "done");
    startLead(lead().from("w1"));

    Cause cause = sync.causes().get(0);

    assertThat(cause.message())
        .isEqualTo("w1 used G but not g, which may be two spellings of one gather");
    assertThat(cause.fix()).isEmpty();
  }

  @Test
  void aDeliveryInARunWithoutALeadIsInTheWrongRun() throws Exception {
    sync.inRun("job-1").agent("w1").deliver("g", me -> "done");
    startLead(lead().from("w1"));

    Cause cause = sync.diagnoseSyncIssues("g").causes().get(0);

    assertThat(cause.kind()).isEqualTo(CauseKind.OTHER_RUN);
    assertThat(cause.evidence()).startsWith("w1 used g in run job-1");
  }

  @Test
  void sp22_aDeliveryToTheLeadOfAnotherRunIsNoAlarm() throws Exception {
    AgentSynchronizer other = sync.inRun("job-1");
    other.agent("w1").deliver("g", me -> "done");
    other.gathers().gather("g", "other-lead", String.class).from("w1").await();
    startLead(lead().from("w1"));

    assertThat(sync.causes()).noneMatch(Cause::urgent);
  }

  @Test
  void aWorkerThatWaitsForItsLeadIsADeadlock() throws Exception {
    startLead(lead().from("w1"));
    inThread(() -> sync.meet("p", "w1", Set.of("w1", "lead"), options()));
    until(() -> waitingAgents().contains("w1"));

    Cause cause = sync.causes().get(0);

    assertThat(cause.kind()).isEqualTo(CauseKind.DEADLOCK);
    assertThat(cause.message()).startsWith("deadlock: ");
    assertThat(cause.agents()).containsExactly("lead", "w1");
  }

  @Test
  void aLeadThatHasOnlyTakenAFutureIsNotKnownToBeBlocked() throws Exception {
    var gathered = lead().from("w1").within(LONG).awaitAsync();
    inThread(() -> sync.meet("p", "w1", Set.of("w1", "lead"), options()));
    until(() -> waitingAgents().containsAll(Set.of("lead", "w1")));

    assertThat(sync.causes().get(0).message())
        .isEqualTo("lead and w1 are waiting for each other (possible deadlock)");
    gathered.cancel(false);
  }

  @Test
  void sp22_agentsThatDeliverAndThenGatherAreNoDeadlock() throws Exception {
    for (String agent : List.of("a", "b")) {
      start(agent);
      sync.gathers().deliver("g", agent, "here");
      inThread(
          () -> sync.gathers().gather("g", agent, String.class).expect(5).within(LONG).await());
    }
    until(() -> sync.gathers().status("g").orElseThrow().leads().size() == 2);

    assertThat(sync.diagnoseSyncIssues("g").healthy()).isTrue();
    assertThat(sync.causes())
        .extracting(Cause::message, Cause::waits)
        .containsExactly(
            tuple(
                "3 more workers have not delivered yet",
                List.of("a and b are waiting at g for more workers")));
  }

  @Test
  void aTimeoutSaysHowManyUnnamedWorkersWereMissing() throws Exception {
    sync.gathers().deliver("g", "w1", "done");

    Cause cause = lead().expect(3).within(SHORT).awaitOutcome().result().cause().orElseThrow();

    assertThat(cause.message()).isEqualTo("2 more workers did not deliver in time");
  }

  @Test
  void aLeadThatNamesItselfWaitsForItsOwnResult() throws Exception {
    Gathered<String> found = lead().from("lead").within(SHORT).awaitOutcome();

    assertThat(message(found, "lead")).startsWith("was waiting for its own result");
  }

  @Test
  void g07_theAdviceAfterAFailureIsANewRunAndNoRetry() throws Exception {
    sync.gathers().fail("g", "w1", WorkerFailure.exited(3, "ended with exit code 3"));

    Cause cause = lead().from("w1").awaitOutcome().result().cause().orElseThrow();

    assertThat(cause.message()).isEqualTo("w1 has failed (ended with exit code 3)");
    assertThat(cause.blocked()).containsExactly("lead");
    assertThat(advice(cause)).contains("with a new ID", "In a job").doesNotContain("retry");
    assertThat(sync.causes().get(0).remedies()).anyMatch(it -> it.command().contains("cleanup"));
  }

  @Test
  void g09_anUncollectedGatherIsNotOfferedForACleanup() throws Exception {
    assertThat(lead().from("w1").poll(Duration.ofMillis(1))).isEmpty();
    sync.gathers().fail("g", "w1", WorkerFailure.reported("no sources"));

    Cause cause = sync.causes().get(0);

    assertThat(cause.remedies()).noneMatch(it -> it.command().contains("cleanup"));
    assertThat(cause.remedies().get(1).command()).endsWith("wait", "g");
  }

  @Test
  void g11_theEvidenceFollowsAWorkersWaitEvenIfTheGatherIsForced() throws Exception {
    sync.gathers().deliver("g", "w1", "done");
    sync.registry().registerAgent("db", "fixture", List.of());
    crash("db");
    start("w2");
    sync.arrive("p", "w2", Set.of("w2", "db"), options());

    Gathered<String> found = lead().from("w1", "w2").atLeast(1).within(SHORT).await();

    assertThat(found.result().outcome()).isEqualTo(SyncOutcome.FORCED);
    assertThat(message(found, "w2")).startsWith("waited at p for db; db died: ");
  }

  @Test
  void g11_eachMissingWorkerHasItsOwnEvidenceAfterALastMomentDelivery() throws Exception {
    try (Agent hung = sync.agent("w1").join()) {
      sync.gathers().start("g", "w1");
      hung.doing("asking the model");
      Duration timeout = Duration.ofSeconds(2);
      Future<Gathered<String>> lead = waitAsLead(lead().from("w1", "w2", "w3").within(timeout));
      Instant late = sync.getSyncStatus("g").deadline().orElseThrow().minusMillis(120);
      until(() -> Instant.now().isAfter(late));
      sync.gathers().deliver("g", "w3", "just in time");

      assertThat(message(lead.get(), "w1"))
          .startsWith("did not deliver in time (asking the model)");
      assertThat(message(lead.get(), "w2")).startsWith("was never seen in this store");
    }
  }

  @Test
  void g11_aFailureIsFollowedThroughNestedGathersToItsRoot() throws Exception {
    sync.gathers().fail("inner", "leaf", WorkerFailure.reported("no index"));
    assertThatThrownBy(() ->
            sync.agent("block")
                .deliver("middle", me -> me.gather("inner", String.class).from("leaf").await()))
        .isInstanceOf(GatherFailedException.class);
    start("command");
    sync.gathers().gather("middle", "command", String.class).from("block").awaitOutcome();
    sync.gathers().fail("g", "command", WorkerFailure.exited(1, "exited with code 1"));

    Cause cause = lead().from("command").awaitOutcome().result().cause().orElseThrow();

    assertThat(cause.message()).isEqualTo("leaf has failed (no index)");
    assertThat(cause.waits())
        .containsExactly(
            "block waited at inner for leaf",
            "command waited at middle for block",
            "lead waited at g for command");
  }

  @ParameterizedTest
  @ValueSource(ints = {42, 137})
  void g11_aCommandWithAnotherExitCodeIsNotExcusedByItsFailedWait(int code) throws Exception {
    sync.gathers().fail("inner", "leaf", WorkerFailure.reported("no index"));
    start("command");
    sync.gathers().gather("inner", "command", String.class).from("leaf").awaitOutcome();
    sync.gathers().fail("g", "command", WorkerFailure.exited(code, "exited with code " + code));

    Cause cause = lead().from("command").awaitOutcome().result().cause().orElseThrow();

    assertThat(cause.agents()).containsExactly("command");
  }

  @Test
  void aWorkerOfAnEndedGatherHoldsTheNameOutsideRuns() throws Exception {
    sync.agent("w")
        .deliver(
            "earlier",
            me -> {
              sync.abortSync("earlier", "canceled");
              startLead(lead().from("w"));

              assertThat(sync.diagnoseSyncIssues("g").causes())
                  .extracting(Cause::message)
                  .containsExactly("w is still registered for a gather that has ended");
              return "done";
            });
  }

  @Test
  void theNoteOnOtherWorkersNamesTheOneThatPassedAFailureOn() throws Exception {
    sync.gathers().fail("inner", "leaf", WorkerFailure.reported("no index"));
    sync.gathers().gather("inner", "middle", String.class).from("leaf").awaitOutcome();
    sync.gathers().fail("g", "a", WorkerFailure.reported("disk full"));
    sync.gathers().fail("g", "middle", WorkerFailure.exited(1, "exited with code 1"));

    Cause cause = lead().from("a", "middle").awaitOutcome().result().cause().orElseThrow();

    assertThat(cause.evidence()).endsWith("middle (held up by leaf: failed: no index)");
  }

  @Test
  void g11_aLostWorkerHasItsLastAction() throws Exception {
    start("w1");
    sync.registry().updateAgentStatus("w1", AgentStatus.ACTIVE, "asking the model");
    sync.registry().deregisterAgent("w1");

    Gathered<String> found = lead().from("w1").lossGrace(Duration.ZERO).awaitOutcome();

    assertThat(found.failures().get("w1").kind()).isEqualTo(WorkerFailure.Kind.LOST);
    assertThat(message(found, "w1"))
        .startsWith("left without delivering")
        .contains("asking the model");
  }

  @Test
  void sp21_evidenceThatWasNotStoredIsDerivedAsOfTheEnd() throws Exception {
    start("w1");
    sync.registry().updateAgentStatus("w1", AgentStatus.ACTIVE, "asking the model");
    assertThat(lead().from("w1").poll(Duration.ofMillis(1))).isEmpty();
    sync.forceCompleteSync("g");
    Instant ended = Instant.now();
    until(() -> Instant.now().isAfter(ended.plusMillis(5)));
    sync.gathers().deliver("g", "w1", "too late");
    sync.registry().deregisterAgent("w1");

    assertThat(message(sync.gathers().result("g", String.class).orElseThrow(), "w1"))
        .startsWith("did not deliver in time (asking the model)")
        .endsWith("it delivered after the end");
    assertThat(sync.diagnoseSyncIssues("g").findings())
        .extracting(Finding::code)
        .contains("late-deliveries", "uncollected-results");
  }

  @Test
  void aWorkerMayBeQueuedBehindItsLead() throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(1);
    try {
      var _ =
          pool.submit(() ->
              sync.agent("lead")
                  .call(me -> me.gather("g", String.class).from("w1").within(LONG).await()));

      until(() -> sync.causes().stream().anyMatch(it -> it.evidence().contains("may be queued")));
    } finally {
      pool.shutdownNow();
    }
  }

  @Test
  void aListenerIsNotToldAgainWhenAWorkerOfTheSameCauseDelivers() throws Exception {
    for (String worker : List.of("w1", "w2", "w3")) {
      start(worker);
    }
    crash("w1");
    crash("w2");
    BlockingQueue<Cause> told = new LinkedBlockingQueue<>();
    inThread(() ->
        InternalAccess.admin(sync)
            .scriptWaits()
            .tellingCauses(
                "g",
                found -> told.add(found.toCause()),
                _ -> {},
                () -> outcomeOf(lead().from("w1", "w2", "w3").waitForLost())));
    assertThat(told.take().agents()).containsExactly("w1", "w2");

    sync.gathers().deliver("g", "w1", "recovered");
    sync.registry().deregisterAgent("w3");

    assertThat(told.take().message()).isEqualTo("w3 left without delivering");
    assertThat(told).isEmpty();
  }

  private static String outcomeOf(Gathering<String> lead) {
    try {
      return lead.awaitOutcome().toString();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }

  private Gathering<String> lead() {
    return sync.gathers().gather("g", "lead", String.class).within(LONG);
  }

  private Future<Gathered<String>> waitAsLead(Gathering<String> lead) throws InterruptedException {
    Future<Gathered<String>> outcome = threads.submit(lead::awaitOutcome);
    until(() -> sync.gathers().status("g").filter(it -> !it.leads().isEmpty()).isPresent());
    return outcome;
  }

  private void startLead(Gathering<String> lead) throws InterruptedException {
    var _ = waitAsLead(lead);
  }

  private void inThread(Callable<?> work) {
    var _ = threads.submit(work);
  }

  private void start(String worker) {
    sync.registry().registerAgent(worker, "worker", List.of());
    sync.gathers().start("g", worker);
  }

  /** Records the end of a command as {@code exec} does. */
  private void crash(String agent) {
    sync.registry().updateAgentStatus(agent, AgentStatus.ERROR, "exit code 3");
  }

  private static SyncOptions options() {
    return SyncOptions.builder().timeout(LONG).build();
  }

  private static String message(Gathered<?> gathered, String worker) {
    return gathered.failures().get(worker).message();
  }

  private static String advice(Cause cause) {
    return cause.remedies().stream().map(Remedy::advice).findFirst().orElseThrow();
  }

  private List<String> waitingAgents() {
    return InternalAccess.admin(sync)
        .reports()
        .waitingAgents(Set.of(Scope.NONE))
        .waiting()
        .keySet()
        .stream()
        .map(ScopedName::id)
        .toList();
  }
}
