package io.agentsync.zookeeper;

import io.agentsync.testkit.TortureContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("isolated")
class ZooKeeperTortureTest implements TortureContract {

  private final String location = TestEnsemble.freshLocationForProcesses();

  @Override
  public String location() {
    return location;
  }
}
