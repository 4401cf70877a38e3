package io.agentsync.internal.session.worker;

import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.Monitors;
import io.agentsync.internal.session.watch.SessionJobs;
import io.agentsync.internal.session.worker.SyncPointWorker.Release;
import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workers of a process, one for each sync point in use. If many hold their journals open, those
 * that are not needed are closed, the oldest first.
 *
 * <p>If the store is on this machine, where a journal is an open file, the thread of {@link
 * Notifications} also sweeps the workers, and closes those that were not used since the last sweep.
 */
public final class SyncPointWorkers {

  /** Bounds the file descriptors and memory that idle journals hold. */
  public static final int MANY = RecentlyUsed.limit(256);

  /** Bounds how long closing a session waits for turns in progress. */
  private static final long LAST_TURN_NANOS = 200_000_000;

  private static final Logger LOG = LoggerFactory.getLogger(SyncPointWorkers.class);

  private final SessionContext context;
  private final Ticker ticker;
  private final StoreMode mode;
  private final Monitors monitors;
  private final SessionJobs jobs;
  private final Notifications notifications;
  private final Map<JournalName, SyncPointWorker> all;
  private final Queue<JournalName> opened = new LinkedBlockingQueue<>();
  private final AtomicInteger openJournals = new AtomicInteger();
  private final Set<JournalName> usedSinceSweep = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean sweeping = new AtomicBoolean();
  private final long betweenSweeps;
  private volatile long lastSweep;

  /**
   * Creates the workers of a session.
   *
   * @param all an empty map, which this class fills and other parts read
   */
  public SyncPointWorkers(
      SessionContext context,
      ConcurrentMap<JournalName, SyncPointWorker> all,
      StoreMode mode,
      Monitors monitors,
      SessionJobs jobs,
      Notifications notifications) {
    this.context = context;
    this.ticker = context.ticker();
    this.all = all;
    this.mode = mode;
    this.monitors = monitors;
    this.jobs = jobs;
    this.notifications = notifications;
    this.betweenSweeps = context.limits().betweenSweeps().toNanos();
    this.lastSweep = ticker.nanos();
  }

  /** Returns a live view of all workers. */
  public Map<JournalName, SyncPointWorker> all() {
    return Collections.unmodifiableMap(all);
  }

  /** Returns the worker of a sync point. It stays until {@link SyncPointWorker#leave}. */
  public SyncPointWorker enter(JournalName point) {
    if (openJournals.get() > MANY) {
      // Two for each new one, so that their number falls once fewer are needed.
      releaseOldest();
      releaseOldest();
    }
    while (true) {
      SyncPointWorker worker = all.get(point);
      if (worker == null) {
        SyncPointWorker created =
            new SyncPointWorker(
                context, point, mode, monitors, jobs, notifications, this::journalOpened);
        notifications.listenTo(point.space());
        if (all.putIfAbsent(point, created) != null) {
          notifications.stopListeningTo(point.space());
        }
      } else if (worker.enter()) {
        noteUse(point);
        return worker;
      } else {
        // It is being forgotten, maybe by a virtual thread that needs this thread's carrier.
        Threads.pause(10_000);
      }
    }
  }

  private void noteUse(JournalName point) {
    if (mode.holdsFiles() && !usedSinceSweep.contains(point)) {
      usedSinceSweep.add(point);
      if (sweeping.compareAndSet(false, true)) {
        lastSweep = ticker.nanos();
        notifications.sweepBy(this::sweepIfDue);
      }
    }
  }

  /**
   * Sweeps if it is time to.
   *
   * @return the nanoseconds until the next sweep, or {@link Long#MAX_VALUE} if there is no worker
   */
  private long sweepIfDue() {
    if (sweeping.get() && ticker.nanos() - lastSweep >= betweenSweeps) {
      lastSweep = ticker.nanos();
      sweep();
      // In this order, so that a worker that is added meanwhile is not missed.
      sweeping.set(false);
      if (!all.isEmpty()) {
        sweeping.set(true);
      }
    }
    return sweeping.get() ? lastSweep + betweenSweeps - ticker.nanos() : Long.MAX_VALUE;
  }

  /** Closes the journals that were not used since the last sweep. */
  public void sweep() {
    Set<JournalName> used = Set.copyOf(usedSinceSweep);
    usedSinceSweep.removeAll(used);
    closeAll(worker -> !used.contains(worker.point()));
  }

  /** Closes the journals that have not been read for as long as there is between two sweeps. */
  public void closeUnused() {
    Moment now = context.time().now();
    closeAll(worker -> worker.lastRead().elapsedUntil(now).toNanos() >= betweenSweeps);
  }

  private void closeAll(Predicate<SyncPointWorker> unused) {
    all.forEach((point, worker) -> {
      if (unused.test(worker) && close(point, worker) && opened.remove(point)) {
        openJournals.decrementAndGet();
      }
    });
  }

  /** Notes that a worker has opened its journal. */
  private void journalOpened(JournalName point) {
    opened.add(point);
    openJournals.incrementAndGet();
  }

  /** Closes all journals that are not needed, and lets the background threads end. */
  public void releaseAll() {
    // The thread of a call that was just withdrawn may still have its turn. On a server, that turn
    // may be a slow read, and no file is open.
    long end = ticker.nanos() + (mode.holdsFiles() ? LAST_TURN_NANOS : 0);
    for (SyncPointWorker worker : all.values()) {
      while (worker.release() == Release.IN_USE && ticker.nanos() - end < 0) {
        LockSupport.parkNanos(1_000_000);
      }
    }
    mode.stopTurns();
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
        notifications.stopListeningTo(point.space());
      } else {
        worker.undoRetire();
      }
    }
    return release != Release.IN_USE;
  }
}
