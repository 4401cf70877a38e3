package io.agentsync.zookeeper;

import io.agentsync.testkit.ServiceContract;

class ZooKeeperServiceTest implements ServiceContract {

  private final String location = TestEnsemble.freshLocationForProcesses();

  @Override
  public String location() {
    return location;
  }
}
