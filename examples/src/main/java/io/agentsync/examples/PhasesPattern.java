package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import java.util.List;
import java.util.Set;

/**
 * Phases: all agents go through the same phases, and begin each one together.
 *
 * <p>{@code PhasesPattern [STORE]}
 */
public final class PhasesPattern {

  private PhasesPattern() {}

  /** Lets three agents print each phase that they begin. */
  public static void main(String[] args) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(ExampleStore.of(args))) {
      Crew.run(
          sync,
          Set.of("agent1", "agent2", "agent3"),
          agent -> {
            for (String phase : List.of("load", "transform", "publish")) {
              System.out.println("%s: %s".formatted(phase, agent.name()));
              agent.meet("phase:" + phase);
            }
          });
      System.out.println("all phases are over");
    }
  }
}
