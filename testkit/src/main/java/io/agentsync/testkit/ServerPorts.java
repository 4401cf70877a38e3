package io.agentsync.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for servers that a test stops and starts. They are below those that the system gives out by
 * itself, any of which a client or a proxy may get while the server does not listen.
 */
public final class ServerPorts {

  private static final int FIRST = 12_000;
  private static final int COUNT = 20_000;

  /** Random, so that the tests of two JVMs keep apart. */
  private static int next = ThreadLocalRandom.current().nextInt(COUNT);

  private ServerPorts() {}

  /** Returns a port that is free on the loopback address, and another one each time. */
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
