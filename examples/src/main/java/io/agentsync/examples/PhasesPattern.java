package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Phases: no agent starts the next phase until every agent has finished the current one.
 *
 * <p>{@code PhasesPattern [STORE]}
 */
public final class PhasesPattern {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private PhasesPattern() {}

  /** Runs three agents, each of which prints a line when it starts a phase. */
  public static void main(String[] args) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(ExampleStore.of(args));
        SyncJob job = sync.job()) {
      Crew.run(
          job,
          Set.of("agent1", "agent2", "agent3"),
          agent -> {
            for (String phase : List.of("load", "transform", "publish")) {
              System.out.println("%s: %s".formatted(phase, agent.name()));
              agent.at("phase:" + phase).within(TIMEOUT).meet();
            }
          });
      System.out.println("all phases are complete");
    }
  }
}
