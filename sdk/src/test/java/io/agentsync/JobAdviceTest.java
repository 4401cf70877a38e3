package io.agentsync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.model.WorkerFailure;
import java.time.Duration;
import java.util.List;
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
  void aFailureNamesTheMethodThatReopens() {
    gathers.fail("g", "a", WorkerFailure.reported("broken"));

    assertThatThrownBy(lead()::await).hasMessageContaining("job.reopen()");
  }

  @Test
  void aWorkerThatHasLeftWithItsLeadIsNotBlamed() {
    job.synchronizer().registry().registerAgent("a", "", List.of());
    gathers.start("g", "a");
    lead().awaitAsync().cancel(true);
    time.advance(Duration.ofSeconds(1));
    job.synchronizer().registry().deregisterAgent("a");
    time.advance(Duration.ofSeconds(20));

    assertThat(job.synchronizer().admin().diagnose("g").causes().get(0).remedies())
        .singleElement()
        .asString()
        .contains("nothing needs repair");
  }
}
