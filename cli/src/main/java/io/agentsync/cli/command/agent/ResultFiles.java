package io.agentsync.cli.command.agent;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.text.Pieces;
import io.agentsync.cli.text.ResultText;
import io.agentsync.model.text.FreeText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** How {@link ResultsDirectory} and {@link OutfileTemplate} recognize and replace their files. */
final class ResultFiles {

  /** More than any result takes, even if every character is escaped. A larger file is not read. */
  private static final int LARGEST_RESULT = 128 * 1024 * 1024;

  /** Stands beside the checksums in an index until the file is known to have been written. */
  static final String UNFINISHED = "unfinished";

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
      text.writeTo(piece -> {
        encodable[0] &= StandardCharsets.UTF_8.newEncoder().canEncode(piece);
        sum.update(piece.getBytes(StandardCharsets.UTF_8));
      });
      return encodable[0] ? new Content(text, isJson, hex(sum)) : null;
    }
  }

  /** What is at the path of a result. */
  enum Found {
    /** Nothing, or an earlier result that was written there. */
    REPLACEABLE,
    /** This result, as it was written there. */
    CURRENT,
    /** A user's file that holds this result. It stays the user's, so it is never deleted. */
    EQUAL,
    /** A file that was changed after this result had been written there. It stays, as with make. */
    EDITED,
    /** Any other file, which is kept as a backup. */
    FOREIGN;

    /**
     * Looks at a path.
     *
     * @param written the checksums that an index has for it
     */
    static Found at(Path file, Content result, Collection<String> written) {
      if (!Files.isRegularFile(file)) {
        return REPLACEABLE;
      }
      String actual = checksumOf(file);
      if (actual.equals(result.checksum())) {
        return written.contains(actual) ? CURRENT : EQUAL;
      } else if (!actual.isEmpty() && written.contains(actual)) {
        return REPLACEABLE;
      }
      Set<String> known = Set.copyOf(written);
      return known.equals(Set.of(result.checksum())) || known.equals(Set.of(equalMark(result)))
          ? EDITED
          : FOREIGN;
    }

    boolean needsWriting() {
      return this == REPLACEABLE || this == FOREIGN;
    }

    /** Returns what the index is to have for the path, once all results are in place. */
    String mark(Content result, Collection<String> written) {
      boolean usersOwn = this == EQUAL || (this == EDITED && !written.contains(result.checksum()));
      return usersOwn ? equalMark(result) : result.checksum();
    }

    private static String equalMark(Content result) {
      return "=" + result.checksum();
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
      var _ = lock.lock();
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

  static void writeIndex(Invocation call, Path index, List<String> lines) {
    OutputFile.replace(
        index, Pieces.ofLines(lines), StandardCharsets.UTF_8, call.messages()::warnOfLostAccess);
  }

  /**
   * Writes a result, and keeps a foreign file as a backup.
   *
   * @param written the checksums that the index has for this path
   * @param backupStem gives, for a real path, the path to which its backup adds {@code .bak}
   * @param reserved the paths that the backup must not take, because results go there
   */
  static void write(
      Invocation call,
      Path file,
      Content result,
      Collection<String> written,
      UnaryOperator<Path> backupStem,
      Set<Path> reserved) {
    OutputFile.replace(
        file,
        result.text(),
        StandardCharsets.UTF_8,
        call.messages()::warnOfLostAccess,
        () -> {
          // The user may have edited the file while the other results were being written.
          Found found = Found.at(file, result, written);
          if (found == Found.FOREIGN || found == Found.EDITED) {
            Path real = file.toRealPath();
            call.messages()
                .printError(
                    "warning: %s was written or changed by another program, so it was renamed to %s to make room for the result."
                        .formatted(real, backUp(real, backupStem.apply(real), reserved)));
          }
        });
  }

  /** Moves a file to the next free name of a backup, unless it has one, and returns that. */
  static Path moveAside(Path file, Path stem) throws IOException {
    // Two jobs that take turns in a directory would otherwise add a backup in every run.
    Optional<Path> saved = equalBackup(file, stem);
    Path backup = saved.isPresent() ? saved.get() : backUp(file, stem, Set.of());
    Files.deleteIfExists(file);
    return backup;
  }

  private static Optional<Path> equalBackup(Path file, Path stem) throws IOException {
    for (int number = 1; ; number++) {
      Path backup = backupName(stem, number);
      if (!Files.isRegularFile(backup, LinkOption.NOFOLLOW_LINKS)) {
        return Optional.empty();
      } else if (Files.mismatch(file, backup) < 0) {
        return Optional.of(backup);
      }
    }
  }

  private static Path backupName(Path stem, int number) {
    return stem.resolveSibling(stem.getFileName() + ".bak" + (number == 1 ? "" : number));
  }

  private static Path backUp(Path file, Path stem, Set<Path> reserved) throws IOException {
    Path folder = Objects.requireNonNull(stem.getParent());
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder);
    }
    for (int number = 1; ; number++) {
      Path backup = backupName(stem, number);
      try {
        if (!reserved.contains(backup)) {
          return linkOrMove(file, backup);
        }
      } catch (FileAlreadyExistsException taken) {
        // An earlier backup is never replaced. A killed run may have made this very one.
        if (!Files.isSymbolicLink(backup) && Files.isSameFile(file, backup)) {
          return backup;
        }
      }
    }
  }

  /** With a link, a kill cannot leave the path empty, which would lose the file's mode. */
  private static Path linkOrMove(Path file, Path backup) throws IOException {
    try {
      return Files.createLink(backup, file);
    } catch (IOException | UnsupportedOperationException e) {
      return Files.move(file, backup);
    }
  }

  /** Says in one line that edited files have stayed. */
  static void noteEdited(Invocation call, List<Path> files) {
    if (!files.isEmpty() && !call.quiet() && !call.isInQuietResume()) {
      String first = FreeText.displayName(files.get(0).toString());
      call.messages()
          .printError(
              "kept %s. Deleting a file brings its stored result back."
                  .formatted(
                      files.size() == 1
                          ? "1 edited file, " + first
                          : "%d edited files, such as %s".formatted(files.size(), first)));
    }
  }

  /** Returns false for the marks of a user's own file and of an unfinished one. */
  static boolean isChecksum(String mark) {
    return mark.matches("\\p{XDigit}{8}");
  }

  static boolean hasChecksum(Path file, String checksum) {
    return !checksum.isEmpty() && Files.isRegularFile(file) && checksumOf(file).equals(checksum);
  }

  /** Returns an empty string for a file that cannot be shown to be a result. */
  private static String checksumOf(Path file) {
    try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
      if (Files.size(file) > LARGEST_RESULT) {
        return "";
      }
      in.transferTo(OutputStream.nullOutputStream());
      return hex(in.getChecksum());
    } catch (IOException e) {
      return "";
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

  private static String hex(Checksum sum) {
    return "%08x".formatted(sum.getValue());
  }
}
