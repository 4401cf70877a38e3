package io.agentsync.cli.runner;

import io.agentsync.internal.machine.Pipes;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Notices an output that may have been cut, because its writer does not wait for a full pipe. That
 * is a Node which has bypassed {@link BlockingNode}. An output that just fills the pipe looks the
 * same as a cut one, so this also takes a sign of such a writer. The reader is never paused.
 */
final class CutCheck {

  /** The size of a read. After a shorter one, the pipe is empty. */
  static final int CHUNK = 64 * 1024;

  /** A full pipe holds less than its capacity if small writes have left pages partly unused. */
  private static final int UNUSED = 8 * 1024;

  /**
   * The process whose standard output is read.
   *
   * @param mayBeNode backs up the pipe's mode, which Node may restore before the reader has woken
   */
  record Writer(long pid, BooleanSupplier mayBeNode) {

    static Writer of(Process process, List<String> command, BlockingNode node) {
      return new Writer(process.pid(), () -> node.mayBeBypassedBy(command));
    }
  }

  private final int capacity;
  private final InputStream pipe;
  private final Writer writer;
  private boolean nonBlocking;
  private long total;
  private long lastFullAt = -1;

  /** Watches a pipe, and reads nothing from it. */
  CutCheck(int capacity, InputStream pipe, Writer writer) {
    this.capacity = capacity;
    this.pipe = pipe;
    this.writer = writer;
  }

  /** Notes one read. Call this immediately, because Node restores the pipe's mode when it exits. */
  synchronized void note(int count) {
    total += count;
    if (count < CHUNK - UNUSED) {
      return;
    }
    nonBlocking = nonBlocking || Pipes.hasNonBlockingStdout(writer.pid());
    int left = available();
    if (count + left >= capacity - UNUSED) {
      lastFullAt = total + left;
    }
  }

  private int available() {
    try {
      return pipe.available();
    } catch (IOException closed) {
      return 0;
    }
  }

  synchronized boolean mayBeCut() {
    return total == lastFullAt && (nonBlocking || writer.mayBeNode().getAsBoolean());
  }
}
