package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.SyncResult;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Agents find each other by capability instead of by name. They meet once at the start, so that
 * every agent is registered before any of them queries the registry.
 *
 * <p>{@code CapabilityLookup [STORE]}
 */
public final class CapabilityLookup {

  private static final Set<String> ALL = Set.of("ann", "bob", "cid");

  private CapabilityLookup() {}

  private static final class SkilledAgent extends SynchronizedAgent {
    private final AgentSynchronizer synchronizer;
    private final Set<String> capabilities;

    SkilledAgent(String name, Set<String> capabilities, AgentSynchronizer synchronizer) {
      super(name, synchronizer);
      this.synchronizer = synchronizer;
      this.capabilities = capabilities;
    }

    @Override
    protected boolean validateConfig() {
      return !capabilities.isEmpty();
    }

    @Override
    protected Set<String> syncCapabilities() {
      return capabilities;
    }

    @Override
    protected Map<String, Object> run() throws Exception {
      syncWithAgents("registered", ALL).get();
      Set<String> reviewers =
          new TreeSet<>(synchronizer.registry().getAgentsWithSyncCapability("review"));
      if (reviewers.contains(getName())) {
        SyncResult review = syncWithAgents("review", reviewers).get();
        System.out.println(
            "%s finished the review; reviewers: %s".formatted(getName(), review.arrived()));
      }
      // An agent that has finished is deregistered, so wait until all have queried the registry.
      syncWithAgents("finished", ALL).get();
      return Map.of("reviewers", reviewers);
    }
  }

  /** Runs three agents, two of which have the "review" capability. */
  public static void main(String[] args) throws Exception {
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(ExampleStore.of(args))) {
      Crew.execute(
          List.of(
              new SkilledAgent("ann", Set.of("review", "write"), synchronizer),
              new SkilledAgent("bob", Set.of("write"), synchronizer),
              new SkilledAgent("cid", Set.of("review"), synchronizer)));
    }
  }
}
