package io.agentsync.postgresql;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.SslMode;
import org.postgresql.ssl.LibPQFactory;
import org.postgresql.ssl.NonValidatingFactory;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/**
 * Adds three features of psql to the JDBC driver's TLS sockets: limits on the TLS version, its
 * formats of client keys, and {@code sslrootcert=system}, which here means the JVM's trust store.
 *
 * <p>This class is public only so that the driver can instantiate it. Applications should not use
 * it.
 */
public final class TlsSockets extends LibPQFactory {

  /** The setting that lists the allowed TLS versions. */
  static final String VERSIONS = "agentsync.tlsVersions";

  /** The setting that is present if {@link ClientCertificate} reads the key, not the driver. */
  static final String READS_KEY = "agentsync.readsKey";

  private final List<String> versions;
  private final @Nullable ClientCertificate client;

  /**
   * Creates the factory. The JDBC driver calls this constructor.
   *
   * @throws SQLException if a certificate or key cannot be loaded
   */
  public TlsSockets(Properties settings) throws SQLException {
    super(trustsSystem(settings) ? withoutRootFile() : settings);
    client =
        settings.getProperty(READS_KEY) == null
            ? null
            : new ClientCertificate(
                Path.of(settings.getProperty("sslcert")),
                new KeyFile(Path.of(settings.getProperty("sslkey"))));
    if (client != null) {
      factory = presenting(client, settings);
    } else if (trustsSystem(settings)) {
      factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
    }
    versions = List.of(settings.getProperty(VERSIONS, "TLSv1.2,TLSv1.3").split(",", -1));
  }

  private static SSLSocketFactory presenting(ClientCertificate client, Properties settings)
      throws SQLException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {client}, trustsSystem(settings) ? null : trust(settings), null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException | IOException e) {
      throw Failure.permanent(
          "TLS cannot be set up (%s)".formatted(e.getMessage()), "Check sslrootcert");
    }
  }

  /** Trusts the same servers as the driver, which does not share its trust managers. */
  private static TrustManager[] trust(Properties settings)
      throws GeneralSecurityException, IOException, SQLException {
    if (!SslMode.of(settings).verifyCertificate()) {
      return new TrustManager[] {new NonValidatingFactory.NonValidatingTM()};
    }
    KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
    roots.load(null, null);
    for (X509Certificate root :
        ClientCertificate.readAll(Path.of(settings.getProperty("sslrootcert", "")))) {
      roots.setCertificateEntry("root" + roots.size(), root);
    }
    TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
    managers.init(roots);
    return managers.getTrustManagers();
  }

  @Override
  public void throwKeyManagerException() throws PSQLException {
    Failure failure = client == null ? null : client.failure();
    if (failure != null) {
      throw new PSQLException(
          "The client key cannot be used.", PSQLState.CONNECTION_FAILURE, failure);
    }
    super.throwKeyManagerException();
  }

  private static boolean trustsSystem(Properties settings) {
    return "system".equals(settings.getProperty("sslrootcert"));
  }

  /** Returns settings for a factory that is replaced before it is used. */
  private static Properties withoutRootFile() {
    Properties settings = new Properties();
    settings.setProperty("sslmode", "require");
    return settings;
  }

  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
      throws IOException {
    SSLSocket socket = (SSLSocket) super.createSocket(plain, host, port, autoClose);
    socket.setEnabledProtocols(
        Stream.of(socket.getEnabledProtocols()).filter(versions::contains).toArray(String[]::new));
    return socket;
  }
}
