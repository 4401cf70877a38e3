package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.NotRequiredException;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncState;
import io.agentsync.model.UnknownSyncPointException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Repairs or cleans up a sync point or a gather at random, or interrupts an agent.
 *
 * @param atGathers whether the IDs name gathers, which may refuse a repair
 */
record TortureOperator(TortureProcessMain process, Random random, boolean atGathers) {

  private static final CleanupOptions EVERYTHING =
      new CleanupOptions(
          Duration.ZERO,
          Set.of(SyncState.COMPLETED, SyncState.ERROR),
          Optional.of(Duration.ZERO),
          false);

  void operate(AgentSynchronizer synchronizer, String id, String agent) {
    String reason = "torture";
    try {
      switch (random.nextInt(7)) {
        case 0 -> synchronizer.forceCompleteSync(id, reason);
        case 1 -> synchronizer.abortSync(id, reason);
        case 2 -> synchronizer.excuseAgent(id, agent, reason);
        // Short, since it may prolong a wait.
        case 3 -> synchronizer.extendSync(id, Duration.ofMillis(100), reason);
        case 4 -> synchronizer.cleanupSyncPoint(id);
        case 5 -> Threads.daemon("testkit-cleanup", () -> cleanUp(synchronizer)).start();
        default -> process.interruptOne(random);
      }
    } catch (UnknownSyncPointException | StoreBusyException e) {
      // The sync point has just been cleaned up, or is being cleaned up.
    } catch (StoreUnreachableException e) {
      // A suspended process may have lost the connection that some engines need.
    } catch (AgentSyncException e) {
      if (!atGathers || !isRefusal(e)) {
        process.logFailure(e);
      }
    }
  }

  /** A gather may have no lead yet, or a lead that did not ask for the worker (G-4). */
  private static boolean isRefusal(AgentSyncException e) {
    return e instanceof NotRequiredException
        || String.valueOf(e.getMessage()).contains("has no lead yet");
  }

  /** Reads every payload, which can take a minute at a distance, so the agent does not wait. */
  private void cleanUp(AgentSynchronizer synchronizer) {
    try {
      if (atGathers) {
        synchronizer.cleanup(EVERYTHING, Duration.ZERO);
      } else {
        synchronizer.cleanup(EVERYTHING);
      }
    } catch (StoreBusyException | StoreUnreachableException e) {
      // Another cleanup is running, or the connection was lost.
    } catch (AgentSyncException e) {
      if (!process.isEnding()) {
        process.logFailure(e);
      }
    }
  }
}
