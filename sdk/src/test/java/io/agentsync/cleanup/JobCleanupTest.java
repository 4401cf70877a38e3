package io.agentsync.cleanup;

import static io.agentsync.testing.JobProcesses.lead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.Gathering;
import io.agentsync.Gathers;
import io.agentsync.InternalAccess;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Delivery;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncState;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moving jobs to the history, and deleting them when they expire (JOB-8). */
@Timeout(60)
@Tag("needs-time")
class JobCleanupTest {

  private static final Duration WEEK = Duration.ofDays(7);
  private static final Set<SyncState> ENDED = Set.of(SyncState.COMPLETED, SyncState.ERROR);
  private static final CleanupOptions EVERYTHING =
      new CleanupOptions(Duration.ZERO, ENDED, Optional.empty(), Optional.of(Duration.ZERO), false);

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
  void completedAndCanceledJobsMoveToTheHistory() throws Exception {
    jobs.complete("completed");
    jobs.fail("failed");
    cancelWithOpenGather(jobs, "canceled");
    jobs.in("uncollected").gathers().deliver("g", "a", "A");
    jobs.in("open").arrive("p", "a", Set.of("a", "b"), SyncOptions.none());
    clean();

    assertThat(JobJournals.past(jobs.view)).containsExactly("canceled", "completed");
    assertThat(current()).containsExactly("failed", "open", "uncollected");
  }

  @Test
  void manyJobsShareOneList() throws Exception {
    for (int i = 0; i < 5; i++) {
      jobs.complete("j" + i);
    }
    int before = jobs.files().size();
    clean();

    assertThat(jobs.files()).hasSize(before - 5 + 1);
  }

  @Test
  void aJobStaysUntilItIsOldEnough() throws Exception {
    jobs.complete("old");
    jobs.time.advance(WEEK);
    jobs.complete("young");
    jobs.outside().cleanup(new CleanupOptions(WEEK, ENDED, false));

    assertThat(current()).containsExactly("young");
  }

  @Test
  void uncollectedResultsMoveOnlyOnRequest() throws Exception {
    jobs.in("j").gathers().deliver("g", "a", "A");

    assertThat(jobs.outside().cleanup(EVERYTHING, WEEK).skipped())
        .extracting(CleanupReport.Item::id)
        .containsExactly("job j");
    jobs.time.advance(WEEK);
    jobs.outside().cleanup(CleanupOptions.COMPLETED, WEEK);
    assertThat(JobJournals.past(jobs.view)).containsExactly("j");
  }

  @Test
  void aJobWithARunningAgentStays() throws Exception {
    jobs.complete("j");
    jobs.in("j").agent("lead").call(me -> clean());

    assertThat(current()).containsExactly("j");
  }

  @Test
  void theSessionsOfCurrentJobsAreKept() throws Exception {
    jobs.fail("j");
    String session = leaveDeadAgent(jobs, "j");
    clean();
    jobs.outside().inRun("r").cleanup(EVERYTHING);

    assertThat(jobs.store.probe(session)).isEqualTo(Life.DEAD);
  }

  @Test
  void aDeadAgentOfAJobInTheHistoryCanStartAgain() throws Exception {
    jobs.complete("j");
    leaveDeadAgent(jobs, "j");
    jobs.outside()
        .cleanup(
            new CleanupOptions(Duration.ZERO, ENDED, Optional.empty(), Optional.empty(), false));
    assertThat(jobs.store.sessions()).isEmpty();

    List<String> whileRunning = jobs.in("j").agent("dead").call(me -> current());
    assertThat(whileRunning).containsExactly("j");
  }

  @Test
  void aJobInTheHistoryKeepsItsResults() throws Exception {
    jobs.complete("j");
    clean();

    assertThat(jobs.in("j").gathers().gather("g", "lead", String.class).from("a").await().values())
        .containsEntry("a", "A");
  }

  @Test
  void aRefusedLeadLeavesItsJobInTheHistory() throws Exception {
    jobs.complete("j");
    clean();
    lead(jobs.in("j")).awaitOutcome();

    assertThat(current()).isEmpty();
  }

