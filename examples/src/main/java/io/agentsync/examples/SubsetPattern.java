package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import java.time.Duration;
import java.util.Set;

/**
 * A subset: two writers wait for each other while the readers continue. At the end, all four agents
 * meet.
 *
 * <p>{@code SubsetPattern [STORE]}
 */
public final class SubsetPattern {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private SubsetPattern() {}

  /** Runs four agents, each of which prints the sync points that it passes. */
  public static void main(String[] args) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(ExampleStore.of(args));
        SyncJob job = sync.job()) {
      Crew.run(
          job,
          Set.of("writer1", "writer2", "reader1", "reader2"),
          agent -> {
            if (agent.name().startsWith("writer")) {
              agent.at("schema_ready").only("writer1", "writer2").within(TIMEOUT).meet();
              System.out.println(agent.name() + " has passed schema_ready");
            }
            agent.at("all_done").within(TIMEOUT).meet();
            System.out.println(agent.name() + " has passed all_done");
          });
    }
  }
}
