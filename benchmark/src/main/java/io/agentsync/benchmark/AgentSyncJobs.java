package io.agentsync.benchmark;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import java.time.Duration;
import java.time.Instant;

/** Runs each job as a fan-out. */
final class AgentSyncJobs extends JobService {

  private final AgentSynchronizer sync;

  AgentSyncJobs(AgentSynchronizer sync) {
    this.sync = sync;
  }

  /** Runs {@code AgentSyncJobs PORT}. */
  public static void main(String[] args) {
    new AgentSyncJobs(AgentSynchronizer.open(Contender.DATABASE.formatted(args[0]))).serveAndExit();
  }

  @Override
  int runJob(boolean hold) throws InterruptedException {
    try (SyncJob job = sync.job()) {
      return countRight(
          job.fanOut("findings", TOPICS, String.class, (me, topic) -> work(hold))
              .within(Duration.ofHours(1))
              .await()
              .values()
              .values());
    }
  }

  @Override
  int countRunning() {
    return (int)
        InternalAccess.admin(sync).reports().jobs().since(Instant.now()).jobs().stream()
            .filter(it -> it.ended().isEmpty())
            .count();
  }
}
