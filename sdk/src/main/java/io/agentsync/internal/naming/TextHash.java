package io.agentsync.internal.naming;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** Hashes a sequence of texts with SHA-256. It can be used again after {@link #finish}. */
final class TextHash {

  private static final int CHUNK = 512;

  private final MessageDigest sha;
  private final byte[] chunk = new byte[CHUNK];
  private int filled;

  TextHash() {
    try {
      sha = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256.", e);
    }
  }

  String of(List<String> texts) {
    texts.forEach(this::add);
    return finish();
  }

  TextHash add(String text) {
    putInt(text.length());
    // An encoder would replace all lone surrogates with the same character.
    for (int i = 0; i < text.length(); i++) {
      put(text.charAt(i));
    }
    return this;
  }

  /** Adds the hexadecimal text of the remaining bytes, without holding that text in memory. */
  TextHash addHex(ByteBuffer bytes) {
    HexFormat hex = HexFormat.of();
    putInt(2 * bytes.remaining());
    for (int i = bytes.position(); i < bytes.limit(); i++) {
      put(hex.toHighHexDigit(bytes.get(i)));
      put(hex.toLowHexDigit(bytes.get(i)));
    }
    return this;
  }

  TextHash addBits(long bits) {
    putInt((int) (bits >>> Integer.SIZE));
    putInt((int) bits);
    return this;
  }

  /** Returns the hash in hexadecimal. */
  String finish() {
    flush();
    return HexFormat.of().formatHex(sha.digest());
  }

  private void putInt(int bits) {
    put(bits >>> Character.SIZE);
    put(bits);
  }

  private void put(int twoBytes) {
    chunk[filled++] = (byte) (twoBytes >>> Byte.SIZE);
    chunk[filled++] = (byte) twoBytes;
    if (filled == CHUNK) {
      flush();
    }
  }

  private void flush() {
    sha.update(chunk, 0, filled);
    filled = 0;
  }
}
