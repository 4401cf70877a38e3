package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The standard output of one command of a batch: in memory while it is small, and then in a {@link
 * Spool}. This class is thread-safe.
 */
final class HeldOutput implements AutoCloseable {

  private static final String NAME = "its standard output";

  private final Invocation call;
  private final int largest;
  private final ByteArrayOutputStream head = new ByteArrayOutputStream();
  private long size;
  private boolean ended;
  private @Nullable Spool spool;
  private @Nullable String writeError;

  HeldOutput(Invocation call, int largest) {
    this.call = call;
    this.largest = largest;
  }

  synchronized void append(byte[] bytes) {
    if (ended) {
      return;
    }
    size += bytes.length;
    if (size <= TextSource.LONGEST) {
      head.writeBytes(bytes);
    } else if (isTooLarge()) {
      // The rest of an endless output is dropped.
      close();
    } else {
      spill(bytes);
    }
  }

  private void spill(byte[] bytes) {
    try {
      if (spool == null) {
        spool = new Spool(call);
        spool.append(head.toByteArray());
      }
      spool.append(bytes);
    } catch (IOException e) {
      writeError = OutputFile.reason(e);
      close();
    }
  }

  synchronized boolean hasWriteError() {
    return writeError != null;
  }

  synchronized boolean isTooLarge() {
    return size > largest;
  }

  synchronized byte[] beginning() {
    return head.toByteArray();
  }

  /**
   * Returns what has been printed so far. A large result can be read until this object is closed.
   *
   * @throws CommandException if it cannot be a result
   */
  synchronized Object result() {
    ended = true;
    if (size <= TextSource.LONGEST) {
      return TextSource.decodeEvenIfBlank(head.toByteArray(), NAME);
    }
    if (writeError != null) {
      throw TextSource.notSpooled(NAME, writeError);
    }
    if (spool == null || isTooLarge()) {
      throw TextSource.tooLarge(NAME, largest);
    }
    return TextSource.streamed(spool, NAME, largest, true);
  }

  @Override
  public synchronized void close() {
    ended = true;
    if (spool != null) {
      spool.close();
    }
  }
}
