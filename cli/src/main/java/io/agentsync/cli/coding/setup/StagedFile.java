package io.agentsync.cli.coding.setup;

import io.agentsync.cli.invocation.ReplacementFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces one file atomically, in steps that can be undone. Keeps symlinks and permissions. */
final class StagedFile {

  private static final String SUFFIX = ".agent-sync";

  private final FileChange change;
  private final Path target;
  private final Path copy;
  private final Deque<Path> newDirectories = new ArrayDeque<>();
  private boolean committed;
  private boolean lostGroupAccess;

  StagedFile(FileChange change) {
    this.change = change;
    this.target = target(change.path());
    this.copy = Path.of(target + SUFFIX + "-" + ProcessHandle.current().pid());
  }

  /** Returns the file that a path leads to, or the path itself if there is none. */
  static Path target(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException e) {
      return path;
    }
  }

  /** Deletes the copies of a file that this process or killed ones have left. */
  static void deleteLeftovers(Path target) {
    Pattern name =
        Pattern.compile(
            "(%s(?:-([0-9]{1,9}))?)(?:%s)?"
                .formatted(
                    Pattern.quote(target + SUFFIX),
                    Pattern.quote(ReplacementFile.DIRECTORY_SUFFIX)));
    try (DirectoryStream<Path> siblings = Files.newDirectoryStream(parent(target))) {
      for (Path sibling : siblings) {
        Matcher copy = name.matcher(sibling.toString());
        if (copy.matches() && (copy.group(2) == null || !isOtherProcess(copy.group(2)))) {
          ReplacementFile.delete(Path.of(copy.group(1)));
        }
      }
    } catch (IOException e) {
      // No client reads a leftover.
    }
  }

  private static boolean isOtherProcess(String pid) {
    return ProcessHandle.of(Long.parseLong(pid))
        .filter(process -> !process.equals(ProcessHandle.current()))
        .isPresent();
  }

  /** Writes the new text beside the file. */
  void prepare() {
    try {
      if (Files.isSymbolicLink(target)) {
        throw SetupException.refused(change.path(), "it is a symbolic link to a missing file");
      }
      if (change.before().isPresent() && isReadOnly()) {
        throw SetupException.refused(change.path(), "it is read-only");
      }
      if (change.after().isPresent()) {
        createDirectory(parent(target));
        writeCopy(change.text());
      }
    } catch (IOException e) {
      throw SetupException.of(change.path(), e);
    }
  }

  /** Puts the new text in place, unless a running client has written the file in the meantime. */
  void commit() {
    if (!FileChange.read(target).before().equals(change.before())) {
      throw new SetupException(
          "another program modified %s while setup was running. Nothing was changed. Run setup again."
              .formatted(change.path()));
    }
    try {
      if (change.after().isPresent()) {
        Files.move(copy, target, StandardCopyOption.ATOMIC_MOVE);
      } else {
        // A rollback needs the file itself, because a new one would not have its permissions.
        Files.move(target, copy, StandardCopyOption.ATOMIC_MOVE);
      }
      committed = true;
    } catch (IOException e) {
      throw SetupException.of(change.path(), e);
    }
  }

  /** Returns the file if it has been replaced, and its group has lost access to it. */
  Optional<Path> narrowed() {
    return committed && lostGroupAccess ? Optional.of(target) : Optional.empty();
  }

  /** Deletes what was kept for a rollback. */
  void finish() {
    deleteLeftovers(target);
  }

  /** Undoes the steps taken so far. */
  void rollBack() throws IOException {
    if (committed && change.before().isPresent()) {
      if (change.after().isPresent()) {
        writeCopy(change.before().get());
      }
      Files.move(copy, target, StandardCopyOption.ATOMIC_MOVE);
    } else if (committed) {
      Files.delete(target);
    }
    try {
      Files.deleteIfExists(copy);
      for (Path directory : newDirectories) {
        Files.delete(directory);
      }
    } catch (IOException e) {
      // The file itself is as it was, and the first failure is the one to report.
    }
  }

  private boolean isReadOnly() throws IOException {
    // For root every file is writable, but the mode says what the owner wants.
    return !Files.isWritable(target)
        || !Files.getPosixFilePermissions(target).contains(PosixFilePermission.OWNER_WRITE);
  }

  private void createDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createDirectory(parent(directory));
      newDirectories.push(Files.createDirectory(directory));
    }
  }

  private void writeCopy(String text) throws IOException {
    ReplacementFile replacement = ReplacementFile.create(target, copy);
    replacement.channel().close();
    lostGroupAccess |= replacement.lostGroupAccess();
    Files.writeString(copy, text, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.DSYNC);
  }

  private static Path parent(Path path) {
    return Objects.requireNonNull(path.getParent());
  }

  @Override
  public String toString() {
    return change.path().toString();
  }
}
