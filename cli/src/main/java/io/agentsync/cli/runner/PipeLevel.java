package io.agentsync.cli.runner;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Notices that an output was probably cut, because its command exited without waiting for a full
 * pipe. Most commands do wait, and show it by writing more after the pipe has been full.
 */
final class PipeLevel {

  /** The size of a read. After a shorter one, the pipe is empty. */
  static final int CHUNK = 64 * 1024;

  private static final int REFILL_MILLIS = 250;
  private static final int IDLE_MILLIS = 50;

  private final int capacity;
  private final InputStream pipe;
  private long total;
  private long firstFullAt = -1;
  private boolean lastWasFull;

  /** Watches a pipe, from which this class reads nothing. */
  PipeLevel(int capacity, InputStream pipe) {
    this.capacity = capacity;
    this.pipe = pipe;
  }

  /** Notes one read. The first time that the pipe is full, this may pause. */
  synchronized void note(int count) throws IOException {
    total += count;
    lastWasFull = count == capacity;
    boolean becameLarge = total > TextSource.LONGEST && total - count <= TextSource.LONGEST;
    if (firstFullAt >= 0 || (count < CHUNK && !becameLarge)) {
      return;
    }
    int left = pipe.available();
    if (left == capacity || (count == CHUNK && count + left == capacity)) {
      awaitRefill(left);
    } else if (becameLarge && fillsUp(left)) {
      firstFullAt = total + capacity;
    }
  }

  /**
   * Lets a fast writer fill the pipe now. Otherwise, the pipe might first be full at the very end
   * of a complete output with a round size, such as 1 MiB.
   */
  private boolean fillsUp(int before) throws IOException {
    int left = before;
    int idle = 0;
    for (int waited = 0;
        left < capacity && idle < IDLE_MILLIS && waited < REFILL_MILLIS;
        waited++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
      int now = pipe.available();
      idle = now == left ? idle + 1 : 0;
      left = now;
    }
    return left == capacity;
  }

  /** Node tries a second time before it gives up, which must not pass for waiting. */
  private void awaitRefill(int before) throws IOException {
    int left = before;
    for (int waited = 0; left == before && left < capacity && waited < REFILL_MILLIS; waited++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
      left = pipe.available();
    }
    // If more has come without filling the pipe, this point has been passed.
    firstFullAt = total + (left == capacity ? left : before);
  }

  synchronized boolean endedAtCapacity() {
    return total == firstFullAt || (lastWasFull && total <= TextSource.LONGEST);
  }
}
