package io.agentsync.cli.setup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;

/**
 * Creates the file that will replace a user's file. Before its first byte, it has the old file's
 * mode, its ACL on Linux, and its owner and group if this user may set them.
 */
public final class ReplacementFile {

  /** Follows the new file's name in the name of the directory in which it is prepared. */
  static final String DIRECTORY_SUFFIX = ".d";

  private static final String COPY = ".copy";
  private static final Set<PosixFilePermission> OWNER =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> GROUP =
      PosixFilePermissions.fromString("---rwx---");

  private interface Change {
    void run() throws IOException;
  }

  private ReplacementFile() {}

  /** Creates and opens an empty file. The old file need not exist. */
  public static FileChannel create(Path old, Path next) throws IOException {
    // A killed process with the same ID may have left this file, with another mode.
    delete(next);
    PosixFileAttributes wanted;
    try {
      wanted = Files.readAttributes(old, PosixFileAttributes.class);
    } catch (NoSuchFileException | UnsupportedOperationException e) {
      return FileChannel.open(next, CREATE_NEW, WRITE);
    }
    // Java can pass on an ACL only by copying the file, and the copy gets its group and its ACL
    // last. Whoever could open it before then could read both the old and the new content.
    Path directory =
        Files.createDirectory(directoryOf(next), PosixFilePermissions.asFileAttribute(OWNER));
    try {
      if (!Files.isExecutable(directory) || !Files.isWritable(directory)) {
        // The umask or a default ACL was meant for files.
        Files.setPosixFilePermissions(directory, OWNER);
      }
      FileChannel channel = emptyCopy(old, directory.resolve(COPY), wanted);
      try {
        Files.move(directory.resolve(COPY), next, StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        channel.close();
        throw e;
      }
      return channel;
    } finally {
      deleteDirectory(directory);
    }
  }

  /** Deletes such a file, including what a process that was killed while creating it has left. */
  static void delete(Path next) throws IOException {
    Files.deleteIfExists(next);
    deleteDirectory(directoryOf(next));
  }

  private static FileChannel emptyCopy(Path old, Path copy, PosixFileAttributes wanted)
      throws IOException {
    Set<PosixFilePermission> mode = new HashSet<>(wanted.permissions());
    try {
      Files.copy(old, copy, StandardCopyOption.COPY_ATTRIBUTES);
    } catch (AccessDeniedException | NoSuchFileException e) {
      // The group's bits may be the mask of an ACL, which grants the group nothing.
      mode.removeAll(GROUP);
      Files.createFile(copy);
    }
    PosixFileAttributeView view =
        Files.getFileAttributeView(copy, PosixFileAttributeView.class, NOFOLLOW_LINKS);
    // The copy of a read-only file is read-only.
    ifAllowed(() -> view.setPermissions(OWNER));
    FileChannel channel = FileChannel.open(copy, WRITE, TRUNCATE_EXISTING, NOFOLLOW_LINKS);
    // If copying cannot set the owner, it sets neither the group nor the mode.
    ifAllowed(() -> view.setGroup(wanted.group()));
    ifAllowed(() -> view.setPermissions(mode));
    ifAllowed(() -> view.setOwner(wanted.owner()));
    return channel;
  }

  private static void ifAllowed(Change change) {
    try {
      change.run();
    } catch (IOException e) {
      // Only root can give a file away, and some file systems have no owners or modes.
    }
  }

  private static Path directoryOf(Path next) {
    return next.resolveSibling(next.getFileName() + DIRECTORY_SUFFIX);
  }

  private static void deleteDirectory(Path directory) throws IOException {
    if (Files.isDirectory(directory, NOFOLLOW_LINKS)) {
      Files.deleteIfExists(directory.resolve(COPY));
      Files.deleteIfExists(directory);
    }
  }
}
