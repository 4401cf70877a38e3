package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits for the result of an agent, and prints urgent causes; on a terminal also which agents are
 * missing.
 */
record WaitingNotice(Invocation call, AgentSynchronizer synchronizer, String syncId) {

  private static final long REFRESH_MILLIS = 500;

  SyncResult await(CompletableFuture<SyncResult> result) {
    return result.isDone()
        ? get(result)
        : call.tellingCauses(synchronizer, syncId, () -> get(result));
  }

  private SyncResult get(CompletableFuture<SyncResult> result) {
    Set<String> shown = Set.of();
    while (true) {
      try {
        return call.showsProgress()
            ? result.get(REFRESH_MILLIS, TimeUnit.MILLISECONDS)
            : result.get();
      } catch (TimeoutException e) {
        shown = show(shown);
      } catch (ExecutionException e) {
        if (e.getCause() instanceof AgentSyncException failure) {
          throw failure;
        }
        throw new IllegalStateException(e);
      } catch (InterruptedException e) {
        // Only a test that runs the tool within its process interrupts this thread.
        result.cancel(false);
        Thread.currentThread().interrupt();
        throw new CommandException(ExitCode.INTERRUPTED, "interrupted while waiting at " + syncId);
      }
    }
  }

  private Set<String> show(Set<String> shown) {
    SyncStatus status = synchronizer.getSyncStatus(syncId);
    if (status.open() && !status.missing().isEmpty() && !status.missing().equals(shown)) {
      call.printProgress(
          "Waiting at %s for %s".formatted(syncId, String.join(", ", status.missing())));
      return status.missing();
    }
    return shown;
  }
}
