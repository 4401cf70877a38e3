package io.agentsync.internal.session.worker;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.watch.WatchedAgents;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.journal.JournalName;
import java.util.Collection;

/** What a session's workers do differently on one machine and on a server. It is chosen once. */
public sealed interface StoreMode {

  /**
   * Returns the mode for a session's store.
   *
   * @param workers a live view of all workers
   */
  static StoreMode of(
      SessionContext context, Collection<SyncPointWorker> workers, WatchedAgents agents) {
    return context.store().onOneMachine()
        ? new OneMachine()
        : new Server(context, new BackgroundThreads(), new VersionPoller(context, workers, agents));
  }

  Turns turnsOf(
      SyncPointWorker worker,
      TurnLock lock,
      JournalFollower<SyncRecord, SyncPoint> journal,
      PastGenerations past);

  /** Returns whether a poll has to read the journal. Never waits for the store. */
  boolean mayHaveChanged(JournalName point);

  /** Returns whether an open journal holds a file, which has to be closed when it is unused. */
  boolean holdsFiles();

  /** Stops asking the store for changes. */
  default void stopPolling() {}

  /** Lets the threads that take the turns end. */
  default void stopTurns() {}

  /** Reads are cheap, so callers do the work themselves, and every poll reads. */
  record OneMachine() implements StoreMode {
    @Override
    public Turns turnsOf(
        SyncPointWorker worker,
        TurnLock lock,
        JournalFollower<SyncRecord, SyncPoint> journal,
        PastGenerations past) {
      return new CallerTurns(lock);
    }

    @Override
    public boolean mayHaveChanged(JournalName point) {
      return true;
    }

    @Override
    public boolean holdsFiles() {
      return true;
    }
  }

  /** A read may be slow, so background threads do the work, and all polls share one request. */
  record Server(SessionContext context, BackgroundThreads threads, VersionPoller versions)
      implements StoreMode {
    @Override
    public Turns turnsOf(
        SyncPointWorker worker,
        TurnLock lock,
        JournalFollower<SyncRecord, SyncPoint> journal,
        PastGenerations past) {
      CallLimits limits = new CallLimits(context, worker, journal, past, threads);
      return new BackgroundTurns(lock, threads, limits, context.time());
    }

    @Override
    public boolean mayHaveChanged(JournalName point) {
      return versions.hasChanged(point);
    }

    @Override
    public boolean holdsFiles() {
      return false;
    }

    @Override
    public void stopPolling() {
      versions.close();
    }

    @Override
    public void stopTurns() {
      threads.close();
    }
  }
}
