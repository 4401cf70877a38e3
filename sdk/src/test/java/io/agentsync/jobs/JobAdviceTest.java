package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.Contexts;
import io.agentsync.Gathering;
import io.agentsync.Gathers;
import io.agentsync.InternalAccess;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a lead is told when its job fails or runs again. */
class JobAdviceTest extends SyncJobTestBase {

  private final Gathers gathers = job.synchronizer().gathers();

  private Gathering<String> lead() {
    return gathers.gather("g", "lead", String.class).from("a");
  }

  @Test
  void aSuccessThatNoLeadHasCollectedNeedsNoWarning() throws Exception {
    lead().awaitAsync().cancel(true);
    gathers.deliver("g", "a", "A");

    assertThat(lead().await().warnings()).isEmpty();
  }

  @Test
  void aFailureThatNoLeadHasCollectedOnlyStatesItsAge() throws Exception {
    lead().within(Duration.ofMinutes(1)).awaitAsync().cancel(true);
    time.advance(Duration.ofMinutes(6));

    assertThat(lead().awaitOutcome().warnings())
        .containsExactly("The gather \"g\" ended 5m ago, before this call.");
  }

  @Test
  void aFailureNamesTheJobToOpenAndResume() {
    gathers.fail("g", "a", WorkerFailure.reported("broken"));

    assertThatThrownBy(lead()::await)
        .hasMessageContaining("sync.job(\"j\"), and use job.resume(...)");
  }

  @Test
  void aGatherThatAnOperatorHasAbortedIsReopenedByItsId() {
    var _ = lead().awaitAsync();
    job.synchronizer().abortSync("g", "wrong branch");

    assertThatThrownBy(lead()::await)
        .hasMessageContaining("job.reopen(\"g\")")
        .hasMessageNotContaining("resume");
  }

  @Test
  void aWorkerThatSigtermHasStoppedHasNoErrorToFix() {
    gathers.fail("g", "a", WorkerFailure.exited(143, "exited"));

    assertThatThrownBy(lead()::await)
        .hasMessageContaining("a was stopped by SIGTERM")
        .hasMessageNotContaining("Fix the error");
  }

  @Test
  void aPartialSuccessNamesTheWorkersThatASignalHasStopped() throws Exception {
    gathers.deliver("g", "a", "A");
    gathers.fail("g", "b", WorkerFailure.exited(130, "exited"));
    gathers.fail("g", "c", WorkerFailure.exited(1, "exited"));

    assertThat(lead().from(ABC).atLeast(1).await().warnings())
        .singleElement()
        .asString()
        .contains("no result from b, which was stopped by SIGINT", "job.resume(...)");
  }

  @Test
  void aTimeoutNamesTheProcessThatIsStillRunning() throws Exception {
    job.synchronizer().registry().registerAgent("a", "", List.of());
    gathers.start("g", "a");
    var outcome = lead().within(Duration.ofSeconds(10)).awaitAsync();
    advanceAndPoll(Duration.ofSeconds(10));

    assertThat(outcome.get().warnings())
        .singleElement()
        .asString()
        .contains("a (pid " + ProcessHandle.current().pid(), "stop its process");
  }

  @Test
  void aReplayNamesRedo() throws Exception {
    gathers.deliver("g", "a", "A");
    lead().await();

    assertThat(lead().await().warnings()).singleElement().asString().contains("`redo g`");
  }

  @Test
  void aReplayInsideResumeIsNoWarning() throws Exception {
    gathers.deliver("g", "a", "A");
    lead().await();

    assertThat(job.resume(me -> lead().await()).warnings()).isEmpty();
  }

  @Test
  void aReplayMayBeOutdatedIfAnEarlierGatherHasGainedAResult() throws Exception {
    reopenFindingsAfterTheSummary();
    gathers.deliver("findings", "b", "B");

    assertThat(lead().await().warnings())
        .singleElement()
        .asString()
        .contains("may be outdated, because findings ended before them and has changed");
  }

