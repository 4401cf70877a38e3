package io.agentsync.postgresql;

import io.agentsync.testkit.ServiceContract;

class PostgresServiceTest implements ServiceContract {

  private final String location = TestServer.shared().newLocation();

  @Override
  public String location() {
    return location;
  }
}
