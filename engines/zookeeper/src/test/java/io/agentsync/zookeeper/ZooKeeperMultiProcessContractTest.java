package io.agentsync.zookeeper;

import io.agentsync.testkit.MultiProcessContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class ZooKeeperMultiProcessContractTest implements MultiProcessContract {

  private final String location = TestEnsemble.freshLocationForProcesses();

  @Override
  public String location() {
    return location;
  }
}
