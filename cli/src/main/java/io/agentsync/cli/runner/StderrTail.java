package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.StoredOutput;
import io.agentsync.model.text.Secrets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Holds the end of a command's standard error or output, in a fixed amount of memory. */
final class StderrTail {

  /** Far more than is stored, because a long dump of properties may follow the error. */
  static final int SIZE = 256 * 1024;

  private static final int END_OF_ENDLESS_LINE = 200;

  /** These may quote an error, interrupt a stack trace, or push the real error out of sight. */
  private static final Pattern CONFIRMATIONS =
      Pattern.compile(Pattern.quote(StoredOutput.CONFIRMATION) + "[^\\n]*+\\n?");

  private final byte[] ring = new byte[SIZE];
  private long total;

  synchronized void append(byte[] bytes) {
    int done = 0;
    while (done < bytes.length) {
      int at = (int) (total % SIZE);
      int count = Math.min(bytes.length - done, SIZE - at);
      System.arraycopy(bytes, done, ring, at, count);
      done += count;
      total += count;
    }
  }

  synchronized void clear() {
    total = 0;
  }

  /**
   * Returns the text without colors and confirmations, and with only the last state of each
   * progress bar.
   */
  String text() {
    String text = Redraws.lastState(CONFIRMATIONS.matcher(decode()).replaceAll(""));
    // A secret can be recognized only while it is whole, so this comes before any further cut.
    return Secrets.mask(text.stripTrailing());
  }

  private synchronized String decode() {
    if (total <= SIZE) {
      return new String(ring, 0, (int) total, StandardCharsets.UTF_8);
    }
    int at = (int) (total % SIZE);
    byte[] bytes = ByteBuffer.allocate(SIZE).put(ring, at, SIZE - at).put(ring, 0, at).array();
    return withoutPartialLine(
        Redraws.withReturns(new String(bytes, StandardCharsets.UTF_8)).stripTrailing());
  }

  /** The first line may begin in the middle of a secret. */
  private static String withoutPartialLine(String text) {
    for (int i = 0; i < text.length(); i++) {
      if ("\n\r\0".indexOf(text.charAt(i)) >= 0) {
        return text.substring(i + 1);
      }
    }
    String masked = Secrets.mask(Redraws.ESCAPES.matcher(text).replaceAll(""));
    return masked.length() < SIZE / 8
        ? ""
        : "..."
            + masked.substring(masked.offsetByCodePoints(masked.length(), -END_OF_ENDLESS_LINE));
  }

  synchronized long bytesSeen() {
    return total;
  }
}
