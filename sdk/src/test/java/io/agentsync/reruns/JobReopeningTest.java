package io.agentsync.reruns;

import static io.agentsync.testing.JobProcesses.lead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.JobAdmin;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.ReopenReport.Effect;
import io.agentsync.testing.JobProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reopening the gathers of a job (JOB-4). */
@Timeout(60)
class JobReopeningTest {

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
  void onlyTheFailedWorkerHasToDeliverAgain() throws Exception {
    jobs.fail("j");

    assertThat(reopen())
        .isEqualTo(
            new ReopenReport.Item(
                "g",
                Effect.REOPENED,
                2,
                Set.of("a"),
                Set.of("b"),
                Set.of(),
                Optional.empty(),
                Map.of(),
                Set.of(),
                1));
    jobs.in("j").gathers().deliver("g", "b", "B");
    assertThat(lead(jobs.in("j")).await().values()).isEqualTo(Map.of("a", "A", "b", "B"));
  }

  @Test
  void reopeningIsSafeToRepeat() throws Exception {
    jobs.fail("j");
    reopen();

    assertThat(reopen())
        .isEqualTo(
            new ReopenReport.Item(
                "g",
                Effect.ALREADY_OPEN,
                2,
                Set.of("a"),
                Set.of("b"),
                Set.of(),
                Optional.empty(),
                Map.of(),
                Set.of(),
                1));
  }

  @Test
  void theEarlierAttemptKeepsItsOutcome() throws Exception {
    jobs.fail("j");
    reopen();

    assertThat(admin().outcome("g", 1).orElseThrow().result().outcome())
        .isEqualTo(SyncOutcome.ABORTED);
    assertThat(admin().outcome("g", 2)).isEmpty();
  }

  @Test
  void aPartialSuccessIsReopenedOnlyByItsId() throws Exception {
    JobProcesses.deliverOneOfTwo(jobs.in("j"));
    lead(jobs.in("j")).atLeast(1).await();

    assertThat(reopen().effect()).isEqualTo(Effect.PARTIAL);
    assertThat(admin().reopen(Optional.of("g"), false).reopened()).containsExactly("g");
  }

  @Test
  void aFailingAttemptIsReopenedOnlyOnceItsLeadHasGone() throws Exception {
    AgentSynchronizer process = jobs.in("j");
    var _ = lead(process).awaitAsync();
    process.gathers().fail("g", "b", WorkerFailure.reported("no luck"));

    assertThat(reopen().effect()).isEqualTo(Effect.ALREADY_OPEN);
    process.close();
    assertThat(reopen().effect()).isEqualTo(Effect.REOPENED);
  }

  @Test
  void aDryRunPredictsTheReopeningOfAnOverdueAttempt() throws Exception {
    lead(jobs.in("j")).awaitAsync().cancel(false);
    jobs.time.advance(Duration.ofHours(1));
    var before = jobs.files();
    ReopenReport preview = admin().reopen(Optional.empty(), true);

    assertThat(jobs.files()).isEqualTo(before);
    assertThat(preview.reopened()).containsExactly("g");
    assertThat(preview.gathers()).containsExactly(reopen());
  }

  @Test
  void aJobInTheHistoryBecomesCurrentAgain() throws Exception {
    jobs.fail("j");
    jobs.outside().cleanup(new CleanupOptions(Duration.ZERO, Set.of(SyncState.ERROR), false));
    assertThat(JobJournals.past(jobs.view)).containsExactly("j");

    assertThat(reopen().effect()).isEqualTo(Effect.REOPENED);
    assertThat(JobJournals.current(jobs.view)).containsExactly("j");
  }

  @Test
  void aGatherInAJobIsNotRemovedByItself() throws Exception {
    jobs.fail("j");

    assertThat(jobs.in("j").cleanupSyncPoint("g")).isFalse();
    assertThat(reopen().effect()).isEqualTo(Effect.REOPENED);
  }

  @Test
  void aCanceledJobIsRefused() throws Exception {
    jobs.fail("j");
    admin().cancel(Optional.empty(), false);

    assertThatThrownBy(this::reopen).hasMessageContaining("was canceled");
  }

  @Test
  void anUnknownJobIsRefused() throws Exception {
    assertThatThrownBy(this::reopen).hasMessageContaining("no job \"j\"");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void anUnknownGatherIsRefusedWithTheKnownOnes() throws Exception {
    jobs.fail("j");

    assertThatThrownBy(() -> admin().reopen(Optional.of("h"), false))
        .hasMessageContaining("The job has g.");
  }

  private JobAdmin admin() {
    return InternalAccess.admin(jobs.in("j")).job();
  }

  private ReopenReport.Item reopen() {
    return admin().reopen(Optional.empty(), false).gathers().get(0);
  }
}
