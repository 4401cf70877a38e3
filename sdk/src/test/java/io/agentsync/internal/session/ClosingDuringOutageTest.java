package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.model.ManualTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each request to a store that is down takes seconds, so closing must not make one per agent. */
class ClosingDuringOutageTest {

  @Test
  void closingManyAgentsTakesNoMoreRequestsThanClosingOne() {
    assertThat(requestsToClose(20)).isPositive().isEqualTo(requestsToClose(1));
  }

  private static int requestsToClose(int agents) {
    ScriptedStore store = new ScriptedStore();
    OngoingWork work = new OngoingWork(Ticker.SYSTEM, new DropWatch(_ -> 0));
    try (TestRegistry registry = new TestRegistry(store.scripted(), new ManualTime())) {
      Profile profile = new Profile("role", Set.of(), Map.of());
      StoreHandle owner =
          new StoreHandle(store.plain(), new ManualTime(), Duration.ZERO, Optional.empty(), true);
      for (int i = 0; i < agents; i++) {
        AgentLease.takeAll(registry.agents, work, owner, Map.of("agent-" + i, any -> profile));
      }
      store.cutOff();
      int before = store.callsSoFar();
      work.close();
      int requests = store.callsSoFar() - before;
      store.heal();
      return requests;
    }
  }
}
