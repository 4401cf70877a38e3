package io.agentsync.postgresql;

import io.agentsync.testkit.MultiProcessContract;
import org.junit.jupiter.api.Tag;

@Tag("full-size-only")
class OldestServerProcessesTest implements MultiProcessContract {

  private final String location = TestServer.shared(TestServer.Version.OLDEST).newLocation();

  @Override
  public String location() {
    return location;
  }
}
