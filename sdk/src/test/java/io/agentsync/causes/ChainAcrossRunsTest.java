package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncOptions;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A chain of waits is followed into the run in which the missing agent is waiting. */
class ChainAcrossRunsTest extends BlameTestBase {

  private void bWaitsInAnotherRun(Duration timeout, String... team) {
    start("c");
    later(1);
    try (AgentSynchronizer other = builder().run("sub").build()) {
      other.arrive("q", "b", Set.of(team), SyncOptions.builder().timeout(timeout).build());
    }
    arrive(0, "lead", "b");
  }

  @Test
  void theCauseIsTheDeath_withTheWholeChain() {
    start("b");
    bWaitsInAnotherRun(Duration.ofHours(1), "c");
    exit("c", 3);

    Cause cause = cause();
    assertThat(cause.message()).isEqualTo("c died");
    assertThat(cause.waits())
        .containsExactly("b is waiting at q in run sub for c", "lead is waiting at p for b");
  }

  @Test
  void theStoredCauseKeepsTheChain() {
    bWaitsInAnotherRun(Duration.ofHours(1), "c");
    exit("c", 3);

    assertThat(causeOfTimeout().waits())
        .containsExactly("b waited at q in run sub for c", "lead waited at p for b");
  }

  @Test
  void anAgentThatExitsBecauseItsWaitThereFailedIsNotBlamed() {
    start("b");
    bWaitsInAnotherRun(Duration.ofSeconds(20), "c");
    exit("c", 3);
    sync.causes();
    later(20);
    try (AgentSynchronizer other = builder().run("sub").build()) {
      other.withdraw("q", 1, "nobody");
    }
    exit("b", 1);

    assertThat(cause().agents()).containsExactly("c");
  }

  @Test
  void aHealthyWaitThereRaisesNoAlarm() {
    start("b");
    bWaitsInAnotherRun(Duration.ofHours(1), "c");

    assertThat(cause().urgent()).isFalse();
  }

  @Test
  void aSimilarJobWithTheSameNamesIsNotFollowed() {
    bWaitsInAnotherRun(Duration.ofHours(1), "c", "lead");
    exit("c", 3);

    assertThat(cause().kind()).isEqualTo(CauseKind.NEVER_STARTED);
  }
}
