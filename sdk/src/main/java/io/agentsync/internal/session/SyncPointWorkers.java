package io.agentsync.internal.session;

import io.agentsync.journal.JournalName;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workers of a process, one for each sync point in use. If many hold their journals open, those
 * that are not needed are closed, the oldest first.
 *
 * <p>If the store is on this machine, where a journal is an open file, the thread of {@link
 * Notifications} also sweeps the workers, and closes those that were not used since the last sweep.
 */
final class SyncPointWorkers {

  /** Bounds the file descriptors and memory that idle journals hold. */
  static final int MANY = 256;

  /** A file is closed by the second sweep after its last use, and so well within a minute. */
  private static final Duration BETWEEN_SWEEPS = Duration.ofSeconds(20);

  /** Bounds how long closing a session waits for turns in progress. */
  private static final long LAST_TURN_NANOS = 200_000_000;

  private static final Logger LOG = LoggerFactory.getLogger(SyncPointWorkers.class);

  /** What became of a journal that was to be closed. */
  enum Release {
    IN_USE,
    CLOSED,
    /** Closed, and the worker knows nothing that another process could not read. */
    FORGETTABLE
  }

  private final StoreSession session;
  private final Map<JournalName, SyncPointWorker> all = new ConcurrentHashMap<>();
  private final Queue<JournalName> opened = new LinkedBlockingQueue<>();
  private final AtomicInteger openJournals = new AtomicInteger();
  private final Set<JournalName> usedSinceSweep = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean sweeping = new AtomicBoolean();
  private volatile long betweenSweeps = BETWEEN_SWEEPS.toNanos();
  private volatile long lastSweep = System.nanoTime();
  private @Nullable BackgroundThreads threads;
  private boolean chosen;

  SyncPointWorkers(StoreSession session) {
    this.session = session;
  }

  /** Returns a live view of all workers. */
  Map<JournalName, SyncPointWorker> all() {
    return Collections.unmodifiableMap(all);
  }

  /** Returns the worker of a sync point. It stays until {@link SyncPointWorker#leave}. */
  SyncPointWorker enter(JournalName point) {
    if (openJournals.get() > MANY) {
      // Two for each new one, so that their number falls once fewer are needed.
      releaseOldest();
      releaseOldest();
    }
    while (true) {
      SyncPointWorker worker = all.get(point);
      if (worker == null) {
        SyncPointWorker created = new SyncPointWorker(session, point);
        session.notifications.listenTo(point.space());
        if (all.putIfAbsent(point, created) != null) {
          session.notifications.stopListeningTo(point.space());
        }
      } else if (worker.enter()) {
        noteUse(point);
        return worker;
      } else {
        // It is being forgotten at this moment.
        Thread.onSpinWait();
      }
    }
  }

  private void noteUse(JournalName point) {
    if (session.shortTimeoutStore.onOneMachine() && !usedSinceSweep.contains(point)) {
      usedSinceSweep.add(point);
      if (sweeping.compareAndSet(false, true)) {
        lastSweep = System.nanoTime();
        session.notifications.sweep(this);
      }
    }
  }

  /**
   * Closes the journals that were not used since the last sweep, if it is time to.
   *
   * @return the nanoseconds until the next sweep, or {@link Long#MAX_VALUE} if there is no worker
   */
  long sweepIfDue() {
    if (sweeping.get() && System.nanoTime() - lastSweep >= betweenSweeps) {
      lastSweep = System.nanoTime();
      Set<JournalName> used = Set.copyOf(usedSinceSweep);
      usedSinceSweep.removeAll(used);
      all.forEach(
          (point, worker) -> {
            if (!used.contains(point) && close(point, worker) && opened.remove(point)) {
              openJournals.decrementAndGet();
            }
          });
      // In this order, so that a worker that is added meanwhile is not missed.
      sweeping.set(false);
      if (!all.isEmpty()) {
        sweeping.set(true);
      }
    }
    return sweeping.get() ? lastSweep + betweenSweeps - System.nanoTime() : Long.MAX_VALUE;
  }

  /** Changes the time between sweeps, so that a test does not have to idle for a minute. */
  void sweepEvery(Duration pause) {
    betweenSweeps = pause.toNanos();
    session.notifications.sweep(this);
  }

  /** Notes that a worker has opened its journal. */
  void journalOpened(JournalName point) {
    opened.add(point);
    openJournals.incrementAndGet();
  }

  /** Returns the threads that take the workers' turns; null if the callers' threads do. */
  synchronized @Nullable BackgroundThreads backgroundThreads() {
    if (!chosen) {
      threads = session.shortTimeoutStore.onOneMachine() ? null : new BackgroundThreads();
      chosen = true;
    }
    return threads;
  }

  /** Treats any store like one on this machine, so that a test can control each turn. */
  synchronized void stayOnCallersThreads() {
    chosen = true;
  }

  /** Closes all journals that are not needed, and lets the background threads end. */
  void releaseAll() {
    BackgroundThreads background = backgroundThreads();
    // The thread of a call that was just withdrawn may still have its turn. On a server, that turn
    // may be a slow read, and no file is open.
    long end = System.nanoTime() + (background == null ? LAST_TURN_NANOS : 0);
    for (SyncPointWorker worker : all.values()) {
      while (worker.release() == Release.IN_USE && System.nanoTime() - end < 0) {
        LockSupport.parkNanos(1_000_000);
      }
    }
    if (background != null) {
      background.close();
    }
  }

  private void releaseOldest() {
    JournalName point = opened.poll();
    if (point == null) {
      return;
    }
    SyncPointWorker worker = all.get(point);
    if (worker == null || close(point, worker)) {
      openJournals.decrementAndGet();
    } else {
      opened.add(point);
    }
  }

  /** Returns whether the journal is closed. */
  private boolean close(JournalName point, SyncPointWorker worker) {
    if (!worker.retire()) {
      return false;
    }
    Release release = Release.IN_USE;
    try {
      release = worker.release();
    } catch (StoreException e) {
      // This must not fail a call for another sync point.
      LOG.warn("An unused journal could not be closed.", e);
    } finally {
      if (release == Release.FORGETTABLE) {
        all.remove(point);
        session.notifications.stopListeningTo(point.space());
      } else {
        worker.undoRetire();
      }
    }
    return release != Release.IN_USE;
  }
}
