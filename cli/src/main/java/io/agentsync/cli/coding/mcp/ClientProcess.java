package io.agentsync.cli.coding.mcp;

import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The process that has started this server, and the heartbeats of its agents in all jobs. */
final class ClientProcess {

  /** Keeps a quiet conversation from becoming {@code SUSPECT} and losing its name. */
  private static final long HEARTBEAT_SECONDS = 20;

  /** A client that was killed closes its pipes a moment before it is gone. */
  private static final long TIME_TO_DIE_MILLIS = 50;

  private final ProcessHandle handle =
      ProcessHandle.current().parent().orElse(ProcessHandle.current());
  private final ScheduledExecutorService heartbeats =
      Executors.newSingleThreadScheduledExecutor(ClientProcess::thread);

  ClientProcess(Runnable heartbeat) {
    var _ =
        heartbeats.scheduleWithFixedDelay(
            heartbeat, HEARTBEAT_SECONDS, HEARTBEAT_SECONDS, TimeUnit.SECONDS);
  }

  ProcessHandle handle() {
    return handle;
  }

  void stopHeartbeats() {
    heartbeats.shutdownNow();
  }

  /** Returns whether the client is still running, after it has closed its connection. */
  boolean hasSurvived() {
    return ClientAgents.pause(TIME_TO_DIE_MILLIS)
        && ProcessHandle.current().parent().equals(Optional.of(handle));
  }

  private static Thread thread(Runnable work) {
    return Thread.ofPlatform().daemon().name("sync-diag-mcp-heartbeats").unstarted(work);
  }
}
