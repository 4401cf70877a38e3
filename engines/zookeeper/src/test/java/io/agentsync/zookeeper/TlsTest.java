package io.agentsync.zookeeper;

import static io.agentsync.zookeeper.TestKeys.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Check;
import io.agentsync.model.Check.Grade;
import io.agentsync.model.Durability;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.testing.Eventually;
import io.agentsync.testkit.ServerPorts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.apache.zookeeper.common.X509Util;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections to a server that accepts only TLS. */
class TlsTest {

  private static final String ANY_NAME = "zookeeper.ssl.hostnameVerification=false";

  @TempDir static Path directory;

  private static ServerProcess server;

  @BeforeAll
  static void start() throws Exception {
    TestKeys.create(path("server.p12"), "CN=server", path("trust.p12"));
    TestKeys.create(path("other.p12"), "CN=other", path("others.p12"));
    TestKeys.createExpired(path("expired.p12"), path("server.p12"));
    server =
        ServerProcess.start(
            directory,
            "secureClientPort",
            Map.of(
                "serverCnxnFactory",
                "org.apache.zookeeper.server.NettyServerCnxnFactory",
                "ssl.keyStore.location",
                path("server.p12"),
                "ssl.keyStore.password",
                PASSWORD,
                "ssl.clientAuth",
                "none"),
            List.of());
    // The first handshake of a cold JVM can take longer than a checkup waits.
    try (JournalStore store = open(location("trust.p12", "60s"))) {
      store.exists();
    }
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String path(String name) {
    return directory.resolve(name).toString();
  }

  private static String location(String trust, String maxWait) throws IOException {
    return location("127.0.0.1:" + server.port(), trust, maxWait, "");
  }

  private static String location(String host, String trust, String maxWait, String setting)
      throws IOException {
    Path config =
        Files.writeString(
            Files.createTempFile(directory, "client", ".conf"),
            """
            zookeeper.client.secure=true
            zookeeper.ssl.trustStore.location=%s
            zookeeper.ssl.trustStore.password=%s
            %s
            """
                .formatted(path(trust), PASSWORD, setting));
    return "zookeeper://%s/ns?connect-timeout=%s&session-timeout=4s&config=%s"
        .formatted(host, maxWait, config);
  }

  private static String otherName() {
    return "localhost:" + server.port();
  }

  private static TrustManager trustManager() throws Exception {
    return X509Util.createTrustManager(
        path("trust.p12"), PASSWORD, null, false, false, false, false, false, true);
  }

  /** Returns a server that does nothing but handshakes, and trusts only the real server's key. */
  private static SSLServerSocket handshakes(String key, String protocol, boolean needsCertificate)
      throws Exception {
    SSLContext context = SSLContext.getInstance(protocol);
    context.init(
        new KeyManager[] {X509Util.createKeyManager(path(key), PASSWORD, null)},
        new TrustManager[] {trustManager()},
        null);
    SSLServerSocket listener =
        (SSLServerSocket)
            context
                .getServerSocketFactory()
                .createServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    listener.setEnabledProtocols(new String[] {protocol});
    listener.setNeedClientAuth(needsCertificate);
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          while (!listener.isClosed()) {
            try (SSLSocket client = (SSLSocket) listener.accept()) {
              client.startHandshake();
            } catch (IOException e) {
              // The client reports the failure.
            }
          }
        });
    return listener;
  }

  private static String location(SSLServerSocket listener, String setting) throws IOException {
    return location("127.0.0.1:" + listener.getLocalPort(), "trust.p12", "20s", setting);
  }

  private static Check onlyCheck(String location) {
    try (ZooKeeperStore store = (ZooKeeperStore) open(location)) {
      List<Check> found = store.checkUp();
      assertThat(found).extracting(Check::grade).containsExactly(Grade.PROBLEM);
      assertThat(found.toString()).doesNotContain(PASSWORD);
      return found.getFirst();
    }
  }

  /** On a busy machine, the probe may end only after the first call. */
  private static void assertCallsFailWith(String location, String reason) {
    try (JournalStore store = open(location)) {
      assertThat(
              Eventually.so(() ->
                  catchThrowableOfType(StoreUnreachableException.class, store::exists)
                      .reason()
                      .contains(reason)))
          .isTrue();
    }
  }

  private static JournalStore open(String location) {
    return Engines.open(location, Durability.POWER);
  }

  @Test
  void aClientThatTrustsTheServerConnects() throws Exception {
    try (ZooKeeperStore store = (ZooKeeperStore) open(location("trust.p12", "20s"))) {
      store.create(Space.of("syncpoints").journal("p"));
      assertThat(store.list(Space.of("syncpoints"))).hasSize(1);
      List<Check> found = store.checkUp();
      assertThat(found).extracting(Check::grade).doesNotContain(Grade.PROBLEM);
      assertThat(found.get(0).found()).contains("is ZooKeeper 3");
    }
  }

  @Test
  void theCheckOfTheHostNameCanBeTurnedOff() throws Exception {
    try (JournalStore store = open(location(otherName(), "trust.p12", "20s", ANY_NAME))) {
      assertThatCode(store::exists).doesNotThrowAnyException();
    }
  }

  @Test
  void theCheckupAcceptsTheCertificatesThatTheClientAccepts() throws Exception {
    // Outside FIPS mode, ZooKeeper also accepts a certificate for the host's address.
    EnsembleLocation location =
        EnsembleLocation.parse(
            location(otherName(), "trust.p12", "20s", "zookeeper.fips-mode=false"));
    ServerProbe probe = new ServerProbe(location, ClientSettings.load(location, Map.of()));
    assertThat(probe.probe(otherName()).kind()).isEqualTo(ServersCheck.Kind.SERVING);
  }

  @Test
  void theCheckupBlamesACertificateForAnotherName() throws Exception {
    Check check = onlyCheck(location(otherName(), "trust.p12", "20s", ""));
    assertThat(check.found())
        .contains("the certificate of " + otherName() + " is for another name");
    assertThat(check.remedy().orElseThrow()).doesNotContain("Netty");
  }

  @Test
  void nettyIsBlamedIfItChecksTheNameAgainstTheSetting() throws Exception {
    EnsembleLocation location =
        EnsembleLocation.parse(location(otherName(), "trust.p12", "20s", ANY_NAME));
    ClientSettings settings = ClientSettings.load(location, Map.of());
    SslContext asInNetty42 =
        SslContextBuilder.forClient()
            .trustManager(trustManager())
            .endpointIdentificationAlgorithm("HTTPS")
            .build();
    TlsExchange exchange = new TlsExchange(asInNetty42, "localhost", server.port(), settings);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      SSLException error =
          catchThrowableOfType(SSLException.class, () -> exchange.ask(socket, new byte[1], 1));
      assertThat(TlsFailure.of(otherName(), error, exchange, settings).remedy())
          .contains("Netty 4.1", "netty.version");
    }
  }

  @Test
  void theCheckupBlamesAnUntrustedCertificate() throws Exception {
    assertThat(onlyCheck(location("others.p12", "20s")).found()).contains("is not trusted");
  }

  @Test
  void theCheckupBlamesAnExpiredCertificate() throws Exception {
    try (SSLServerSocket listener = handshakes("expired.p12", "TLSv1.3", false)) {
      assertThat(onlyCheck(location(listener, "")).found()).contains("has expired");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void theCheckupBlamesAMissingClientCertificate(String protocol) throws Exception {
    try (SSLServerSocket listener = handshakes("server.p12", protocol, true)) {
      assertThat(onlyCheck(location(listener, "")).found())
          .contains("requires a client certificate");
    }
  }

  @Test
  void noCertificateIsBlamedIfTheProtocolsDiffer() throws Exception {
    try (SSLServerSocket listener = handshakes("server.p12", "TLSv1.3", true)) {
      Check check = onlyCheck(location(listener, "zookeeper.ssl.enabledProtocols=TLSv1.2"));
      assertThat(check.found()).startsWith("TLS with").doesNotContain("certificate");
    }
  }

  @Test
  void theCheckupBlamesAMissingTrustStore() throws Exception {
    assertThat(onlyCheck(location("missing.p12", "20s")).found()).contains("missing.p12");
  }

  @Test
  void aCallBlamesARefusedCertificateBesideAServerThatIsDown() throws Exception {
    String hosts = "127.0.0.1:%d,%s".formatted(ServerPorts.next(), otherName());
    assertCallsFailWith(
        location(hosts, "trust.p12", "500ms", ""), otherName() + " is for another name");
  }

  @Test
  void theFirstRequestOfAnOutageHasWaitedInFullEvenWithASharedTimeout() {
    AnswerTimeout timeout = new AnswerTimeout(Duration.ofSeconds(5));
    long start = System.nanoTime() - Duration.ofSeconds(6).toNanos();
    assertThat(timeout.shared().hasWaitedInFull(start)).isTrue();
    assertThat(timeout.shortened().hasWaitedInFull(start)).isFalse();
  }

  @Test
  void aCallBlamesAMissingTrustStore() throws Exception {
    assertCallsFailWith(location("missing.p12", "500ms"), "missing.p12");
  }

  @Test
  void aServerThatIsDownIsNoFailureOfTls() throws Exception {
    assertCallsFailWith(
        location("127.0.0.1:" + ServerPorts.next(), "trust.p12", "500ms", ""),
        "no ZooKeeper server is responding");
  }

  @Test
  void aPlainConnectionToATlsPortGetsAHint() throws Exception {
    try (ZooKeeperStore store =
        (ZooKeeperStore)
            open(
                "zookeeper://127.0.0.1:%d/ns?connect-timeout=2s&session-timeout=4s"
                    .formatted(server.port()))) {
      assertThat(store.checkUp().get(0).remedy())
          .hasValueSatisfying(remedy -> assertThat(remedy).contains("TLS"));
    }
  }
}
