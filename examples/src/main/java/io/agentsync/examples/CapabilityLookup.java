package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.SyncResult;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Agents find each other by capability instead of by name. They wait for each other first, so that
 * all are registered when they look.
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
        System.out.println("%s reviewed with %s".formatted(getName(), review.arrived()));
      }
      // An agent that has finished is deregistered, so all wait until each has looked.
      syncWithAgents("finished", ALL).get();
      return Map.of("reviewers", reviewers);
    }
  }

  /** Executes three agents. Two of them review together. */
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
