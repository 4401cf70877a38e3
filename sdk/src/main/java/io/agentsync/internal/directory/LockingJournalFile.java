package io.agentsync.internal.directory;

import io.agentsync.model.Durations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A journal's file on Windows, where writers take turns under a lock. The channel is asynchronous
 * because only that kind lets others rename the file, can be flushed, and survives an interrupt.
 * Locks also keep readers out there, so they are placed far beyond the end of the file.
 */
final class LockingJournalFile implements JournalFile {

  /** The byte that a writer locks. Other clients rely on it; see shared-state/README.md. */
  static final long APPEND_LOCK = 1L << 61;

  /** An append takes microseconds, so a writer that holds the lock this long is suspended. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  private static final long RETRY_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /**
   * Guards each close of a channel that has held a lock. If two channels of one file are closed at
   * the same time, the JDK can forget the locks of a third, and {@link #isCurrent} depends on them.
   */
  private static final Object LOCK_TABLE = new Object();

  private final Path path;
  private final Duration maxWait;
  private final AsynchronousFileChannel channel;
  private boolean writable = true;
  private boolean appended;

  LockingJournalFile(Path path) throws IOException {
    this(path, MAX_WAIT);
  }

  LockingJournalFile(Path path, Duration maxWait) throws IOException {
    this.path = path;
    this.maxWait = maxWait;
    this.channel = BusyFiles.retry(this::openChannel);
  }

  private AsynchronousFileChannel openChannel() throws IOException {
    try {
      return AsynchronousFileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    } catch (AccessDeniedException e) {
      if (Files.isWritable(path) || !Files.isReadable(path)) {
        throw e;
      }
      AsynchronousFileChannel readOnly =
          AsynchronousFileChannel.open(path, StandardOpenOption.READ);
      writable = false;
      return readOnly;
    }
  }

  @Override
  public int read(long from, byte[] buffer) throws IOException {
    return result(channel.read(ByteBuffer.wrap(buffer), from));
  }

  @Override
  public boolean append(byte[] bytes) throws IOException {
    if (!appended && !isCurrent()) {
      return false;
    }
    appended = true;
    requireWritable();
    try (FileLock turn = awaitTurn()) {
      write(bytes, channel.size());
      return true;
    }
  }

  private FileLock awaitTurn() throws IOException {
    long began = System.nanoTime();
    FileLock turn = tryTurn();
    while (turn == null) {
      if (System.nanoTime() - began >= maxWait.toNanos()) {
        throw new IOException(
            "another writer has kept it locked for %s; check for a suspended process"
                .formatted(Durations.format(maxWait)));
      }
      BusyFiles.pause(RETRY_NANOS);
      turn = tryTurn();
    }
    return turn;
  }

  private @Nullable FileLock tryTurn() throws IOException {
    try {
      return channel.tryLock(APPEND_LOCK, 1, false);
    } catch (OverlappingFileLockException e) {
      // Another thread of this process is appending.
      return null;
    }
  }

  @Override
  public boolean isCurrent() {
    try {
      return isSameFileAs(BusyFiles.retry(() -> FileChannel.open(path)));
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      throw FileErrors.of(path, "cannot be accessed", e);
    }
  }

  /**
   * Compares the files by locking a random byte through both, and closes the other one. Java has no
   * file key on Windows, but it does know whether two of its own locks are on the same file.
   */
  private boolean isSameFileAs(FileChannel named) throws IOException {
    long mark = APPEND_LOCK + ThreadLocalRandom.current().nextLong(1, APPEND_LOCK);
    synchronized (LOCK_TABLE) {
      try (named;
          FileLock own = channel.tryLock(mark, 1, true);
          FileLock other = named.tryLock(mark, 1, true)) {
        return false;
      } catch (OverlappingFileLockException sameFile) {
        return true;
      }
    }
  }

  @Override
  public void sync() throws IOException {
    channel.force(true);
  }

  @Override
  public void syncEntry() {
    StateFiles.syncDirectory(Objects.requireNonNull(path.getParent()));
  }

  /** Writes the same bytes in place, since a file that others have open cannot be replaced. */
  @Override
  public void rewrite(byte[] content) {
    try {
      requireWritable();
      write(content, 0);
      sync();
    } catch (IOException e) {
      throw FileErrors.of(path, "cannot be written", e);
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (LOCK_TABLE) {
      channel.close();
    }
  }

  private void requireWritable() throws AccessDeniedException {
    if (!writable) {
      throw new AccessDeniedException(path.toString());
    }
  }

  private void write(byte[] bytes, long position) throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(bytes);
    for (long next = position; rest.hasRemaining(); ) {
      next += result(channel.write(rest, next));
    }
  }

  private static int result(Future<Integer> call) throws IOException {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return call.get();
        } catch (InterruptedException e) {
          interrupted = true;
        } catch (ExecutionException e) {
          throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
