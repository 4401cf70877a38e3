package io.agentsync.internal.directory;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Assumptions;

/** Skips tests of Unix domain sockets where there are none, as under Wine. */
final class Sockets {

  private Sockets() {}

  static boolean available() {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      return channel.isOpen();
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  static void assumeAvailable() {
    Assumptions.assumeTrue(available(), "this platform has no Unix domain sockets");
  }
}
