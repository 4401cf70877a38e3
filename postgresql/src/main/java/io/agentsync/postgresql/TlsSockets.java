package io.agentsync.postgresql;

import java.io.IOException;
import java.net.Socket;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.postgresql.ssl.LibPQFactory;

/**
 * Adds two features of psql to the JDBC driver's TLS sockets: limits on the TLS version, and {@code
 * sslrootcert=system}, which here means the JVM's trust store.
 *
 * <p>This class is public only so that the driver can instantiate it. Applications should not use
 * it.
 */
public final class TlsSockets extends LibPQFactory {

  /** The setting that lists the allowed TLS versions. */
  static final String VERSIONS = "agentsync.tlsVersions";

  private final List<String> versions;

  /**
   * Creates the factory. The JDBC driver calls this constructor.
   *
   * @throws SQLException if a certificate or key cannot be loaded
   */
  public TlsSockets(Properties settings) throws SQLException {
    super(trustsSystem(settings) ? withoutRootFile() : settings);
    if (trustsSystem(settings)) {
      factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
    }
    versions = List.of(settings.getProperty(VERSIONS, "TLSv1.2,TLSv1.3").split(",", -1));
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
