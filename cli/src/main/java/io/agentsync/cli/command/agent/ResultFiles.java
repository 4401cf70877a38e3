package io.agentsync.cli.command.agent;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.text.Pieces;
import io.agentsync.cli.text.ResultText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** How {@link ResultsDirectory} and {@link OutfileTemplate} recognize and replace their files. */
final class ResultFiles {

  /** More than any result takes, even if every character is escaped. A larger file is not read. */
  private static final int LARGEST_RESULT = 128 * 1024 * 1024;

  /** What a result's file holds. It is read from the store on each use. */
  record Content(Pieces text, boolean isJson, String checksum) {

    static Content of(Object result) {
      Content text = ResultText.isText(result) ? ifEncodable(ResultText.of(result), false) : null;
      // Only JSON can hold half of a surrogate pair.
      return text != null
          ? text
          : Objects.requireNonNull(ifEncodable(ResultText.json(result).then("\n"), true));
    }

    private static @Nullable Content ifEncodable(Pieces text, boolean isJson) {
      CRC32 sum = new CRC32();
      boolean[] encodable = {true};
      text.writeTo(
          piece -> {
            encodable[0] &= StandardCharsets.UTF_8.newEncoder().canEncode(piece);
            sum.update(piece.getBytes(StandardCharsets.UTF_8));
          });
      return encodable[0] ? new Content(text, isJson, hex(sum)) : null;
    }

    void writeTo(Path file) {
      OutputFile.replace(file, text, StandardCharsets.UTF_8);
    }
  }

  private ResultFiles() {}

  /** Checks, without writing, that a directory can be written to or created. */
  static void checkDirectory(Path directory) throws IOException {
    Path existing = nearestExisting(directory);
    String subject = existing.equals(directory) ? "it" : existing.toString();
    if (!Files.isDirectory(existing)) {
      String kind = Files.exists(existing) ? " is a file" : " is a broken link";
      throw new FileSystemException(null, null, subject + kind);
    }
    if (!Files.isWritable(existing)) {
      throw new FileSystemException(null, null, "permission denied");
    }
  }

  /** Returns an absolute path if it exists, and otherwise its closest ancestor that does. */
  static Path nearestExisting(Path path) {
    Path parent = path.getParent();
    return parent == null || Files.exists(path, LinkOption.NOFOLLOW_LINKS)
        ? path
        : nearestExisting(parent);
  }

  /** Creates a directory if necessary, and proves that a file can be written there. */
  static void createDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    Files.delete(Files.createTempFile(directory, ".agent-sync", ""));
  }

  /** Does some work while other processes that use the same index wait. */
  static <T> T locking(Path index, Supplier<T> work) {
    Path file = index.resolveSibling(index.getFileName() + ".lock");
    try (FileChannel lock = FileChannel.open(file, CREATE, WRITE)) {
      FileLock unused = lock.lock();
      return work.get();
    } catch (IOException | OverlappingFileLockException e) {
      // Without the lock, the worst that another process can cause is a needless backup.
      return work.get();
    }
  }

  /** Returns the lines of an index, which need not exist. */
  static List<String> readIndex(Path index) throws IOException {
    try {
      return new String(Files.readAllBytes(index), StandardCharsets.UTF_8).lines().toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  static void writeIndex(Path index, List<String> lines) {
    OutputFile.replace(index, Pieces.ofLines(lines), StandardCharsets.UTF_8);
  }

  /**
   * Renames a file, or the target of a link, and returns the path that is now free.
   *
   * @param reserved the paths that the backup must not take, because results go there
   */
  static Path moveAside(Invocation call, Path file, Set<Path> reserved) throws IOException {
    Path real = file.toRealPath();
    for (int number = 1; ; number++) {
      Path backup = real.resolveSibling(real.getFileName() + ".bak" + (number == 1 ? "" : number));
      if (reserved.contains(backup)) {
        continue;
      }
      try {
        Files.move(real, backup);
        call.messages()
            .printError(
                "warning: %s was written or changed by another program, so it was renamed to %s to make room for the result."
                    .formatted(real, backup));
        return real;
      } catch (FileAlreadyExistsException taken) {
        // An earlier backup is never replaced.
      }
    }
  }

  /** Returns whether a path is taken by a file that is none of the results written there. */
  static boolean isForeign(Path file, Collection<String> written) {
    return Files.isRegularFile(file) && written.stream().noneMatch(it -> hasChecksum(file, it));
  }

  static boolean hasChecksum(Path file, String checksum) {
    try {
      return Files.isRegularFile(file)
          && Files.size(file) <= LARGEST_RESULT
          && checksum(file).equals(checksum);
    } catch (IOException e) {
      // A file that cannot be read cannot be shown to be a result.
      return false;
    }
  }

  /** Returns a name as a file system that ignores case sees it. */
  static String folded(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
  }

  static String checksum(byte[] bytes) {
    CRC32 sum = new CRC32();
    sum.update(bytes);
    return hex(sum);
  }

  private static String checksum(Path file) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
      in.transferTo(OutputStream.nullOutputStream());
      return hex(in.getChecksum());
    }
  }

  private static String hex(Checksum sum) {
    return "%08x".formatted(sum.getValue());
  }
}
