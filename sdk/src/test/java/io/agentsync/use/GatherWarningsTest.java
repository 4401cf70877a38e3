package io.agentsync.use;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.model.Gathered;
import io.agentsync.model.ManualTime;
import io.agentsync.model.WorkerFailure;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a lead is told about results that may not be the ones that it expects (G-12). */
class GatherWarningsTest {

  private final ManualTime time = new ManualTime();
  private final AgentSynchronizer sync =
      AgentSynchronizer.builder().store("memory://" + UUID.randomUUID()).time(time).build();
  private final AgentSynchronizer run = sync.inRun("r");

  @AfterEach
  void close() {
    sync.close();
  }

  private static Gathering<Object> lead(AgentSynchronizer where) {
    return where.gathers().gather("g", "lead", Object.class).from("a");
  }

  private void deliverFiveMinutesAgo(AgentSynchronizer where) {
    where.gathers().deliver("g", "a", "old");
    time.advance(Duration.ofMinutes(5));
  }

  @Test
  void g12_outsideARunASkippedWorkerIsReportedWithTheAgeOfItsResult() throws Exception {
    deliverFiveMinutesAgo(sync);
    sync.agent("a").deliver("g", me -> "new");

    assertThat(lead(sync).await().warnings())
        .singleElement()
        .asString()
        .contains("a came again", "5m ago");
  }

  @Test
  void g12_theLeadIsToldThatARetryWasRunning() throws Exception {
    run.gathers().fail("g", "a", WorkerFailure.reported("no quota"));
    run.gathers().start("g", "a");

    assertThat(lead(run).awaitOutcome().warnings())
        .singleElement()
        .asString()
        .startsWith("a had failed and started again");
  }

  @Test
  void aRetryThatHasFailedTooIsNotRunning() throws Exception {
    for (int attempt = 0; attempt < 2; attempt++) {
      run.gathers().start("g", "a");
      run.gathers().fail("g", "a", WorkerFailure.reported("no quota"));
    }

    assertThat(lead(run).awaitOutcome().warnings()).isEmpty();
  }

  @Test
  void inARunASkippedWorkerIsOnlyARestart() throws Exception {
    deliverFiveMinutesAgo(run);
    run.agent("a").deliver("g", me -> "new");

    assertThat(lead(run).await().warnings()).isEmpty();
  }

  @Test
  void aRefusedResultIsReportedInARunToo() throws Exception {
    deliverFiveMinutesAgo(run);
    assertThatThrownBy(() -> run.gathers().deliver("g", "a", "new"))
        .hasMessageContainingAll("a different result", "5m ago");

    Gathered<Object> found = lead(run).await();

    assertThat(found.values()).containsEntry("a", "old");
    assertThat(found.warnings()).singleElement().asString().contains("a came again");
  }

  @Test
  void aRepeatedResultIsNotReported() throws Exception {
    deliverFiveMinutesAgo(sync);
    sync.gathers().deliver("g", "a", "old");

    assertThat(lead(sync).await().warnings()).isEmpty();
  }

  @Test
  void aLeadThatIsQuickerThanTonightsWorkersLearnsTheAgeOfTheResult() throws Exception {
    sync.gathers().deliver("g", "a", "old");
    time.advance(Duration.ofDays(1));

    assertThat(lead(sync).await().warnings()).singleElement().asString().contains("1d ago");
  }

  @Test
  void g12_aReplayedFailureSaysHowOldItIs() throws Exception {
    run.gathers().fail("g", "a", WorkerFailure.reported("quota"));
    lead(run).awaitOutcome();
    time.advance(Duration.ofMinutes(5));

    assertThatThrownBy(lead(run)::await).hasMessageContaining("already ended 5m ago");
  }

  @Test
  void aLeadWithAnotherNameLearnsThatTheOutcomeIsOld() throws Exception {
    run.gathers().deliver("g", "a", 1);
    lead(run).await();

    assertThat(run.gathers().gather("g", "other", Object.class).from("a").await().warnings())
        .singleElement()
        .asString()
        .contains("earlier results", "put the round into the ID");
  }

  @Test
  void g12_workersBeyondTheExpectedNumberAreNamed() throws Exception {
    run.gathers().start("g", "busy");
    run.gathers().deliver("g", "a", 1);
    run.gathers().deliver("g", "done", 2);

    assertThat(lead(run).expect(1).await().warnings())
        .singleElement()
        .asString()
        .contains("expected 1 worker", "busy and done");
  }

  @Test
  @Tag("needs-time")
  void g10_theAdviceForAFullGatherIsToDeliverAPath() throws Exception {
    for (int i = 0; i < 68; i++) {
      run.gathers().deliver("g", "w" + i, "x".repeat(250_000));
    }

    assertThat(lead(run).expect(68).awaitOutcome().result().cause().orElseThrow().summary().get(1))
        .contains("deliver a path")
        .doesNotContain("Fix the error");
  }
}
