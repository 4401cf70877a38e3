package io.agentsync.postgresql;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Map;

/**
 * A private key in one of the formats that psql accepts: PKCS#8, PKCS#1 (RSA) or SEC 1 (elliptic
 * curves), as PEM or DER. The JDK reads only PKCS#8, which is a wrapper around the other two.
 */
record KeyFile(Path path) {

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION = {0x02, 1, 0};

  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

  /** Returns whether a key is PKCS#12 or binary PKCS#8, which the driver can also decrypt. */
  static boolean isForDriver(String file) {
    try {
      return file.isEmpty()
          || file.matches("(?i).*\\.(p12|pfx)")
          || isPkcs8(Files.readAllBytes(Path.of(file)));
    } catch (IOException e) {
      // This is reported if a server asks for the key.
      return false;
    }
  }

  /** Reads the key that belongs to a certificate's public key. */
  PrivateKey read(PublicKey certified) throws Failure {
    byte[] content = content();
    if (Pem.isEncrypted(content)) {
      throw unusable(
          "is an encrypted PEM key, which is not supported",
          "Run `openssl pkey -in '%s' -out plain.key`, and set sslkey to the new file"
              .formatted(path));
    }
    byte[] der = Pem.blocks(content, "PRIVATE KEY").stream().findFirst().orElse(content);
    String remedy = "Set sslkey to the key of the certificate in sslcert";
    try {
      PrivateKey key =
          KeyFactory.getInstance(certified.getAlgorithm())
              .generatePrivate(
                  new PKCS8EncodedKeySpec(isPkcs8(der) ? der : asPkcs8(der, certified)));
      if (!isPair(key, certified)) {
        throw unusable("does not match the client certificate", remedy);
      }
      return key;
    } catch (GeneralSecurityException e) {
      throw unusable(
          "is not a private %s key in PEM or DER format that this JVM supports"
              .formatted(certified.getAlgorithm()),
          remedy);
    }
  }

  private byte[] content() throws Failure {
    try {
      if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class);
        String mode = PosixFilePermissions.toString(file.permissions());
        // As in psql, root may share a key with a group.
        if (!mode.matches(file.owner().getName().matches("root|0") ? "....-----" : "...------")) {
          throw unusable(
              "is open to other users (%s)".formatted(mode),
              "Run `chmod 600 '%s'`".formatted(path));
        }
      }
      return Files.readAllBytes(path);
    } catch (IOException e) {
      throw unusable(Files.exists(path) ? "is not readable" : "does not exist", "Check sslkey");
    }
  }

  /** A server answers the wrong key by closing the connection, which looks like an outage. */
  private static boolean isPair(PrivateKey key, PublicKey certified)
      throws GeneralSecurityException {
    String algorithm = SIGNATURES.get(key.getAlgorithm());
    if (algorithm == null) {
      return true;
    }
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(certified.getEncoded());
    byte[] signed = signature.sign();
    signature.initVerify(certified);
    signature.update(certified.getEncoded());
    try {
      return signature.verify(signed);
    } catch (SignatureException otherLength) {
      return false;
    }
  }

  /** Only PKCS#8 names an algorithm: after the version or, if it is encrypted, first of all. */
  private static boolean isPkcs8(byte[] der) {
    if (der.length < 2 || der[0] != SEQUENCE) {
      return false;
    }
    int first = startOfContent(der);
    int second = first + VERSION.length;
    return second < der.length && (der[first] == SEQUENCE || der[second] == SEQUENCE);
  }

  private static byte[] asPkcs8(byte[] key, PublicKey certified) {
    // An encoded public key starts with the same short element, which names algorithm and curve.
    byte[] encoded = certified.getEncoded();
    int start = startOfContent(encoded);
    byte[] algorithm = Arrays.copyOfRange(encoded, start, start + 2 + (encoded[start + 1] & 0x7f));
    return element(SEQUENCE, VERSION, algorithm, element(OCTET_STRING, key));
  }

  /** Skips a tag and a length. From 128 on, the first byte of a length counts its other bytes. */
  private static int startOfContent(byte[] der) {
    return 2 + (der[1] < 0 ? der[1] & 0x7f : 0);
  }

  private static byte[] element(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream der = new ByteArrayOutputStream();
    der.write(tag);
    if (length > 0xff) {
      der.write(0x82);
      der.write(length >> 8);
    } else if (length > 0x7f) {
      der.write(0x81);
    }
    der.write(length);
    Arrays.stream(parts).forEach(der::writeBytes);
    return der.toByteArray();
  }

  private Failure unusable(String reason, String remedy) {
    return Failure.permanent("the client key %s %s".formatted(path, reason), remedy);
  }
}
