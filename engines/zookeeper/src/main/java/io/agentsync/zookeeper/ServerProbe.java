package io.agentsync.zookeeper;

import io.agentsync.model.Durations;
import io.agentsync.zookeeper.ServersCheck.ServerStatus;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.common.ClientNettyX509Util;
import org.apache.zookeeper.common.X509Exception;
import org.jspecify.annotations.Nullable;

/**
 * Asks single servers for their state with the command {@code srvr}.
 *
 * <p>ZooKeeper's own {@code FourLetterWordMain} ignores TLS settings from a file, does not check
 * host names, and can wait forever for a TLS handshake.
 */
final class ServerProbe {

  private static final int MAX_ANSWER_BYTES = 64 * 1024;
  private static final Duration MAX_TIME = Duration.ofSeconds(2);

  /** A server loads its keys for each handshake, which takes long on a busy machine. */
  private static final Duration MAX_TIME_WITH_TLS = Duration.ofSeconds(5);

  private final ClientSettings settings;
  private final int timeoutMillis;

  /** Null if the client uses no TLS. */
  private final @Nullable SslContext tls;

  /**
   * Creates a probe that connects like the client.
   *
   * @throws X509Exception if the settings for TLS cannot be used
   */
  ServerProbe(EnsembleLocation location, ClientSettings settings) throws X509Exception {
    this.settings = settings;
    Duration max = settings.usesTls() ? MAX_TIME_WITH_TLS : MAX_TIME;
    this.timeoutMillis = (int) Math.min(location.connectTimeout().toMillis(), max.toMillis());
    this.tls = settings.usesTls() ? context(settings) : null;
  }

  private static SslContext context(ClientSettings settings) throws X509Exception {
    try (ClientNettyX509Util util = new ClientNettyX509Util()) {
      return util.createNettySslContextForClient(settings.config());
    } catch (SSLException | IllegalArgumentException e) {
      throw new X509Exception(e);
    }
  }

  ServerStatus probe(String host) {
    int colon = host.lastIndexOf(':');
    String name = host.substring(0, colon).replaceAll("[\\[\\]]", "");
    int port = Integer.parseInt(host.substring(colon + 1));
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(timeoutMillis);
      socket.connect(new InetSocketAddress(name, port), timeoutMillis);
      try {
        return tls == null
            ? ask(host, socket)
            : ask(host, socket, new TlsExchange(tls, name, port, settings));
      } catch (SocketTimeoutException e) {
        return ServerStatus.notZooKeeper(host, noResponse());
      }
    } catch (IOException | IllegalArgumentException e) {
      return ServerStatus.unreachable(host, reason(e));
    }
  }

  private static ServerStatus ask(String host, Socket socket) throws IOException {
    socket.getOutputStream().write(command());
    return parse(host, socket.getInputStream().readNBytes(MAX_ANSWER_BYTES));
  }

  private ServerStatus ask(String host, Socket socket, TlsExchange exchange) throws IOException {
    try {
      return parse(host, exchange.ask(socket, command(), MAX_ANSWER_BYTES));
    } catch (SSLException e) {
      return ServerStatus.tlsFailed(host, TlsFailure.of(host, e, exchange, settings));
    }
  }

  private static byte[] command() {
    return "srvr".getBytes(StandardCharsets.US_ASCII);
  }

  private static ServerStatus parse(String host, byte[] answer) {
    return ServerStatus.parse(host, new String(answer, StandardCharsets.UTF_8));
  }

  private String noResponse() {
    return "no response within " + Durations.format(Duration.ofMillis(timeoutMillis));
  }

  private String reason(Exception e) {
    return switch (e) {
      case UnknownHostException _ -> "unknown host";
      case SocketTimeoutException _ -> noResponse();
      case NoRouteToHostException _ -> "no route to host";
      default -> String.valueOf(e.getMessage());
    };
  }
}
