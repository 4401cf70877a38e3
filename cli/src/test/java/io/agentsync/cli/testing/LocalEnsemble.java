package io.agentsync.cli.testing;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;

/** A ZooKeeper server in this JVM. Every test gets a namespace of its own. */
public final class LocalEnsemble {

  private static final TestingServer SERVER = start();

  private LocalEnsemble() {}

  /** Returns a location without a store. */
  public static String freshLocation() {
    return freshLocation(Duration.ofSeconds(2));
  }

  public static String freshLocation(Duration sessionTimeout) {
    return "zookeeper://%s/test/%s?session-timeout=%ds"
        .formatted(SERVER.getConnectString(), UUID.randomUUID(), sessionTimeout.toSeconds());
  }

  private static TestingServer start() {
    // Tests need not survive a power cut.
    System.setProperty("zookeeper.forceSync", "no");
    try {
      return new TestingServer(
          new InstanceSpec(
              null,
              -1,
              -1,
              -1,
              true,
              -1,
              200,
              1000,
              Map.of("clientPortAddress", "127.0.0.1", "maxSessionTimeout", "60000")),
          true);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
