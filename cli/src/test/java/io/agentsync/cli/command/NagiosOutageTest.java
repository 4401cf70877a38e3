package io.agentsync.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.cert.CertificateException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nagios keeps UNKNOWN for misuse and a plugin's own failures, and many sites page on CRITICAL. */
class NagiosOutageTest {

  @Tag("needs-time")
  @ParameterizedTest
  @ValueSource(
      strings = {"postgresql://agents@127.0.0.1:%d/agents", "zookeeper://127.0.0.1:%d/agents"})
  void anUnreachableServerIsCritical(String location) throws IOException {
    int port;
    try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = closed.getLocalPort();
    }

    Tool.Ran ran =
        Tool.in(Map.of("AGENT_SYNC_STORE", location.formatted(port))).run("stats", "-o", "nagios");

    assertThat(ran.out()).startsWith("AGENT-SYNC CRITICAL: ").hasLineCount(1);
    assertThat(ran.code()).isEqualTo(2);
  }

  @Test
  void aRejectedLoginIsNotAnOutage() {
    assertThat(ServerOutage.explains(new StoreException("db", "rejected", null))).isFalse();
  }

  @Test
  void aCertificateThatIsNotTrustedIsNotAnOutage() {
    IOException handshake = new IOException(new CertificateException());

    assertThat(ServerOutage.explains(new StoreUnreachableException("db", "TLS", handshake)))
        .isFalse();
  }
}
