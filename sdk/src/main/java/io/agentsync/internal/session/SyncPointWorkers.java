package io.agentsync.internal.session;

import io.agentsync.journal.JournalName;
import io.agentsync.model.StoreException;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workers of a process, one for each sync point in use. If many hold their journals open, those
 * that are not needed are closed, the oldest first.
 */
final class SyncPointWorkers {

  /** Bounds the file descriptors and memory that idle journals hold. */
  static final int MANY = 256;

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
        session.notifications.listenTo(point.space());
        all.putIfAbsent(point, new SyncPointWorker(session, point));
      } else if (worker.enter()) {
        return worker;
      } else {
        // It is being forgotten at this moment.
        Thread.onSpinWait();
      }
    }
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
    all.values().forEach(SyncPointWorker::release);
    BackgroundThreads background = backgroundThreads();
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
      } else {
        worker.undoRetire();
      }
    }
    return release != Release.IN_USE;
  }
}
