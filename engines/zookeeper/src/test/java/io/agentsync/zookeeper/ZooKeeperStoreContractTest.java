package io.agentsync.zookeeper;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.testkit.JournalStoreContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class ZooKeeperStoreContractTest implements JournalStoreContract {

  private final String location = TestEnsemble.freshLocation();

  @Override
  public JournalStore open() {
    return Engines.open(location, Durability.PROCESS);
  }
}
