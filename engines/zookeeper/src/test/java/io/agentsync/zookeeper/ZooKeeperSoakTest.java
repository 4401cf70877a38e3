package io.agentsync.zookeeper;

import io.agentsync.testkit.SoakContract;
import java.io.IOException;
import java.time.Duration;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

@Tag("needs-idle-machine")
@Tag("soak")
@Tag("full-size-only")
class ZooKeeperSoakTest implements SoakContract {

  private TestingServer server;

  @BeforeEach
  void start() throws Exception {
    server = new TestingServer(TestCluster.server(-1, 200), true);
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  /** On a busy machine, many processes connect slowly. */
  @Override
  public String location() {
    return "zookeeper://%s/soak?session-timeout=2s&connect-timeout=30s"
        .formatted(server.getConnectString());
  }

  @Override
  public void stopServerFor(Duration outage) throws Exception {
    server.stop();
    Thread.sleep(outage.toMillis());
    server.restart();
  }
}
