package io.agentsync.zookeeper;

import io.agentsync.model.Durations;
import io.agentsync.zookeeper.ServersCheck.ServerStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception.SSLContextException;
import org.jspecify.annotations.Nullable;

/**
 * Asks single servers for their state with the command {@code srvr}.
 *
 * <p>ZooKeeper's own {@code FourLetterWordMain} ignores TLS settings from a file, does not check
 * host names, and can wait forever for a TLS handshake.
 */
final class ServerProbe {

  private static final int MAX_ANSWER_BYTES = 64 * 1024;

  private final int timeoutMillis;

  /** Makes TLS connections; null if the client uses none. */
  private final @Nullable SSLSocketFactory tls;

  private final boolean checksHostName;

  /**
   * Creates a probe that connects like the client.
   *
   * @throws SSLContextException if the settings for TLS cannot be used
   */
  ServerProbe(ZKClientConfig config, Duration timeout) throws SSLContextException {
    this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    if (config.getBoolean(ZKClientConfig.SECURE_CLIENT)) {
      try (ClientX509Util util = new ClientX509Util()) {
        this.tls = util.createSSLContext(config).getSocketFactory();
        this.checksHostName = util.isServerHostnameVerificationEnabled(config);
      }
    } else {
      this.tls = null;
      this.checksHostName = false;
    }
  }

  ServerStatus probe(String host) {
    int colon = host.lastIndexOf(':');
    String name = host.substring(0, colon).replaceAll("[\\[\\]]", "");
    int port = Integer.parseInt(host.substring(colon + 1));
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(timeoutMillis);
      socket.connect(new InetSocketAddress(name, port), timeoutMillis);
      return ask(host, tls == null ? socket : encrypt(tls, socket, name, port));
    } catch (IOException | IllegalArgumentException e) {
      return ServerStatus.unreachable(host, reason(e));
    }
  }

  private ServerStatus ask(String host, Socket socket) throws IOException {
    try {
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().flush();
      byte[] answer = socket.getInputStream().readNBytes(MAX_ANSWER_BYTES);
      return ServerStatus.parse(host, new String(answer, StandardCharsets.UTF_8));
    } catch (SocketTimeoutException e) {
      return ServerStatus.notZooKeeper(host, noResponse());
    }
  }

  private SSLSocket encrypt(SSLSocketFactory factory, Socket connected, String host, int port)
      throws IOException {
    SSLSocket socket = (SSLSocket) factory.createSocket(connected, host, port, true);
    if (checksHostName) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
    }
    socket.startHandshake();
    return socket;
  }

  private String noResponse() {
    return "no response within " + Durations.format(Duration.ofMillis(timeoutMillis));
  }

  private String reason(Exception e) {
    if (e instanceof UnknownHostException) {
      return "unknown host";
    }
    if (e instanceof SocketTimeoutException) {
      return noResponse();
    }
    if (e instanceof SSLException) {
      return "TLS error: " + e.getMessage();
    }
    return e instanceof NoRouteToHostException
        ? "no route to host"
        : String.valueOf(e.getMessage());
  }
}
