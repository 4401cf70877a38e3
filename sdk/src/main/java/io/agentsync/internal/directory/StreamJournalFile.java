package io.agentsync.internal.directory;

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
 * A journal's file where the kernel orders appends. It uses streams rather than channels, because
 * an interrupt closes a channel.
 *
 * <p>The read descriptor is also used for fsync, and is opened before anything is appended. Linux
 * reports a failed write only once, and only to the descriptors that were open at the time.
 */
class StreamJournalFile implements JournalFile {

  private static final int MAX_ATTEMPTS = 10;

  private final Path path;
  private final Object key;
  private final RandomAccessFile in;
  private @Nullable OutputStream out;

  /** Opens a file; see {@link DirectoryJournal.FileOpener}. */
  StreamJournalFile(Path path, Object key) throws IOException {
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

  @Override
  public int read(long from, byte[] buffer) throws IOException {
    in.seek(from);
    return in.read(buffer);
  }

  @Override
  public boolean append(byte[] bytes) throws IOException {
    if (out == null) {
      out = openToAppend();
    }
    if (out == null) {
      return false;
    }
    out.write(bytes);
    return true;
  }

  @Override
  public boolean isCurrent() {
    return key.equals(StateFiles.key(path).orElse(null));
  }

  @Override
  public void sync() throws IOException {
    in.getFD().sync();
    StateFiles.flushDiskCache(path);
  }

  @Override
  public void syncEntry() {
    StateFiles.syncDirectory(Objects.requireNonNull(path.getParent()));
  }

  /** Replaces the file: after a failed write, only a new file can be made durable. */
  @Override
  public void rewrite(byte[] content) {
    StateFiles.replace(path, content, true);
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
