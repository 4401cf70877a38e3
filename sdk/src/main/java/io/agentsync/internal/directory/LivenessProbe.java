package io.agentsync.internal.directory;

import io.agentsync.internal.engine.SessionDescription;
import io.agentsync.internal.machine.FileSemantics;
import io.agentsync.internal.machine.Machine;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalStore.Life;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Proves whether a session is alive or dead. A {@link LivenessLock} that is held proves life.
 * A free one may only have been dropped, so the owner's process decides where it can be seen.
 * Elsewhere, the probe waits up to two seconds for a renewal.
 *
 * <p>That wait ends early if the date of the lock file shows that the renewal is two seconds
 * overdue. So the waits for several dead sessions overlap, and later probes do not wait at all.
 */
final class LivenessProbe {

  private static final long GRACE_MILLIS = 2_000;
  private static final long OVERDUE_MILLIS = LivenessLock.RENEWAL_MILLIS + GRACE_MILLIS;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** The results of recent waits by session, since one command probes a session several times. */
  private static final Map<String, Verdict> VERDICTS = new ConcurrentHashMap<>();

  /**
   * Files that turned out to be locked by this process although neither the table nor the
   * properties said so, by {@link StateFiles#key}. Closing one would free its lock.
   */
  private static final Map<Object, FileChannel> KEPT_OPEN = new HashMap<>();

  /** Even two shared locks of one process are an error, so one thread probes at a time. */
  private static final ReentrantLock PROBING = new ReentrantLock();

  private LivenessProbe() {}

  /**
   * Returns whether a session is proven alive or dead.
   *
   * @param asked the wall time at which the caller began. Any later renewal is a sign of life.
   */
  static Life probe(SessionFiles files, String id, long asked) {
    if (!SessionFiles.isId(id)) {
      return Life.UNKNOWN;
    }
    if (LivenessLock.isOwn(id)) {
      return Life.ALIVE;
    }
    long start = System.nanoTime();
    Optional<Long> previous = Optional.empty();
    while (true) {
      // Read before the files, so that a pause of this process does not count against the owner.
      long now = System.currentTimeMillis();
      long waited = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      Life life = probeLock(files, id);
      if (life == Life.UNKNOWN) {
        return lifeWithoutLock(files, id);
      }
      if (life == Life.ALIVE || !FileSemantics.ofPlatform().closeReleasesAllLocks()) {
        return life;
      }
      Optional<Long> date = lastRenewal(files, id);
      if (date.isEmpty()) {
        // The file has just been deleted or renamed.
        continue;
      }
      long renewed = date.get();
      life = renewed == LivenessLock.RELEASED ? Life.DEAD : lifeOfProcess(files, id);
      if (life != Life.UNKNOWN) {
        return life;
      }
      long latest = System.currentTimeMillis();
      // A date in the future is from before the clock was set back, so it is overdue too.
      long age = Math.max(now - renewed, renewed - latest);
      Verdict known = VERDICTS.get(id);
      if (known != null && known.holds(renewed, age)) {
        return known.life();
      }
      if (previous.isPresent() ? !previous.equals(date) : renewed > asked && renewed <= latest) {
        return remember(id, new Verdict(renewed, Life.ALIVE));
      }
      if (age >= OVERDUE_MILLIS) {
        return Life.DEAD;
      }
      if (waited >= GRACE_MILLIS) {
        return remember(id, new Verdict(renewed, Life.DEAD));
      }
      previous = date;
      Threads.pause(POLL_NANOS);
    }
  }

  /** What a wait has found. A renewal proves life until the next one is due. */
  private record Verdict(long renewed, Life life) {
    boolean holds(long lastRenewal, long age) {
      return renewed == lastRenewal && (life == Life.DEAD || age < LivenessLock.RENEWAL_MILLIS);
    }
  }

  private static Life remember(String id, Verdict verdict) {
    long now = System.currentTimeMillis();
    VERDICTS.values().removeIf(it -> Math.abs(now - it.renewed()) >= OVERDUE_MILLIS);
    VERDICTS.put(id, verdict);
    return verdict.life();
  }

  /**
   * Probes the lock file under each name that it may have. A session publishes its properties after
   * taking the lock and before giving the file its final name, so that name is probed twice.
   */
  private static Life probeLock(SessionFiles files, String id) {
    Life life = probeLock(files.lock(id));
    if (life == Life.UNKNOWN && StateFiles.isThere(files.properties(id))) {
      life = probeLock(files.unpublishedLock(id));
    }
    return life == Life.UNKNOWN ? probeLock(files.lock(id)) : life;
  }

  private static Optional<Long> lastRenewal(SessionFiles files, String id) {
    return StateFiles.attributes(files.lock(id))
        .or(() -> StateFiles.attributes(files.unpublishedLock(id)))
        .map(file -> file.lastModifiedTime().toMillis());
  }

  /** Judges a session whose lock is free; {@link Life#UNKNOWN} if its process cannot be seen. */
  private static Life lifeOfProcess(SessionFiles files, String id) {
    SessionDescription properties = files.description(id);
    // Under another host name, the boot ID may belong to a container that is still running.
    if (isOfOtherBoot(files, properties)
        && properties.holder().filter(it -> it.host().equals(Machine.hostName())).isPresent()) {
      return Life.DEAD;
    }
    Optional<String> process = properties.get(SessionFiles.PROCESS);
    // This process knows which sessions it still has.
    if (properties.ended().isPresent()
        || (process.isPresent() && process.equals(ProcessTable.identity()))) {
      return Life.DEAD;
    }
    if (process.filter(ProcessTable::isGone).isPresent()) {
      return Life.DEAD;
    }
    return process.filter(ProcessTable::isRunning).isPresent() ? Life.ALIVE : Life.UNKNOWN;
  }

  /** A missing lock file proves nothing by itself, since it may have been deleted by mistake. */
  private static Life lifeWithoutLock(SessionFiles files, String id) {
    // The properties are complete before they get their name, so only a power cut leaves them
    // blank.
    if (SessionFiles.isGeneratedId(id) && OwnFiles.isBlank(files.properties(id))) {
      return Life.DEAD;
    }
    SessionDescription properties = SessionFiles.read(files.properties(id));
    return properties.ended().isPresent() || isOfOtherBoot(files, properties)
        ? Life.DEAD
        : Life.UNKNOWN;
  }

  private static boolean isOfOtherBoot(SessionFiles files, SessionDescription properties) {
    Optional<String> boot = properties.get(SessionFiles.KERNEL);
    return files.boot().isPresent() && boot.isPresent() && !boot.equals(files.boot());
  }

  /**
   * Returns whether any process holds the lock on a file; {@link Life#UNKNOWN} if there is no file.
   * Must not be called for a session of this process.
   */
  private static Life probeLock(Path file) {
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
      return tryLock(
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

  private static Life tryLock(Object key, FileChannel channel) throws IOException {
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
