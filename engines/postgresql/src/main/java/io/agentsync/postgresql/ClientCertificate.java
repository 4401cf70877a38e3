package io.agentsync.postgresql;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the client's certificate in one TLS handshake. The key is read only if the server asks
 * for a certificate from its issuer, so a key that is meant for another server does no harm.
 */
final class ClientCertificate extends X509ExtendedKeyManager {

  private static final String ALIAS = "client";

  private final Path file;
  private final KeyFile keyFile;
  private List<X509Certificate> chain = List.of();
  private @Nullable PrivateKey key;
  private @Nullable Failure failure;

  ClientCertificate(Path file, KeyFile keyFile) {
    this.file = file;
    this.keyFile = keyFile;
  }

  /** Reads the certificates in a file, which may also hold a key. There is at least one. */
  static List<X509Certificate> readAll(Path file) throws IOException, CertificateException {
    byte[] content = Files.readAllBytes(file);
    List<byte[]> blocks = Pem.blocks(content, "CERTIFICATE");
    CertificateFactory parser = CertificateFactory.getInstance("X.509");
    List<X509Certificate> all = new ArrayList<>();
    for (byte[] block : blocks.isEmpty() ? List.of(content) : blocks) {
      parser
          .generateCertificates(new ByteArrayInputStream(block))
          .forEach(each -> all.add((X509Certificate) each));
    }
    if (all.isEmpty()) {
      throw new CertificateException(file + " is empty");
    }
    return all;
  }

  /** Returns why no certificate was presented. A key manager has no way to throw this. */
  @Nullable Failure failure() {
    return failure;
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    // The JDK asks for each type of key in turn, and checks the type itself.
    if (chain.isEmpty() && failure == null) {
      load(issuers == null ? List.of() : Arrays.asList(issuers));
    }
    return key == null ? null : ALIAS;
  }

  private void load(List<Principal> issuers) {
    try {
      chain = readAll(file);
      if (issuers.isEmpty()
          || chain.stream().anyMatch(it -> issuers.contains(it.getIssuerX500Principal()))) {
        key = keyFile.read(chain.get(0).getPublicKey());
      }
    } catch (IOException e) {
      failure = unusable(Files.exists(file) ? "is not readable" : "does not exist");
    } catch (CertificateException e) {
      failure = unusable("is not an X.509 certificate");
    } catch (Failure e) {
      failure = e;
    }
  }

  private Failure unusable(String reason) {
    return Failure.permanent(
        "the client certificate %s %s".formatted(file, reason), "Check sslcert");
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return chain.toArray(X509Certificate[]::new);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    return key;
  }

  @Override
  public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return new String[] {ALIAS};
  }

  @Override
  public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return new String[0];
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return null;
  }
}
