package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.Text;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Shows on a terminal which agents are missing at a sync point, until it is closed. */
final class WaitingNotice implements AutoCloseable {

  private static final long REFRESH_MILLIS = 500;
  private static final int MOST_NAMES = 20;

  private final Invocation call;
  private final AgentSynchronizer synchronizer;
  private final String syncId;
  private final CountDownLatch closed = new CountDownLatch(1);
  private Set<String> shown = Set.of();

  private WaitingNotice(Invocation call, AgentSynchronizer synchronizer, String syncId) {
    this.call = call;
    this.synchronizer = synchronizer;
    this.syncId = syncId;
  }

  static WaitingNotice start(Invocation call, AgentSynchronizer synchronizer, String syncId) {
    WaitingNotice notice = new WaitingNotice(call, synchronizer, syncId);
    if (call.messages().showsProgress()) {
      Thread.ofPlatform().daemon().name("sync-diag-waiting").start(notice::refreshUntilClosed);
    }
    return notice;
  }

  /** Nothing is printed after this returns. */
  @Override
  public synchronized void close() {
    closed.countDown();
  }

  private void refreshUntilClosed() {
    try {
      while (!closed.await(REFRESH_MILLIS, TimeUnit.MILLISECONDS)) {
        try {
          show(synchronizer.getSyncStatus(syncId));
        } catch (AgentSyncException e) {
          // The arrival is not written yet, or the store is failing. The wait itself reports that.
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void show(SyncStatus status) {
    Set<String> missing = status.missing();
    if (closed.getCount() > 0 && status.open() && !missing.isEmpty() && !missing.equals(shown)) {
      call.messages().printProgress(text(syncId, missing).toString());
      shown = missing;
    }
  }

  /** Lists the missing agents, of which a gather may have thousands. */
  static Text text(String id, Set<String> missing) {
    return Text.format("Waiting at %s for %s", id, Text.firstAgents(missing, MOST_NAMES));
  }
}
