package io.agentsync.cli.coding.setup;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Thrown when a settings file cannot be changed. The message says why and what to do. It never
 * quotes a value from the file, which could be a secret.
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

  /** Returns what is wrong, without the advice that applies only to setup. */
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
        "Nothing was changed. Fix the problem and run setup again.");
  }

  static SetupException damaged(Path file, long line, String fault) {
    return new SetupException(
        "%s is invalid (line %d: %s)".formatted(file, line, fault),
        "Nothing was changed. Fix the file and run setup again.");
  }

  private static String reason(IOException cause) {
    if (cause instanceof CharacterCodingException) {
      return "it is not valid UTF-8";
    } else if (cause instanceof AccessDeniedException) {
      return "permission denied";
    } else if (cause instanceof FileAlreadyExistsException other) {
      return other.getFile() + " already exists";
    }
    String reason =
        cause instanceof FileSystemException named ? named.getReason() : cause.getMessage();
    return reason != null
        ? reason
        : cause instanceof NoSuchFileException ? "no such file or directory" : "input/output error";
  }
}
