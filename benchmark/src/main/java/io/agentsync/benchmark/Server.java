package io.agentsync.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.locks.LockSupport;

/** A server that a peer needs, on a free port of this machine. */
final class Server implements AutoCloseable {

  private final Process process;
  private final int port;

  private Server(int port, String ready, List<String> command) throws IOException {
    this.port = port;
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    Scanner log = new Scanner(process.getInputStream(), UTF_8);
    String line;
    do {
      if (!log.hasNextLine()) {
        throw new IOException(command + " exited before it was ready");
      }
      line = log.nextLine();
    } while (!line.contains(ready));
  }

  static Server redis(Path directory) throws IOException {
    int port = freePort();
    return new Server(
        port,
        "Ready to accept connections",
        List.of(
            "redis-server",
            "--bind",
            "127.0.0.1",
            "--port",
            Integer.toString(port),
            "--dir",
            directory.toString(),
            "--save",
            ""));
  }

  static Server zooKeeper(String script, Path directory, boolean durable) throws IOException {
    int port = freePort();
    return new Server(
        port,
        "is listening",
        List.of(
            "env",
            "TMPDIR=" + directory,
            "JAVA_TOOL_OPTIONS=-Dzookeeper.forceSync=" + (durable ? "yes" : "no"),
            script,
            Integer.toString(port)));
  }

  static Server postgres(String script, Path disk, String... options) throws IOException {
    int port = freePort();
    List<String> command =
        new ArrayList<>(List.of("env", "TMPDIR=" + disk, script, Integer.toString(port)));
    command.addAll(List.of(options));
    return new Server(port, "is listening", command);
  }

  /** Returns the percentage of a core that the server's processes take within a time. */
  double measureLoad(Duration span) {
    List<ProcessHandle> all = process.descendants().toList();
    long before = processorNanos(all);
    long start = System.nanoTime();
    LockSupport.parkNanos(span.toNanos());
    return 100.0 * (processorNanos(all) - before) / (System.nanoTime() - start);
  }

  private static long processorNanos(List<ProcessHandle> processes) {
    return processes.stream()
        .flatMap(each -> each.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }

  int port() {
    return port;
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }
}
