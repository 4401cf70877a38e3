package io.agentsync.postgresql;

import io.agentsync.testkit.MultiProcessContract;

class OldestServerProcessesTest implements MultiProcessContract {

  private final String location = TestServer.shared(TestServer.Version.OLDEST).newLocation();

  @Override
  public String location() {
    return location;
  }
}
