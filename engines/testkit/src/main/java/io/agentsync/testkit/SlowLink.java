package io.agentsync.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/**
 * A TCP relay on the loopback address that makes a local server behave like a distant one. It adds
 * latency, can limit the bandwidth, and counts round trips. Tests should assert on those counts,
 * which do not depend on the speed of the machine.
 *
 * <p>A round trip is counted whenever the server responds on a connection on which the client has
 * sent something since the last response.
 */
public final class SlowLink implements AutoCloseable {

  private static final byte[] END = new byte[0];

  private final int serverPort;
  private final long oneWayNanos;
  private final ServerSocket listener;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicLong roundTrips = new AtomicLong();
  private final AtomicLong bytesReceived = new AtomicLong();
  private volatile long bytesPerSecond = Long.MAX_VALUE;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Packet(long dueNanos, byte[] bytes) {}

  /**
   * Starts a relay.
   *
   * @param serverPort the server's port on the loopback address
   * @param roundTripTime the latency to add, half of it in each direction
   */
  public SlowLink(int serverPort, Duration roundTripTime) {
    this.serverPort = serverPort;
    this.oneWayNanos = roundTripTime.toNanos() / 2;
    try {
      this.listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    start(this::accept);
  }

  /** Returns the port that clients use instead of the server's. */
  public int port() {
    return listener.getLocalPort();
  }

  /** Returns a store location with the server's port replaced by this relay's. */
  public String through(String location) {
    return location.replaceAll(":" + serverPort + "(?=[/,?]|$)", ":" + port());
  }

  /** Limits the bandwidth of each connection, in each direction. */
  public void limitBandwidth(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  /** Returns the number of round trips so far, on all connections. */
  public long roundTrips() {
    return roundTrips.get();
  }

  /** Returns the number of bytes that the server has sent so far. */
  public long bytesReceived() {
    return bytesReceived.get();
  }

  /** Closes all connections and stops listening. */
  @Override
  public void close() {
    try {
      listener.close();
      for (Socket socket : sockets) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept() throws IOException {
    while (true) {
      Socket client = listener.accept();
      try {
        relay(client, new Socket(InetAddress.getLoopbackAddress(), serverPort));
      } catch (IOException serverIsDown) {
        client.close();
      }
    }
  }

  private void relay(Socket client, Socket server) throws IOException {
    for (Socket socket : Set.of(client, server)) {
      sockets.add(socket);
      socket.setTcpNoDelay(true);
    }
    AtomicBoolean asked = new AtomicBoolean();
    pipe(client, server, length -> asked.set(true));
    pipe(
        server,
        client,
        length -> {
          bytesReceived.addAndGet(length);
          if (asked.getAndSet(false)) {
            roundTrips.incrementAndGet();
          }
        });
  }

  /** Receives and delivers on separate threads, so that the delays of packets overlap. */
  private void pipe(Socket from, Socket to, IntConsumer received) {
    BlockingQueue<Packet> inFlight = new LinkedBlockingQueue<>();
    start(() -> receive(from, inFlight, received));
    start(() -> deliver(inFlight, to));
  }

  private void receive(Socket from, BlockingQueue<Packet> inFlight, IntConsumer received)
      throws IOException {
    long sentAt = System.nanoTime();
    try {
      InputStream in = from.getInputStream();
      byte[] buffer = new byte[16 * 1024];
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        received.accept(length);
        long now = System.nanoTime();
        sentAt = now + Math.max(0, sentAt - now) + length * 1_000_000_000L / bytesPerSecond;
        inFlight.add(new Packet(sentAt + oneWayNanos, Arrays.copyOf(buffer, length)));
      }
    } finally {
      inFlight.add(new Packet(System.nanoTime() + oneWayNanos, END));
    }
  }

  private void deliver(BlockingQueue<Packet> inFlight, Socket to)
      throws IOException, InterruptedException {
    try (to) {
      Packet packet;
      do {
        packet = inFlight.take();
        TimeUnit.NANOSECONDS.sleep(packet.dueNanos() - System.nanoTime());
        to.getOutputStream().write(packet.bytes());
      } while (packet.bytes().length > 0);
    } finally {
      sockets.remove(to);
    }
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private static void start(Task task) {
    Runnable untilClosed =
        () -> {
          try {
            task.run();
          } catch (IOException | InterruptedException closed) {
            // The client, the server or the test has closed the connection.
          }
        };
    Thread.ofPlatform().daemon().name("slow-link").start(untilClosed);
  }
}