  @Test
  void aRefusedArrivalLeavesItsJobInTheHistory() throws Exception {
    jobs.complete("j");
    clean();

    assertThatThrownBy(() -> jobs.in("j").arrive("g", "a", Set.of("a", "b"), SyncOptions.none()))
        .isInstanceOf(InvalidRequestException.class);
    assertThat(current()).isEmpty();
  }

  @Test
  void aCommandThatIsNotRunLeavesAJobInTheHistoryUnchanged() throws Exception {
    jobs.complete("j");
    clean();
    var before = jobs.files();
    Gathers gathers = jobs.in("j").gathers();

    assertThatThrownBy(() ->
            gathers.supervise(
                "g",
                "late",
                "worker",
                new ProcessBuilder("unused"),
                start -> {
                  throw new IllegalStateException(start.status().name());
                }))
        .hasMessage("LATE");
    assertThat(jobs.files()).isEqualTo(before);
  }

  @Test
  void refusedCallsDoNotRecreateAnExpiredJob() throws Exception {
    Gathers gathers = processWithExpiredGather();

    assertThatThrownBy(() -> gathers.start("g", "a")).isInstanceOf(InvalidRequestException.class);
    assertThatThrownBy(lead(jobs.in("j"))::await).isInstanceOf(InvalidRequestException.class);
    gathers.deliver("g", "a", "A");

    assertThat(current()).isEmpty();
  }

  @Test
  void aJobThatIsUsedDuringTheCleanupStaysCurrent() throws Exception {
    jobs.complete("j");
    Gathers worker = jobs.in("j").gathers();
    jobs.open(
            Scope.NONE,
            call -> {
              if (call.equals("deleteJournals")) {
                worker.start("next", "a");
              }
            })
        .cleanup(CleanupOptions.COMPLETED);

    assertThat(current()).containsExactly("j");
  }

  @Test
  void aWaitingProcessRestoresTheEntryOfItsJob() throws Exception {
    AgentSynchronizer process = jobs.in("j");
    var _ = lead(process).awaitAsync();
    loseEntry();
    JobProcesses.poll(process);

    assertThat(current()).containsExactly("j");
  }

  @Test
  void aCleanupRestoresAnEntryThatWasLost() throws Exception {
    jobs.fail("j");
    loseEntry();
    clean();

    assertThat(current()).containsExactly("j");
  }

  @Test
  void aResultThatCameAfterTheMoveKeepsTheJobFromExpiring() throws Exception {
    jobs.complete("j");
    clean();
    jobs.time.advance(WEEK);
    jobs.in("j").gathers().deliver("next", "a", "A");
    loseEntry();
    jobs.outside().cleanup(EVERYTHING);

    assertThat(current()).containsExactly("j");
  }

