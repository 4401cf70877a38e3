package io.agentsync.postgresql;

import java.time.Duration;

/**
 * How many bytes to transfer with one request, in one direction. All threads share a connection, so
 * the size adapts to the bandwidth: a piece should not keep the others waiting for long.
 */
final class PieceSize {

  /** Below this size, the time of a request says nothing about the bandwidth. */
  static final int SMALLEST = 4 << 10;

  /** Safe on a slow link, whose bandwidth is not known yet. */
  static final int FIRST = 16 << 10;

  /** Bounds the delay if the bandwidth suddenly drops. */
  static final int LARGEST = 256 << 10;

  /** The time that a piece may take on top of the latency: a third of {@link Database#SHORT}. */
  private static final long TARGET_NANOS = Duration.ofMillis(300).toNanos();

  /** Reaches the largest size with the third piece. */
  private static final int GROWTH = 4;

  private volatile int bytes = FIRST;

  int bytes() {
    return bytes;
  }

  /** Returns how many rows of the given size fit into a piece. */
  int rows(int rowBytes) {
    return bytes / rowBytes;
  }

  /** Returns to a safe size after a lost connection, which a large piece may have caused. */
  void startOver() {
    bytes = Math.min(bytes, FIRST);
  }

  /** Adapts the size to a transfer that took the given time, not counting the latency. */
  void observe(long transferred, long nanos) {
    long affordable = transferred * TARGET_NANOS / Math.max(1, nanos);
    if (nanos > TARGET_NANOS && transferred >= SMALLEST) {
      bytes = (int) Math.max(SMALLEST, Math.min(affordable, bytes));
    } else if (transferred >= SMALLEST / 2) {
      // A piece need not be full: reads share it, and most of them find nothing.
      long most = Math.min(LARGEST, (long) GROWTH * bytes);
      bytes = (int) Math.max(bytes, Math.min(affordable, most));
    }
  }
}
