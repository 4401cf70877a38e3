package io.agentsync.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.ActivityRecord.Printed;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durability;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.ManualTime;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ProcessEvidence.Blocked;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Sleeps;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the cause of an agent's end says where the agent was waiting. */
class StoppedAgentsTest {
  private static final String PLACE = "last sample: python is blocked on the network";

  @TempDir Path directory;
  private final ManualTime time = new ManualTime();
  private AgentSynchronizer sync;
  private Instant registered;

  @BeforeEach
  void hang() {
    sync =
        AgentSynchronizer.builder()
            .store(directory)
            .durability(Durability.PROCESS)
            .time(time)
            .build();
    registered = sync.registry().registerUnattended("w", "", List.of()).registeredAt();
    sync.arrive("p", "lead", Set.of("w"), SyncOptions.none());
    write(sample(false));
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @ParameterizedTest
  @CsvSource({"124, true", "137, true", "143, true", "1, false"})
  void onlyACommandThatWasStoppedKeepsItsSample(int code, boolean kept) {
    exit(code);

    assertThat(evidence().contains(PLACE)).isEqualTo(kept);
  }

  @Test
  void theFailureOfAStoppedWorkerIncludesItsSample() throws InterruptedException {
    sync.gathers().fail("f", "w", WorkerFailure.exited(124, "timed out"));

    WorkerFailure failure =
        sync.agent("reader")
            .call(me -> me.gather("f", String.class).from("w").awaitOutcome())
            .failures()
            .get("w");

    assertThat(failure.message()).contains(PLACE);
  }

  @Test
  void aSampleFromBeforeTheLastActionIsLeftOut() {
    sync.registry().updateAgentStatus("w", AgentStatus.ACTIVE, "parsing");
    exit(143);

    assertThat(evidence()).contains("143").doesNotContain("sample");
  }

  @Test
  void aSampleFromBeforeLaterWorkIsLeftOut() {
    write(sample(true));
    exit(143);

    assertThat(evidence()).contains("143").doesNotContain("sample");
  }

  @Test
  void aSampleOfAnEarlierAttemptIsLeftOut() {
    sync.registry().deregisterAgent("w");
    sync.registry().registerUnattended("w", "", List.of());
    exit(143);

    assertThat(evidence()).contains("143").doesNotContain("sample");
  }

  @Test
  void anAgentThatLeavesByItselfHasNoLastSample() {
    sync.registry().deregisterAgent("w");

    assertThat(evidence()).contains("deregistered").doesNotContain("sample");
  }

  @Test
  void anAgentThatLeavesBecauseItWasStoppedKeepsItsSample() {
    write(sample(false).asStopped());
    sync.registry().deregisterAgent("w");

    assertThat(evidence()).contains(PLACE);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "60, false"})
  void aPrintedErrorCountsOnlyForItsOwnRegistration(int secondsEarlier, boolean shown) {
    ErrorDetail detail = ErrorDetail.ofStderr("boom", Optional.of("boom"));
    try (JournalStore store = Engines.open(sync.location(), Durability.PROCESS)) {
      new ActivityLog(store, time)
          .append(
              AgentJournals.of("w"),
              new Printed(registered.minusSeconds(secondsEarlier), time.now().wall(), detail));
    }

    assertThat(evidence().contains("standard error: boom")).isEqualTo(shown);
  }

  private ActivitySample sample(boolean working) {
    Blocked python =
        new Blocked("python", 42, ProcessEvidence.Wait.NETWORK, "blocked on the network");
    ProcessEvidence processes =
        new ProcessEvidence(working, Duration.ofSeconds(1), 0, 0, 0, List.of(python), false);
    return new ActivitySample(
        Sleeps.wallOnly(registered),
        working,
        0,
        Duration.ZERO,
        Optional.empty(),
        Optional.of(processes),
        false,
        false);
  }

  private void write(ActivitySample sample) {
    try (JournalStore store = Engines.open(sync.location(), Durability.PROCESS)) {
      new ActivityLog(store, time).write(AgentJournals.of("w"), registered, sample);
    }
    time.advance(Duration.ofSeconds(1));
  }

  private void exit(int code) {
    sync.registry().updateAgentStatus("w", AgentStatus.ERROR, "exit code " + code);
  }

  private String evidence() {
    return sync.diagnoseAll().causes().get(0).evidence();
  }
}
