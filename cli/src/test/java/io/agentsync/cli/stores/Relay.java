package io.agentsync.cli.stores;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** A link to a local server that a test can cut. Its client has a session of its own. */
final class Relay implements AutoCloseable {

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new ArrayList<>();
  private final int serverPort;
  private final String location;
  private boolean cut;

  private interface Task {
    void run() throws IOException;
  }

  Relay(String direct) throws IOException {
    serverPort = URI.create(direct).getPort();
    location = direct.replace(":" + serverPort + "/", ":" + listener.getLocalPort() + "/");
    start(this::accept);
  }

  String location() {
    return location;
  }

  synchronized void cut() throws IOException {
    cut = true;
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  synchronized void heal() {
    cut = false;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut();
  }

  private void accept() throws IOException {
    while (true) {
      connect(listener.accept());
    }
  }

  private synchronized void connect(Socket client) throws IOException {
    if (cut) {
      client.close();
      return;
    }
    Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
    sockets.addAll(List.of(client, server));
    start(() -> copy(client, server));
    start(() -> copy(server, client));
  }

  private static void copy(Socket from, Socket to) throws IOException {
    try (to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    }
  }

  private static void start(Task task) {
    Runnable untilClosed =
        () -> {
          try {
            task.run();
          } catch (IOException closed) {
            // The client, the server or the test has closed the connection.
          }
        };
    Thread thread = new Thread(untilClosed, "relay");
    thread.setDaemon(true);
    thread.start();
  }
}
