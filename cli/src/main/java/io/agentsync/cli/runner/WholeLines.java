package io.agentsync.cli.runner;

import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;

/** Passes on a command's standard error in whole lines, so that it never mixes with another's. */
final class WholeLines {

  /** An endless line is broken here, to bound the memory. */
  private static final int LONGEST = 1024 * 1024;

  private final Consumer<byte[]> destination;
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

  WholeLines(Consumer<byte[]> destination) {
    this.destination = destination;
  }

  void append(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] != '\n') {
      end--;
    }
    if (end > 0) {
      pending.write(bytes, 0, end);
      passOn();
    }
    pending.write(bytes, end, bytes.length - end);
    if (pending.size() >= LONGEST) {
      finish();
    }
  }

  /** Ends the last line. */
  void finish() {
    if (pending.size() > 0) {
      pending.write('\n');
      passOn();
    }
  }

  private void passOn() {
    destination.accept(pending.toByteArray());
    pending.reset();
  }
}
