package io.agentsync.internal.naming;

import org.jspecify.annotations.Nullable;

/** An input cannot be recognized in another JVM. The message is a sentence that says why. */
public final class UnreadableInputException extends Exception {

  private static final long serialVersionUID = 1L;

  UnreadableInputException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
