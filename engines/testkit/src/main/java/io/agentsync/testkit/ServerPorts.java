package io.agentsync.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Allocates ports for servers that a test stops and restarts. The ports are below the operating
 * system's ephemeral range, so a client or proxy cannot be assigned one while its server is down.
 */
public final class ServerPorts {

  private static final int FIRST = 12_000;
  private static final int COUNT = 20_000;

  /** Starts at a random port, so that tests in two JVMs are unlikely to collide. */
  private static int next = ThreadLocalRandom.current().nextInt(COUNT);

  private ServerPorts() {}

  /**
   * Returns a port that is free on the loopback address. Each call returns a different port.
   *
   * @throws IllegalStateException if no port is free
   */
  public static synchronized int next() {
    IOException refusal = null;
    for (int tries = 0; tries < COUNT; tries++) {
      int port = FIRST + next++ % COUNT;
      try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return free.getLocalPort();
      } catch (IOException inUse) {
        refusal = inUse;
      }
    }
    throw new IllegalStateException("No port is free on the loopback address.", refusal);
  }
}
