package io.agentsync.cli.invocation;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Replaces a file atomically, so that readers see either the old content or the new content. */
public final class OutputFile {

  private OutputFile() {}

  /**
   * Replaces the file.
   *
   * @throws CommandException if it cannot be written; the old file stays
   */
  public static void replace(Path file, List<byte[]> content) {
    try {
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        // A device or a pipe cannot be replaced.
        write(file, content, StandardOpenOption.WRITE);
      } else {
        replaceResolved(resolved(file), content);
      }
    } catch (IOException e) {
      throw new CommandException(ExitCode.STORE, "cannot write %s: %s".formatted(file, reason(e)));
    }
  }

  /**
   * Returns why a file cannot be created, without the name of the exception or a temporary file.
   */
  public static String reason(IOException failure) {
    if (failure instanceof NoSuchFileException) {
      return "its directory does not exist";
    } else if (failure instanceof AccessDeniedException) {
      return "permission denied";
    } else if (failure instanceof FileAlreadyExistsException other) {
      return other.getFile() + " already exists";
    }
    String said = failure instanceof FileSystemException e ? e.getReason() : failure.getMessage();
    return said == null ? "the file system gave no reason" : said;
  }

  private static void replaceResolved(Path file, List<byte[]> content) throws IOException {
    Path next = file.resolveSibling("." + file.getFileName() + "." + ProcessHandle.current().pid());
    try {
      write(next, content);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  private static void write(Path file, List<byte[]> content, OpenOption... options)
      throws IOException {
    try (OutputStream out = Files.newOutputStream(file, options)) {
      for (byte[] piece : content) {
        out.write(piece);
      }
    }
  }

  /** Follows links, so that they stay. */
  private static Path resolved(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException e) {
      // It does not exist yet.
      return file.toAbsolutePath();
    }
  }
}
