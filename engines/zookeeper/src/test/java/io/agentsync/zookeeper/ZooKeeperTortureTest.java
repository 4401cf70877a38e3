package io.agentsync.zookeeper;

import io.agentsync.testkit.TortureContract;
import org.junit.jupiter.api.Tag;

@Tag("full-size-only")
@Tag("needs-idle-machine")
class ZooKeeperTortureTest implements TortureContract {

  private final String location = TestEnsemble.freshLocationForProcesses();

  @Override
  public String location() {
    return location;
  }
}
