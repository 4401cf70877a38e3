package io.agentsync.postgresql;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** The arguments of one call of {@code append_records}, which is safe to repeat. */
final class Append {

  final long journal;
  final long lastStart;
  final long lastToken;
  final long token = ThreadLocalRandom.current().nextLong();
  final byte[] lines;
  private boolean attempted;

  Append(long journal, long lastStart, long lastToken, List<byte[]> records) {
    this.journal = journal;
    this.lastStart = lastStart;
    this.lastToken = lastToken;
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    for (byte[] record : records) {
      joined.writeBytes(record);
      joined.write('\n');
    }
    this.lines = joined.toByteArray();
  }

  /**
   * Notes an attempt, and returns whether there was an earlier one. The server then checks first
   * whether the token has been written.
   */
  boolean again() {
    boolean again = attempted;
    attempted = true;
    return again;
  }
}
