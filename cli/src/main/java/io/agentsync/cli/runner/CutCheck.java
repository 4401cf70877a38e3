package io.agentsync.cli.runner;

import io.agentsync.internal.machine.Pipes;
import java.io.IOException;
import java.io.InputStream;

/**
 * Notices an output that may have been cut, because its writer does not wait for a full pipe. That
 * is a Node which {@link BlockingNode} has not reached. An output that just fills the pipe looks
 * the same as a cut one, so this also takes a sign of such a writer. The reader is never paused.
 */
final class CutCheck {

  /** The size of a read. After a shorter one, the pipe is empty. */
  static final int CHUNK = 64 * 1024;

  /** What large writes leave unused in a full pipe. Small ones can waste half of each page. */
  private static final int UNUSED = 8 * 1024;

  private static final int PAGE = 4096;

  /**
   * The process whose standard output is read.
   *
   * @param mayBeNode backs up the pipe's mode, which Node may restore before the reader has woken
   */
  record Writer(long pid, boolean mayBeNode) {}

  private final int capacity;
  private final InputStream pipe;
  private final Writer writer;
  private long total;
  private long lastLook;
  private boolean nonBlocking;
  private boolean sawNode;

  /** Whether the pipe has been filled to its capacity, which only large writes do. */
  private boolean fillsPages;

  /** Whether the output has continued after the pipe was seen in blocking mode. */
  private boolean waits;

  /** How much had been written when the pipe was possibly full, until that writer continues. */
  private long fullAt = -1;

  private long blockingAt = -1;

  /** Watches a pipe, and reads nothing from it. */
  CutCheck(int capacity, InputStream pipe, Writer writer) {
    this.capacity = capacity;
    this.pipe = pipe;
    this.writer = writer;
  }

  /** Notes one read. Call this immediately, because Node restores the pipe's mode when it exits. */
  synchronized void note(byte[] bytes) {
    total += bytes.length;
    if (total - lastLook < CHUNK / 4 && fullAt < 0) {
      return;
    }
    lastLook = total;
    int left = available();
    long written = total + left;
    boolean nonBlockingNow = Pipes.hasNonBlockingStdout(writer.pid());
    nonBlocking |= nonBlockingNow;
    // Other programs use the non-blocking mode too, such as ssh, and do wait.
    sawNode = sawNode || (nonBlockingNow && (writer.mayBeNode() || Pipes.runsNode(writer.pid())));
    if (blockingAt < 0 && !nonBlockingNow && total >= CHUNK) {
      blockingAt = written;
    }
    waits |= blockingAt >= 0 && written > blockingAt + UNUSED;

    int level = bytes.length + left;
    boolean full = level >= capacity - UNUSED;
    fillsPages |= full;
    if (full || (!fillsPages && (sawNode || writer.mayBeNode()) && mayBeFull(level, bytes))) {
      fullAt = written;
    } else if (written > fullAt && (nonBlockingNow || (fillsPages && written > fullAt + UNUSED))) {
      fullAt = -1;
    }
  }

  /**
   * Returns whether small writes may have filled the pipe. Each leaves up to its own length unused
   * in a page, and is taken to be one line, unless the writer is known to be Node.
   */
  private boolean mayBeFull(int level, byte[] bytes) {
    int longest = 0;
    int start = 0;
    for (int at = 0; at < bytes.length; at++) {
      if (bytes[at] == '\n') {
        longest = Math.max(longest, at + 1 - start);
        start = at + 1;
      }
    }
    int unused = sawNode ? PAGE / 2 : Math.min(longest, PAGE / 2);
    // Without line breaks, a chunk is hardly made of small writes.
    return longest > 0 && level >= capacity / PAGE * (PAGE - unused) - UNUSED;
  }

  private int available() {
    try {
      return pipe.available();
    } catch (IOException closed) {
      return 0;
    }
  }

  /** A script may print more after its Node has exited, so the cut need not be at the end. */
  synchronized boolean mayBeCut() {
    return fullAt >= 0
        && (sawNode || (nonBlocking && total == fullAt) || (writer.mayBeNode() && !waits));
  }
}
