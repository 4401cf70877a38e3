package io.agentsync.internal.agent;

import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.StopWatcher;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Watches an agent's job and gather from the first time that the agent asks, which most never do.
 */
final class WatchedNeed implements Need {

  private final ScopeContext context;
  private final Optional<String> gatherId;
  private @Nullable StopWatcher watcher;
  private volatile boolean stopped;
  private volatile boolean closed;

  WatchedNeed(ScopeContext context, Optional<String> gatherId) {
    this.context = context;
    this.gatherId = gatherId;
  }

  @Override
  public boolean isNeeded() {
    if (closed) {
      return false;
    }
    if (context.isClosed()
        || (context.scope().isJob() && ((beginWatching() && isOverInStore()) || hasSeenStop()))) {
      stopped = true;
    }
    return !stopped;
  }

  private synchronized boolean beginWatching() {
    if (watcher != null || closed) {
      return false;
    }
    watcher = context.lasting().job().watch(gatherId, stop -> {});
    return true;
  }

  private synchronized boolean hasSeenStop() {
    return watcher != null && watcher.stop().isPresent();
  }

  /** A new watch takes a second to notice what has happened before it. */
  private boolean isOverInStore() {
    try {
      return context.job().cancellation().isPresent()
          || gatherId.flatMap(context.gathers()::read).flatMap(GatherSnapshot::result).isPresent();
    } catch (StoreException e) {
      // An outage is no reason to stop, and the watch keeps trying.
      return false;
    }
  }

  @Override
  public boolean wasStopped() {
    return stopped;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (watcher != null) {
      watcher.close();
    }
  }
}
