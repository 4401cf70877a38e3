package io.agentsync.cli.invocation;

import java.io.IOException;
import java.util.stream.Stream;

/** Data could not be written: its reader has closed the pipe, or the disk is full. */
public final class OutputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  OutputException(IOException cause) {
    super(cause);
  }

  /** Returns whether the reader has closed the pipe, as {@code head} does. */
  public boolean readerGone() {
    // The first is the message of Unix, and the others are from Windows.
    return Stream.of("Broken pipe", "pipe is being closed", "pipe has been ended")
        .anyMatch(reason()::contains);
  }

  /** Returns the message of the operating system. */
  public String reason() {
    Throwable cause = getCause();
    return cause == null ? "" : String.valueOf(cause.getMessage());
  }
}
