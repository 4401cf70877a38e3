package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.Durability;

/** Opens the current test's store through the SDK. */
interface StoreOfTest {

  /** Returns the location, for {@link AgentSynchronizer#open(String)}. */
  String location();

  /** Opens the store outside any run. */
  default AgentSynchronizer synchronizer() {
    return builder().build();
  }

  /** Opens the store in a run. */
  default AgentSynchronizer synchronizerIn(String run) {
    return builder().run(run).build();
  }

  private SynchronizerBuilder builder() {
    return AgentSynchronizer.builder().store(location()).durability(Durability.PROCESS);
  }
}
