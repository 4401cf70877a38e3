package io.agentsync.internal.origin;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;

/** The digest by which inputs are recognized. */
public final class Sha256 {

  private static final int BUFFER = 32 * 1024;

  /** A smaller file is read to its end, so that an interrupt cannot cost a command its result. */
  private static final int UNINTERRUPTED = 16 << 20;

  /** As many bits as the name of a worker has, in hexadecimal. */
  static final int BRIEF = 15;

  private Sha256() {}

  public static MessageDigest create() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JVM has SHA-256.", e);
    }
  }

  /** Returns the beginning of a text's digest, as the origins of results store it. */
  public static String inBrief(String text) {
    return inBrief(text.getBytes(StandardCharsets.UTF_8));
  }

  static String inBrief(byte[] bytes) {
    return shortened(HexFormat.of().formatHex(create().digest(bytes)));
  }

  /** Returns the beginning of a digest, as the origins of results store it. */
  public static String shortened(String digest) {
    return digest.substring(0, BRIEF);
  }

  /** Returns the digest of a file in hexadecimal, and adds what it reads to a count of bytes. */
  public static String of(Path file, AtomicLong progress) throws IOException {
    MessageDigest sha = create();
    byte[] buffer = new byte[BUFFER];
    try (InputStream in = Files.newInputStream(file)) {
      long read = 0;
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        sha.update(buffer, 0, count);
        progress.addAndGet(count);
        read += count;
        if (read > UNINTERRUPTED && Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException();
        }
      }
    }
    return HexFormat.of().formatHex(sha.digest());
  }
}