  @Test
  void aGatherThatWasOnlyReopenedOutdatesNothing() throws Exception {
    reopenFindingsAfterTheSummary();

    assertThat(lead().await().warnings()).singleElement().asString().doesNotContain("outdated");
  }

  @Test
  void aFanOutInsideResumeIsNeverCalledOutdated() throws Exception {
    leadPartialFindings();
    fanOut(this::echo).await();
    job.reopen("findings");
    gathers.deliver("findings", "b", "B");

    assertThat(job.resume(me -> fanOut(this::echo).await()).warnings()).isEmpty();
  }

  private void reopenFindingsAfterTheSummary() throws InterruptedException {
    leadPartialFindings();
    gathers.deliver("g", "a", "A");
    lead().await();
    job.reopen("findings");
  }

  private void leadPartialFindings() throws InterruptedException {
    gathers.deliver("findings", "a", "A");
    gathers.fail("findings", "b", WorkerFailure.reported("broken"));
    gathers.gather("findings", "lead", String.class).from("a", "b").atLeast(1).await();
    time.advance(Duration.ofSeconds(1));
  }

  @Test
  void aResultThatWasCarriedOverIsNoWarningForItsWorker() throws Exception {
    reopenFindingsAfterTheSummary();
    List<String> notes = new ArrayList<>();

    InternalAccess.admin(job.synchronizer()).gathers().courier("findings", "a", notes::add).start();

    assertThat(notes).isEmpty();
  }

  @Test
  void anotherListOfWorkersNeedsARedo() throws Exception {
    gathers.deliver("g", "a", "A");
    lead().await();

    assertThatThrownBy(lead().from("b")::await).hasMessageContaining("`redo g`");
    job.redo("g");
    gathers.deliver("g", "b", "B");
    assertThat(lead().from("b").await().values()).containsOnlyKeys("b");
  }

  @Test
  void aFailedBarrierNeedsTheWholeTeamAgain() throws Exception {
    try (Agent a = job.agent("a").with("b").join()) {
      var met = a.at("p").within(Duration.ofSeconds(10)).meetAsync();
      advanceAndPoll(Duration.ofSeconds(10));

      assertThatThrownBy(met.get()::orThrow)
          .hasMessageContaining("run all agents again with the same job ID");
    }
  }

  @Test
  void aWorkerThatHasLeftWithItsLeadIsNotBlamed() {
    job.synchronizer().registry().registerAgent("a", "", List.of());
    gathers.start("g", "a");
    lead().awaitAsync().cancel(true);
    time.advance(Duration.ofSeconds(1));
    job.synchronizer().registry().deregisterAgent("a");
    time.advance(Duration.ofSeconds(20));

    assertThat(job.synchronizer().diagnoseSyncIssues("g").causes().get(0).remedies())
        .singleElement()
        .asString()
        .contains("nothing needs repair");
  }

  @Test
  void aJavaWorkerThatWasStalledWhenItsLeadLeftMayNeedAFix() {
    job.synchronizer().registry().registerAgent("a", "", List.of());
    Instant began = time.now().wall();
    gathers.start("g", "a");
    lead().awaitAsync().cancel(true);
    time.advance(Duration.ofSeconds(10));
    ThreadEvidence thread =
        new ThreadEvidence(
            "main",
            ThreadEvidence.State.NETWORK,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            0);
    ActivitySample stall =
        new ActivitySample(
            Sleeps.wallOnly(began),
            false,
            0,
            Duration.ZERO,
            Optional.of(thread),
            Optional.empty(),
            false,
            false);
    Contexts.of(sync)
        .handle()
        .session()
        .activityLog()
        .write(AgentJournals.of(Scope.ofJob("j"), "a"), began, stall.asStopped());
    time.advance(Duration.ofSeconds(1));
    job.synchronizer().registry().deregisterAgent("a");

    assertThat(job.synchronizer().diagnoseSyncIssues("g").causes().get(0).remedies())
        .singleElement()
        .asString()
        .contains("a may have been stuck");
  }
}
