package io.agentsync.internal.directory;

import io.agentsync.internal.machine.FileSemantics;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.Durations;
import io.agentsync.model.StoreBusyException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Locks between processes, by lock files that are never deleted.
 *
 * <p>A POSIX lock belongs to the whole process, and ends when the process closes any descriptor of
 * the file. So each process opens a lock file once, and its threads take turns.
 */
final class FileLocks {

  private static final Map<Path, LockFile> LOCK_FILES = new ConcurrentHashMap<>();
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** Takes a lock; see {@link io.agentsync.journal.JournalStore#lock}. */
  StoreLock take(Path file, Duration maxWait) {
    StateFiles.createDirectories(Objects.requireNonNull(file.getParent()));
    LockFile lockFile = LOCK_FILES.computeIfAbsent(file, LockFile::new);
    long deadline = System.nanoTime() + maxWait.toNanos();
    while (!lockFile.tryTake()) {
      if (System.nanoTime() - deadline >= 0) {
        throw busy(file, maxWait);
      }
      Threads.pause(RETRY_NANOS);
    }
    AtomicBoolean held = new AtomicBoolean(true);
    return () -> {
      if (held.getAndSet(false)) {
        lockFile.release();
      }
    };
  }

  private static StoreBusyException busy(Path file, Duration maxWait) {
    return new StoreBusyException(
        file.toString(),
        "is locked by another process or thread%s. Try again. If it stays locked, check for a suspended process."
            .formatted(maxWait.isZero() ? "" : " (waited " + Durations.format(maxWait) + ")"));
  }

  /** One lock file in this process. */
  private static final class LockFile {
    private final Path file;
    private final Semaphore threads = new Semaphore(1);
    private Optional<Object> key = Optional.empty();
    private @Nullable FileChannel channel;
    private @Nullable FileLock lock;

    LockFile(Path file) {
      this.file = file;
    }

    boolean tryTake() {
      if (!threads.tryAcquire()) {
        return false;
      }
      try {
        lock = tryProcess();
      } finally {
        if (lock == null) {
          threads.release();
        }
      }
      return lock != null;
    }

    void release() {
      try {
        Objects.requireNonNull(lock).release();
        closeIfInTheWay();
      } catch (IOException e) {
        throw FileErrors.of(file, "cannot be unlocked", e);
      } finally {
        lock = null;
        threads.release();
      }
    }

    private @Nullable FileLock tryProcess() {
      try {
        FileLock taken = opened().tryLock();
        while (taken != null && !StateFiles.key(file).equals(key)) {
          // The file was deleted, so other processes are now locking a different file.
          taken.acquiredBy().close();
          taken = opened().tryLock();
        }
        if (taken == null) {
          closeIfInTheWay();
        }
        return taken;
      } catch (OverlappingFileLockException | ClosedByInterruptException e) {
        // Locked by another copy of this library in the process, or interrupted: try again.
        return null;
      } catch (IOException e) {
        throw FileErrors.of(file, "cannot be locked", e);
      }
    }

    /** Closes the unlocked file where it would keep the store from being deleted. */
    private void closeIfInTheWay() throws IOException {
      if (channel != null && FileSemantics.ofPlatform().openFilesAreBusy()) {
        channel.close();
      }
    }

    private FileChannel opened() throws IOException {
      FileChannel open = channel;
      if (open == null || !open.isOpen()) {
        StateFiles.createFile(file);
        key = StateFiles.key(file);
        open = BusyFiles.retry(() -> FileChannel.open(file, StandardOpenOption.WRITE));
        channel = open;
      }
      return open;
    }
  }
}
