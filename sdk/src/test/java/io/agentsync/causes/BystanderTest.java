package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.AgentStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOptions;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An agent that only suffers from another agent's fault does not get the blame. */
class BystanderTest extends BlameTestBase {

  @Test
  void anAgentThatWasWaitingElsewhere_isNotToldToStartEarlier() {
    arrive(0, "a", "b");
    sync.arrive(
        "q", "b", Set.of("b", "c"), SyncOptions.builder().timeout(TIMEOUT.plusSeconds(1)).build());
    causeOfTimeout();
    later(3);
    arrive(1, "b", "a");

    assertThat(advice(causeOfTimeout())).startsWith("Start the agents closer together");
  }

  @Test
  void anAgentThatHasThrownTheExceptionOfItsWait_isNotTheOneToFix() {
    start("b");
    arrive(0, "a", "b");
    sync.registry()
        .updateAgentStatus(
            "b", AgentStatus.ERROR, "run() failed: " + SyncFailedException.class.getName());

    assertThat(advice(cause()))
        .isEqualTo("Fix the cause of that failed wait and restart each agent that has ended.");
  }

  @Test
  void aCycleOfWaitsThatCanDoWithoutAFailedAgent_doesNotHideIt() {
    SyncOptions two = SyncOptions.builder().timeout(TIMEOUT).atLeast(2).build();
    start("c");
    sync.arrive("p", "a", Set.of("b", "c"), two);
    sync.arrive("q", "b", Set.of("a", "c"), two);
    exit("c", 1);

    assertThat(sync.diagnoseSyncIssues("p").causes())
        .extracting(it -> it.kind())
        .contains(CauseKind.DEADLOCK, CauseKind.DIED);
  }
}
