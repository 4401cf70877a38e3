package io.agentsync.cli.invocation;

import io.agentsync.internal.machine.SystemError;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/** Data could not be written: its reader has closed the pipe, or the disk is full. */
public final class OutputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean readerGone;

  /**
   * Classifies a failed write.
   *
   * @param toBlockingPipe whether the output is known to be a pipe or a socket that waits for its
   *     reader, unlike a non-blocking one, which also refuses a write while it is full
   */
  OutputException(IOException cause, boolean toBlockingPipe) {
    super(cause);
    readerGone =
        toBlockingPipe
            || SystemError.of(cause).equals(Optional.of(SystemError.READER_GONE))
            // These are the English messages of Windows.
            || Stream.of("pipe is being closed", "pipe has been ended")
                .anyMatch(reason()::contains);
  }

  /** Returns whether the reader has closed the pipe, as {@code head} does. */
  public boolean readerGone() {
    return readerGone;
  }

  /** Returns the message of the operating system. */
  public String reason() {
    Throwable cause = getCause();
    return cause == null ? "" : String.valueOf(cause.getMessage());
  }
}
