package io.agentsync.internal.directory;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes the system calls for a {@link DirectoryJournal}. It uses streams rather than channels,
 * because an interrupt closes a channel.
 *
 * <p>The read descriptor is also used for fsync, and is opened before anything is appended. Linux
 * reports a failed write only once, and only to the descriptors that were open at the time.
 */
class JournalFile implements Closeable {

  private static final int MAX_ATTEMPTS = 10;

  private final Path path;
  private final Object key;
  private final RandomAccessFile in;
  private @Nullable OutputStream out;

  /** Opens a file; see {@link DirectoryJournal.FileOpener}. */
  JournalFile(Path path, Object key) throws IOException {
    this.path = path;
    this.key = key;
    this.in = openToRead(path);
  }

  private static RandomAccessFile openToRead(Path path) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return new RandomAccessFile(path.toFile(), "r");
      } catch (FileNotFoundException e) {
        // This exception is thrown whatever the reason. Opening the file through another API
        // reveals the real reason, unless another process has just created the file.
        Files.newInputStream(path).close();
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /**
   * Reads from the given position; returns the number of bytes, 0 or less at the end of the file.
   */
  int read(long from, byte[] buffer) throws IOException {
    in.seek(from);
    return in.read(buffer);
  }

  /**
   * Appends in one write.
   *
   * @return false, without writing, if the path names another file or none at the first append
   */
  boolean append(byte[] bytes) throws IOException {
    if (out == null) {
      out = openToAppend();
    }
    if (out == null) {
      return false;
    }
    out.write(bytes);
    return true;
  }

  /** Returns whether the path still names this file. */
  boolean isCurrent() {
    return key.equals(StateFiles.key(path).orElse(null));
  }

  /**
   * Makes the content durable.
   *
   * @throws IOException once, if the disk has refused some of it since the file was opened
   */
  void sync() throws IOException {
    in.getFD().sync();
  }

  /** Makes the entry of the file in its directory durable. */
  void syncEntry() {
    StateFiles.syncDirectory(Objects.requireNonNull(path.getParent()));
  }

  @Override
  public void close() throws IOException {
    in.close();
    if (out != null) {
      out.close();
    }
  }

  /** Opens the same file a second time; null if the path no longer names it. */
  private @Nullable OutputStream openToAppend() throws IOException {
    try {
      // Unlike a FileOutputStream, this creates no file if the journal is archived meanwhile.
      OutputStream opened = Files.newOutputStream(path, StandardOpenOption.APPEND);
      if (isCurrent()) {
        return opened;
      }
      opened.close();
      return null;
    } catch (NoSuchFileException e) {
      return null;
    }
  }
}
