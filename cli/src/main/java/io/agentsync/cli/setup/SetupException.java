package io.agentsync.cli.setup;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/**
 * Says why a file cannot be changed, and what to do. It never quotes a value: that may be a secret.
 */
public final class SetupException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String fault;

  SetupException(String message) {
    super(message);
    this.fault = message;
  }

  private SetupException(String fault, String advice) {
    super(fault + ". " + advice);
    this.fault = fault;
  }

  /** Returns what is wrong, without the advice for a run of setup. */
  String fault() {
    return fault;
  }

  /** Returns the error for a file that the system refuses to read or write. */
  public static SetupException of(Path file, IOException cause) {
    return refused(file, reason(cause));
  }

  static SetupException refused(Path file, String reason) {
    return new SetupException(
        "cannot change %s (%s)".formatted(file, reason),
        "Nothing was changed; correct that first.");
  }

  static SetupException damaged(Path file, long line, String fault) {
    return new SetupException(
        "%s is damaged (line %d: %s)".formatted(file, line, fault),
        "Nothing was changed; correct it first.");
  }

  private static String reason(IOException cause) {
    if (cause instanceof CharacterCodingException) {
      return "it is not in UTF-8";
    } else if (cause instanceof AccessDeniedException) {
      return "permission denied";
    } else if (cause instanceof FileAlreadyExistsException other) {
      return other.getFile() + " is in the way";
    }
    String reason =
        cause instanceof FileSystemException named ? named.getReason() : cause.getMessage();
    return reason == null ? cause.getClass().getSimpleName() : reason;
  }
}
