package io.agentsync.internal.directory;

import io.agentsync.internal.engine.SessionDescription;
import io.agentsync.internal.machine.FileSemantics;
import io.agentsync.internal.machine.Machine;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.model.StoreException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Proves whether a session's process is alive or dead. A process holds a file lock for each
 * of its sessions, and the kernel releases the lock when the process exits, even after SIGKILL. If
 * another process can acquire the lock, the owner has died. No timeout is involved.
 *
 * <p>The kernel also releases a lock when its process closes <em>any</em> descriptor of the file,
 * so a process must never open the lock files of its own sessions. It recognizes them through a
 * table in this class. Sessions opened by other copies of this library in the same JVM are listed
 * in the system properties, which all class loaders share.
 */
final class LivenessLock {

  private static final String PROPERTY = "agentsync.session.";
  private static final String PID = Long.toString(Machine.pid());

  /** The locks of this process by session. Kept, since the garbage collector would free them. */
  private static final Map<String, FileChannel> OWN = new ConcurrentHashMap<>();

  /**
   * Files that turned out to be locked by this process although neither the table nor the
   * properties said so, by {@link StateFiles#key}. Closing one would free its lock.
   */
  private static final Map<Object, FileChannel> KEPT_OPEN = new HashMap<>();

  /** Even two shared locks of one process are an error, so one thread probes at a time. */
  private static final ReentrantLock PROBING = new ReentrantLock();

  private LivenessLock() {}

  /** Creates a file and locks it. */
  static FileChannel take(Path file) {
    StateFiles.createDirectories(Objects.requireNonNull(file.getParent()));
    try (InterruptGuard guard = new InterruptGuard()) {
      StateFiles.createFile(file);
      FileChannel channel = BusyFiles.retry(() -> FileChannel.open(file, StandardOpenOption.WRITE));
      if (channel.tryLock() == null) {
        channel.close();
        throw new StoreException(file.toString(), "is locked by another process", null);
      }
      return channel;
    } catch (IOException e) {
      throw FileErrors.of(file, "cannot be locked", e);
    }
  }

  /** Records that this process holds the lock of a session. */
  static void remember(String id, FileChannel lock) {
    OWN.put(id, lock);
    System.setProperty(PROPERTY + id, PID);
  }

  static void forget(String id) {
    OWN.remove(id);
    System.clearProperty(PROPERTY + id);
  }

  /** Returns whether this process holds the lock of a session. */
  static boolean isOwn(String id) {
    return OWN.containsKey(id) || PID.equals(System.getProperty(PROPERTY + id));
  }

  /** Returns whether a session is proven alive or dead. */
  static Life probe(SessionFiles files, String id) {
    if (!SessionFiles.isId(id)) {
      return Life.UNKNOWN;
    }
    return isOwn(id) ? Life.ALIVE : probeOther(files, id);
  }

  /**
   * Probes the lock file under each name that it may have. A session publishes its properties after
   * taking the lock and before giving the file its final name, so that name is probed twice.
   */
  private static Life probeOther(SessionFiles files, String id) {
    Life life = probe(files.lock(id));
    if (life == Life.UNKNOWN && StateFiles.isThere(files.properties(id))) {
      life = probe(files.unpublishedLock(id));
    }
    if (life == Life.UNKNOWN) {
      life = probe(files.lock(id));
    }
    if (life != Life.UNKNOWN) {
      return life;
    }
    // The properties are complete before they get their name, so only a power cut leaves them
    // blank.
    return SessionFiles.isGeneratedId(id) && OwnFiles.isBlank(files.properties(id))
        ? Life.DEAD
        : lifeWithoutLock(files.boot(), SessionFiles.read(files.properties(id)));
  }

  /** A missing lock file proves nothing by itself, since it may have been deleted by mistake. */
  private static Life lifeWithoutLock(Optional<String> boot, SessionDescription properties) {
    boolean earlierBoot =
        boot.isPresent()
            && properties.get(SessionFiles.KERNEL).isPresent()
            && !boot.equals(properties.get(SessionFiles.KERNEL));
    return properties.ended().isPresent() || earlierBoot ? Life.DEAD : Life.UNKNOWN;
  }

  /**
   * Returns whether any process holds the lock on a file; {@link Life#UNKNOWN} if there is no file.
   * Must not be called for a session of this process.
   */
  private static Life probe(Path file) {
    PROBING.lock();
    try (InterruptGuard guard = new InterruptGuard()) {
      return probeOnce(file);
    } finally {
      PROBING.unlock();
    }
  }

  private static Life probeOnce(Path file) {
    try {
      Object key = StateFiles.key(file).orElse(null);
      if (key == null) {
        return Life.UNKNOWN;
      }
      FileChannel kept = KEPT_OPEN.remove(key);
      return probe(
          key,
          kept != null
              ? kept
              : BusyFiles.retry(() -> FileChannel.open(file, StandardOpenOption.READ)));
    } catch (NoSuchFileException e) {
      return Life.UNKNOWN;
    } catch (IOException e) {
      throw FileErrors.of(file, "cannot be checked for a lock", e);
    }
  }

  private static Life probe(Object key, FileChannel channel) throws IOException {
    boolean keep = false;
    try {
      FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true);
      return lock == null ? Life.ALIVE : Life.DEAD;
    } catch (OverlappingFileLockException e) {
      keep = FileSemantics.ofPlatform().closeReleasesAllLocks();
      if (keep) {
        KEPT_OPEN.put(key, channel);
      }
      return Life.ALIVE;
    } finally {
      if (!keep) {
        channel.close();
      }
    }
  }
}
