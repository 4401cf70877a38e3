package io.agentsync.cli.waits;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Structured results of an exact size. Parsed, they take far more memory than one long string. */
final class Findings {

  private static final String RECORD =
      "{\"file\":\"src/m%05d.py\",\"score\":0.5,\"tags\":[\"io\",7],\"message\":\"unused – 未使用 😀\"},";

  private Findings() {}

  /** Returns a JSON array of records that takes the given number of bytes in UTF-8. */
  static String json(int bytes) {
    int each = RECORD.formatted(0).getBytes(UTF_8).length;
    int room = bytes - "[\"\"]".length();
    StringBuilder json = new StringBuilder("[");
    for (int i = 0; i < room / each; i++) {
      json.append(RECORD.formatted(i));
    }
    return json + "\"" + "x".repeat(room % each) + "\"]";
  }
}
