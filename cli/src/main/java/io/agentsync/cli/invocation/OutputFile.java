package io.agentsync.cli.invocation;

import io.agentsync.cli.text.Pieces;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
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
import java.util.Objects;
import java.util.function.Consumer;

/** Replaces a file atomically, so that readers see either the old content or the new content. */
public final class OutputFile {

  private interface Content {
    void writeTo(Consumer<byte[]> out);
  }

  private OutputFile() {}

  /**
   * Replaces the file.
   *
   * @throws CommandException if it cannot be written; the old file stays
   */
  public static void replace(Path file, List<byte[]> content) {
    replace(file, content::forEach);
  }

  /** Like the other form. The old file also stays if producing the text fails. */
  public static void replace(Path file, Pieces text, Charset charset) {
    replace(file, out -> text.writeTo(piece -> out.accept(piece.getBytes(charset))));
  }

  private static void replace(Path file, Content content) {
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

  private static void replaceResolved(Path file, Content content) throws IOException {
    // The whole name may already be as long as a name can be.
    String name = String.valueOf(file.getFileName()).replaceFirst("(?s)^(.{50}).+", "$1");
    Path next = file.resolveSibling("." + name + "." + ProcessHandle.current().pid());
    try {
      write(next, content);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  private static void write(Path file, Content content, OpenOption... options) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file, options))) {
      content.writeTo(
          piece -> {
            try {
              out.write(piece);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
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
