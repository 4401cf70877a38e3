package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/**
 * An agent that retries with a longer timeout when another agent is missing. It handles every
 * outcome, and fails immediately if a retry would not help.
 *
 * <p>{@code RetryingAgent [STORE]}
 */
public final class RetryingAgent extends SynchronizedAgent {

  private static final Set<String> BOTH = Set.of("punctual", "tardy");
  private static final int ATTEMPTS = 5;

  private final CountDownLatch firstFailure;

  private RetryingAgent(AgentSynchronizer synchronizer, CountDownLatch firstFailure) {
    super("punctual", synchronizer);
    this.firstFailure = firstFailure;
  }

  @Override
  protected boolean validateConfig() {
    return ATTEMPTS > 0;
  }

  @Override
  protected Map<String, Object> run() throws Exception {
    Duration timeout = Duration.ofMillis(500);
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      SyncResult result = syncWithAgents("handover", BOTH, timeout).get();
      System.out.println(
          "attempt %d: %s, missing %s".formatted(attempt, result.outcome(), result.missing()));
      switch (result.outcome()) {
        case COMPLETED, FORCED -> {
          return Map.of("attempts", attempt);
        }
        case TIMED_OUT, AGENT_LOST -> timeout = timeout.multipliedBy(4);
        case ABORTED, MISMATCH, WITHDRAWN ->
            throw new IllegalStateException(
                "%s: %s".formatted(result.outcome(), result.reason().orElse("no reason given")));
      }
      firstFailure.countDown();
    }
    throw new IllegalStateException("The handover failed after %d attempts.".formatted(ATTEMPTS));
  }

  /** The other agent, which starts after the first attempt has failed. */
  private static final class TardyAgent extends SynchronizedAgent {
    private final CountDownLatch begin;

    TardyAgent(AgentSynchronizer synchronizer, CountDownLatch begin) {
      super("tardy", synchronizer);
      this.begin = begin;
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() throws Exception {
      begin.await();
      return Map.of(
          "success", syncWithAgents("handover", BOTH, Duration.ofMinutes(1)).get().success());
    }
  }

  /** Runs two agents, one of which is late. */
  public static void main(String[] args) throws Exception {
    CountDownLatch firstFailure = new CountDownLatch(1);
    try (AgentSynchronizer sync = AgentSynchronizer.open(ExampleStore.of(args));
        SyncJob job = sync.job()) {
      Crew.execute(
          List.of(
              new RetryingAgent(job.synchronizer(), firstFailure),
              new TardyAgent(job.synchronizer(), firstFailure)));
    }
  }
}
