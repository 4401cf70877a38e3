package io.agentsync.postgresql;

import io.agentsync.testkit.SoakContract;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("needs-idle-machine")
@Tag("soak")
@Tag("full-size-only")
class PostgresSoakTest implements SoakContract {

  private TestServer server;
  private String location;

  @BeforeEach
  void start(@TempDir Path data) {
    server = new TestServer(data);
    // On a busy machine, many processes connect slowly.
    location = server.newLocation() + "&session-timeout=2s&connect-timeout=30s";
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Override
  public String location() {
    return location;
  }

  @Override
  public void stopServerFor(Duration outage) throws InterruptedException {
    server.close();
    Thread.sleep(outage.toMillis());
    server.start();
  }
}
