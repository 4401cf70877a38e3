package io.agentsync.use;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.model.Cause;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncState;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A gather whose leads have all left on purpose is explained without an alarm (G-14). */
class AbandonedGatherTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ManualTime time = new ManualTime();
  private final AgentSynchronizer sync =
      AgentSynchronizer.builder()
          .store("memory://" + UUID.randomUUID())
          .run("job")
          .time(time)
          .build();

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void g14_anOverdueGatherIsHealthy() {
    abandon();

    assertThat(sync.diagnoseSyncIssues("g").healthy()).isTrue();
  }

  @Test
  void g14_theMissingWorkerIsStillExplained() {
    abandon();

    assertThat(sync.causes())
        .singleElement()
        .returns(Set.of("w"), Cause::agents)
        .returns(false, Cause::urgent);
  }

  @Test
  void g14_itsTimeoutIsNoAlarmEither() {
    abandon();

    sync.cleanup(CleanupOptions.COMPLETED);

    assertThat(sync.diagnoseSyncIssues("g"))
        .returns(SyncState.ERROR, it -> it.status().state())
        .returns(true, SyncDiagnosis::healthy);
  }

  @Test
  void g14_aLeadThatComesBackForTheOutcomeMakesItAFailure() throws Exception {
    abandon();

    lead("lead").awaitOutcome();

    assertThat(sync.diagnoseSyncIssues("g").healthy()).isFalse();
  }

  @Test
  void g14_aLeadThatPollsIsExpectedBack() throws Exception {
    lead("other").poll(Duration.ofMillis(1));

    abandon();

    assertThat(sync.diagnoseSyncIssues("g").healthy()).isFalse();
  }

  private void abandon() {
    lead("lead").awaitAsync().cancel(false);
    time.advance(TIMEOUT.multipliedBy(2));
  }

  private Gathering<String> lead(String name) {
    return sync.gathers().gather("g", name, String.class).from("w").within(TIMEOUT);
  }
}
