package io.agentsync.zookeeper;

import io.agentsync.model.text.Throwables;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Why TLS keeps this client from a server. Only the types of the exceptions decide that, because
 * their messages vary.
 *
 * @param found what has failed
 * @param remedy what to do about it
 */
record TlsFailure(String found, String remedy, Exception cause) {

  /** The client's key store or trust store cannot be used. */
  static TlsFailure ofSettings(Exception cause, ClientSettings settings) {
    return new TlsFailure(
        "TLS cannot be set up: " + EnsembleCheckup.rootMessage(cause),
        "check the key store and trust store settings in " + settings.source(),
        cause);
  }

  /** Explains the error that has ended an exchange with a server. */
  static TlsFailure of(
      String host, SSLException error, TlsExchange exchange, ClientSettings settings) {
    List<Throwable> chain = Throwables.chain(error);
    String certificate = "the certificate of %s %s (%s)";
    String detail = EnsembleCheckup.rootMessage(error);
    if (has(chain, CertificateExpiredException.class)
        || has(chain, CertificateNotYetValidException.class)) {
      return new TlsFailure(
          certificate.formatted(host, "has expired or is not valid yet", detail),
          "renew the certificate, or correct this machine's clock",
          error);
    }
    if (has(chain, CertPathBuilderException.class)
        || has(chain, CertPathValidatorException.class)) {
      return new TlsFailure(
          certificate.formatted(host, "is not trusted", detail),
          "replace the certificate, or add its issuer to the trust store that zookeeper.ssl.trustStore.location names in "
              + settings.source(),
          error);
    }
    // The checks of a host name throw this very class, and the other checks throw a subclass.
    if (exchange.checksHostName()
        && chain.stream().anyMatch(it -> it.getClass() == CertificateException.class)) {
      return new TlsFailure(
          certificate.formatted(host, "is for another name", detail), forName(settings), error);
    }
    if (has(chain, CertificateException.class)) {
      return new TlsFailure(
          certificate.formatted(host, "was refused", detail),
          "give the server a certificate that is valid for a TLS server",
          error);
    }
    if (error instanceof SSLHandshakeException && exchange.hasIdentifiedItself()) {
      return new TlsFailure(
          "%s requires a client certificate, and got none that it accepts (%s)"
              .formatted(host, detail),
          "set zookeeper.ssl.keyStore.location in %s to a key store with a valid certificate that the server trusts"
              .formatted(settings.source()),
          error);
    }
    return new TlsFailure(
        "TLS with %s failed (%s)".formatted(host, detail),
        "check that the port uses TLS, and that the server supports the protocols and cipher suites in "
            + settings.source(),
        error);
  }

  /** Returns the finding and the remedy as the end of an error message. */
  String sentences() {
    return found + ". " + Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1);
  }

  private static String forName(ClientSettings settings) {
    String remedy = "use a name from the certificate in the store's location, or ";
    return settings.wantsHostNameCheck()
        ? remedy + "give the server a certificate for this name"
        : remedy
            + "give the application Netty 4.1 (in Spring Boot, with the property netty.version), because zookeeper.ssl.hostnameVerification=false has no effect with Netty 4.2 or later";
  }

  private static boolean has(List<Throwable> chain, Class<? extends Throwable> type) {
    return chain.stream().anyMatch(type::isInstance);
  }
}
