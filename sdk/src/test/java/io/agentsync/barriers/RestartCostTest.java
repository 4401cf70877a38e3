package io.agentsync.barriers;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.Machines;
import io.agentsync.testing.Machines.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Counts the requests about sessions, with which a process checks for dead waiters. */
class RestartCostTest {

  private static final Set<String> BOTH = Set.of("a", "b");

  /** The checks for lost agents (SP-13) depend on time, not on the number of rounds. */
  private static final SyncOptions NO_PROBES = SyncOptions.builder().waitForLost().build();

  @Test
  void sp26_aTeamInStepPaysTwoRequests_howeverManyRoundsFollow() throws Exception {
    try (Machines machines = new Machines()) {
      AgentSynchronizer first = machines.machine(Duration.ZERO).process();
      CompletableFuture<SyncResult> waiting =
          first.joinOrCreateSyncPoint("p", "a", BOTH, NO_PROBES);
      machines.pass(Duration.ofSeconds(2));
      Machine counted = machines.machine(Duration.ZERO);
      AgentSynchronizer second = counted.process();
      second.registry().registerAgent("b", "worker", List.of());
      machines.pass(Duration.ofSeconds(2));
      counted.sessionReads.set(0);

      for (int round = 0; round < 20; round++) {
        assertThat(second.meet("p", "b", BOTH, NO_PROBES).success()).isTrue();
        waiting.join();
        waiting = first.joinOrCreateSyncPoint("p", "a", BOTH, NO_PROBES);
      }

      assertThat(counted.sessionReads).hasValue(2);
    }
  }
}
