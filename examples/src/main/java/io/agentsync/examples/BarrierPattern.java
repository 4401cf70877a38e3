package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * A barrier: each agent does its share of the work, then waits until all agents have finished.
 *
 * <p>{@code BarrierPattern [STORE]}
 */
public final class BarrierPattern {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private BarrierPattern() {}

  /** Runs three agents that do some work and then meet. */
  public static void main(String[] args) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(ExampleStore.of(args));
        SyncJob job = sync.job()) {
      Crew.run(
          job,
          Set.of("agent1", "agent2", "agent3"),
          agent -> {
            long part = LongStream.rangeClosed(1, 1_000_000).sum();
            agent.doing("reporting a sum of " + part);
            SyncResult result = agent.at("work_complete").within(TIMEOUT).meet();
            System.out.println("all agents have finished: %s".formatted(result.arrived()));
          });
    }
  }
}
