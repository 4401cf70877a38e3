package io.agentsync.zookeeper;

import io.agentsync.testkit.SlowLink;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.apache.curator.test.TestingServer;

/** One server in this JVM for all tests. Each test has its own namespace. */
final class TestEnsemble {

  private static final TestingServer SERVER = start();

  private TestEnsemble() {}

  /** Returns a location that no other test uses. */
  static String freshLocation() {
    return "zookeeper://%s/test/%s?session-timeout=2s"
        .formatted(SERVER.getConnectString(), UUID.randomUUID());
  }

  /** Returns a fresh location for many processes: on a busy machine they connect slowly. */
  static String freshLocationForProcesses() {
    return freshLocation() + "&connect-timeout=30s";
  }

  /** Returns a new proxy to the server. */
  static FaultyProxy newProxy() throws IOException {
    return new FaultyProxy(SERVER.getPort());
  }

  /** Returns a new relay to the server with a round-trip time of 20 ms. */
  static SlowLink newSlowLink() {
    return new SlowLink(SERVER.getPort(), Duration.ofMillis(20));
  }

  /** Returns a location of the same store through a proxy. */
  static String through(FaultyProxy proxy, String location) {
    return location.replace(SERVER.getConnectString(), "127.0.0.1:" + proxy.port());
  }

  private static TestingServer start() {
    // Tests do not need to survive a power cut.
    System.setProperty("zookeeper.forceSync", "no");
    try {
      return new TestingServer(TestCluster.server(-1, 200), true);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
