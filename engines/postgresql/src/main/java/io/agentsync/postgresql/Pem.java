package io.agentsync.postgresql;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the text format in which OpenSSL stores keys and certificates. */
final class Pem {

  private Pem() {}

  /** Decodes the blocks whose label ends with the given words. A damaged file has none. */
  static List<byte[]> blocks(byte[] file, String label) {
    try {
      return Pattern.compile("-----BEGIN [A-Z0-9 ]*" + label + "-----([^-]*)-----END")
          .matcher(new String(file, StandardCharsets.ISO_8859_1))
          .results()
          .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
          .toList();
    } catch (IllegalArgumentException notBase64) {
      return List.of();
    }
  }

  static boolean isEncrypted(byte[] file) {
    String text = new String(file, StandardCharsets.ISO_8859_1);
    return text.contains("BEGIN ENCRYPTED") || text.contains("Proc-Type: 4,ENCRYPTED");
  }
}
