package io.agentsync.cli;

import java.util.Map;
import java.util.UUID;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;

/** A ZooKeeper server in this JVM. Every test gets a namespace of its own. */
final class LocalEnsemble {

  private static final TestingServer SERVER = start();

  private LocalEnsemble() {}

  /** Returns a location without a store. */
  static String freshLocation() {
    return "zookeeper://%s/test/%s?session-timeout=2s"
        .formatted(SERVER.getConnectString(), UUID.randomUUID());
  }

  private static TestingServer start() {
    // Tests need not survive a power cut.
    System.setProperty("zookeeper.forceSync", "no");
    try {
      return new TestingServer(
          new InstanceSpec(
              null, -1, -1, -1, true, -1, 200, 1000, Map.of("clientPortAddress", "127.0.0.1")),
          true);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
