package io.agentsync.internal.directory;

import io.agentsync.model.StoreException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/** Turns I/O errors into exceptions that name the file and give the reason in plain words. */
final class FileErrors {

  private FileErrors() {}

  /**
   * Creates an exception.
   *
   * @param failure the predicate of a sentence about the file, such as "cannot be read"
   */
  static StoreException of(Path path, String failure, IOException cause) {
    String owner = cause instanceof AccessDeniedException ? ". " + FileOwnership.explain(path) : "";
    return new StoreException(path.toString(), failure + " (" + reason(cause) + ")" + owner, cause);
  }

  /** Returns the reason in a few words. */
  static String reason(IOException cause) {
    if (cause instanceof NoSuchFileException) {
      return "no such file or directory";
    }
    if (cause instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (cause instanceof NotDirectoryException) {
      return "not a directory";
    }
    if (cause instanceof FileAlreadyExistsException) {
      return "a file of that name already exists";
    }
    if (cause instanceof DirectoryNotEmptyException) {
      return "directory not empty";
    }
    String said = cause instanceof FileSystemException e ? e.getReason() : cause.getMessage();
    return said == null || said.isBlank() ? "input/output error" : said;
  }
}
