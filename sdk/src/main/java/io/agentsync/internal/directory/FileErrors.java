package io.agentsync.internal.directory;

import io.agentsync.internal.engine.ShortageException;
import io.agentsync.internal.machine.SystemError;
import io.agentsync.model.StoreException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/**
 * Turns I/O errors into exceptions that name the file and give the reason in plain words. The type
 * of the exception says whether the reason is a shortage.
 */
final class FileErrors {

  private FileErrors() {}

  /**
   * Creates an exception.
   *
   * @param failure the predicate of a sentence about the file, such as "cannot be read"
   */
  static StoreException of(Path path, String failure, IOException cause) {
    String owner = cause instanceof AccessDeniedException ? ". " + FileOwnership.explain(path) : "";
    String text = failure + " (" + reason(cause) + ")" + owner;
    SystemError error = SystemError.of(cause).orElse(null);
    if (error == SystemError.NO_SPACE || isOnFullDisk(path, cause)) {
      return ShortageException.ofSpace(path.toString(), text, cause);
    }
    return error == SystemError.TOO_MANY_FILES
        ? ShortageException.ofDescriptors(path.toString(), text, cause)
        : new StoreException(path.toString(), text, cause);
  }

  /** Asks the disk, for systems whose messages {@link SystemError} does not know, like Windows. */
  private static boolean isOnFullDisk(Path path, IOException cause) {
    if (cause.getClass() != IOException.class && cause.getClass() != FileSystemException.class) {
      return false;
    }
    // Space does not help a read-only disk, or a path that leads through a file.
    Path existing = FileSystems.existing(path);
    return (existing.equals(path) || Files.isDirectory(existing))
        && Files.isWritable(existing)
        && FileSystems.isFull(existing);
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