  @Test
  void aJobIsDeletedAfterThirtyDays() throws Exception {
    jobs.complete("j");
    cleanWeekly(5);
    assertThat(JobJournals.isKnown(jobs.view, "j")).isTrue();

    clean();
    assertThat(jobs.files()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {400, -400})
  void aJumpOfTheClockStartsTheThirtyDaysOver(int days) throws Exception {
    jobs.complete("j");
    cleanWeekly(3);
    jobs.time.sleep(Duration.ofDays(days));
    cleanWeekly(5);
    assertThat(JobJournals.isKnown(jobs.view, "j")).isTrue();

    clean();
    assertThat(jobs.files()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"14, 7, 42", "40, 8, 40", "100, 10, 100", "14, 0, 56", "40, 0, 80", "100, 0, 200"})
  void aJobExpiresWithRareCleanups(int every, int jobEvery, int expiresOn) throws Exception {
    jobs.complete("j");
    clean();
    for (int day = 1; day <= expiresOn; day++) {
      jobs.time.advance(Duration.ofDays(1));
      if (jobEvery > 0 && day % jobEvery == 0) {
        jobs.complete("day-" + day);
      }
      if (day % every == 0) {
        clean();
        assertThat(JobJournals.isKnown(jobs.view, "j"))
            .as("day %d", day)
            .isEqualTo(day < expiresOn);
      }
    }
  }

  @Test
  void jobsAfterAJumpOfTheClockDoNotHideIt() throws Exception {
    jobs.complete("j");
    clean();
    jobs.time.sleep(Duration.ofDays(60));
    jobs.complete("after");

    assertThat(clean().warnings()).singleElement().asString().contains("clock jumped");
    clean();
    assertThat(JobJournals.isKnown(jobs.view, "j")).isTrue();
  }

  @Test
  void aJobThatIsDeletedOnAFullDiskStaysCanceledForARunningProcess() throws Exception {
    AgentSynchronizer worker = jobs.in("j");
    worker.gathers().start("g", "a");
    cancelWithOpenGather(jobs, "j");
    AtomicBoolean full = new AtomicBoolean(true);

    jobs.open(
            Scope.NONE,
            call -> {
              if (call.equals("remove") && full.getAndSet(false)) {
                throw new StoreException(
                    "s", "cannot be written", new IOException("No space left"));
              }
            })
        .cleanup(EVERYTHING);

    assertThat(JobJournals.past(jobs.view)).isEmpty();
    assertThat(worker.gathers().deliver("g", "a", "A").status()).isEqualTo(Delivery.Status.LATE);
  }

  @Test
  void anExpiredJobStaysCanceledForAProcessThatMayHaveBeenSuspended() throws Exception {
    AgentSynchronizer worker = jobs.in("j");
    worker.gathers().start("g", "a");
    cancelWithOpenGather(jobs, "j");
    jobs.outside().cleanup(EVERYTHING);

    assertThat(worker.gathers().deliver("g", "a", "A").status()).isEqualTo(Delivery.Status.LATE);
    assertThat(worker.gathers().start("other", "a").status()).isEqualTo(Delivery.Status.LATE);
    worker.close();
    clean();
    assertThat(jobs.files()).isEmpty();
  }

  @Test
  void theNextCleanupFinishesOneThatWasKilledAtAnyWrite() throws Exception {
    int step = 1;
    while (isKilledAt(step)) {
      step++;
    }

    assertThat(step).isGreaterThan(10);
  }

  private boolean isKilledAt(int step) throws Exception {
    try (JobProcesses store = new JobProcesses(directory.resolve("k" + step))) {
      leaveDeadAgent(store, "j");
      cancelWithOpenGather(store, "j");
      store.store.create(SyncSpaces.gathers(Scope.ofJob("j")).journal("blank")).close();
      store.time.advance(WEEK);
      AtomicInteger left = new AtomicInteger(step);
      AgentSynchronizer killed =
          store.open(
              Scope.NONE,
              call -> {
                if (call.matches("create|append.*|remove|delete.*|prune")
                    && left.decrementAndGet() <= 0) {
                  throw new CancellationException();
                }
              });
      try {
        killed.cleanup(EVERYTHING);
      } catch (CancellationException e) {
        if (JobJournals.cancellation(store.view, "j").isEmpty()) {
          assertThat(store.files().keySet()).allMatch(it -> it.startsWith("pastjobs"));
        }
        store.outside().cleanup(EVERYTHING);
      }
      assertThat(store.files()).as("killed at write %d", step).isEmpty();
      return left.get() <= 0;
    }
  }

  @Test
  void theCleanupOfOneJobTouchesNothingElse() throws Exception {
    jobs.complete("other");
    jobs.outside().inRun("j").meet("p", "a", Set.of("a"));
    jobs.close();
    var before = jobs.files();
    jobs.complete("j");
    jobs.in("j").cleanup(EVERYTHING);

    assertThat(jobs.files()).isEqualTo(before);
  }

  @Test
  void theCleanupOfAnUnknownJobIsRefused() throws Exception {
    assertThatThrownBy(() -> jobs.in("j").cleanup(EVERYTHING)).hasMessageContaining("no job");
  }

  @Test
  void aJobWithAnUnreadableJournalStays() throws Exception {
    jobs.complete("j");
    jobs.write(SyncSpaces.gathers(Scope.ofJob("j")).journal("bad"), "garbage");

    assertThat(jobs.outside().cleanup(EVERYTHING).problems()).isNotEmpty();
    assertThat(current()).containsExactly("j");
  }

  @Test
  void aDryRunPredictsTheCleanupAndChangesNothing() throws Exception {
    jobs.complete("j");
    var before = jobs.files();
    CleanupReport preview =
        jobs.outside()
            .cleanup(
                new CleanupOptions(
                    Duration.ZERO, ENDED, Optional.empty(), Optional.of(Duration.ZERO), true));

    assertThat(jobs.files()).isEqualTo(before);
    assertThat(preview.removed())
        .hasSize(2)
        .isEqualTo(jobs.outside().cleanup(EVERYTHING).removed());
  }

  @Test
  void anExpiredGatherRefusesALeadWhoseProcessHasItCached() throws Exception {
    Gathers gathers = processWithExpiredGather();

    assertThatThrownBy(gathers.gather("g", "lead", String.class).from("a")::await)
        .hasMessageContaining("cleaned up");
  }

  @Test
  void anExpiredGatherRefusesAWorkerInEveryProcess() throws Exception {
    for (Gathers gathers : List.of(processWithExpiredGather(), jobs.in("j").gathers())) {
      assertThatThrownBy(() -> gathers.start("g", "a")).hasMessageContaining("cleaned up");
    }
  }

  @Test
  void aDeletedResultDoesNotCountAsDelivered() throws Exception {
    assertThat(processWithExpiredGather().deliver("g", "a", "A").counts()).isFalse();
  }

  @Test
  void aLeadThatHadJoinedKeepsItsOutcomeWhenTheJobExpires() throws Exception {
    Gathering<String> lead = jobs.in("j").gathers().gather("g", "first", String.class).from("a");
    assertThat(lead.poll(Duration.ofMillis(50))).isEmpty();
    jobs.complete("j");
    jobs.outside().cleanup(EVERYTHING);

    assertThat(lead.await().values()).containsEntry("a", "A");
  }

  @Test
  void anAbandonedGatherWithoutResultsMovesAfterItsDeadline() {
    abandon("empty");
    abandon("partial");
    jobs.in("partial").gathers().deliver("g", "a", "A");
    clean();
    assertThat(current()).containsExactly("empty", "partial");

    jobs.time.advance(WEEK);
    clean();

    assertThat(current()).containsExactly("partial");
  }

  @Test
  void aJobWhoseAgentFailsAfterItsLastWaitHasFailed() throws Exception {
    jobs.complete("j");
    leaveFailedAgent("a");

    assertThat(jobs.outside().cleanup(EVERYTHING).removed())
        .extracting(CleanupReport.Item::reason)
        .contains("it has failed; it is deleted with its results");
  }

  @Test
  void aJobThatSucceededWithoutAFailedWorkerHasCompleted() throws Exception {
    leaveFailedAgent("b");
    JobProcesses.deliverOneOfTwo(jobs.in("j"));
    lead(jobs.in("j")).atLeast(1).await();

    clean();

    assertThat(current()).isEmpty();
  }

  private void leaveFailedAgent(String name) {
    try (AgentSynchronizer process = jobs.in("j")) {
      process.registry().registerAgent(name, "worker", List.of());
      process.registry().updateAgentStatus(name, AgentStatus.ERROR, "exit code 1");
    }
  }

  private void abandon(String job) {
    try (AgentSynchronizer process = jobs.in(job)) {
      lead(process).awaitAsync().cancel(true);
    }
  }

  private Gathers processWithExpiredGather() throws InterruptedException {
    Gathers gathers = jobs.in("j").gathers();
    gathers.deliver("g", "a", "A");
    gathers.gather("g", "lead", String.class).from("a").await();
    jobs.outside().cleanup(EVERYTHING);
    return gathers;
  }

  private CleanupReport clean() {
    return jobs.outside().cleanup(CleanupOptions.COMPLETED);
  }

  private void cleanWeekly(int times) {
    for (int i = 0; i < times; i++) {
      clean();
      jobs.time.advance(WEEK);
    }
  }

  private List<String> current() {
    return JobJournals.current(jobs.view);
  }

  private void loseEntry() {
    JobJournals.delete(jobs.store, List.of(JobJournals.CURRENT.journal("j")));
  }

  private static void cancelWithOpenGather(JobProcesses store, String job) {
    try (AgentSynchronizer process = store.in(job)) {
      InternalAccess.admin(process).job().cancelOwn(Optional.empty());
      process.gathers().deliver("late", "a", "A");
    }
  }

  /** Returns the session of a process that has ended without deregistering its agent. */
  private static String leaveDeadAgent(JobProcesses store, String job) {
    try (AgentSynchronizer process = store.in(job)) {
      process.registry().registerAgent("dead", "worker", List.of());
      return Contexts.of(process).handle().session().id();
    }
  }
}
