package io.agentsync.internal.inspect.health;

import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.view.StoreView;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.ScopedName;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Finds out which agents are no longer registered because they have finished their work. */
public record FinishedAgents(StoreView store, TimeSource time) {

  /** Returns the agents whose latest run has finished cleanly, each with the start of that run. */
  public Map<ScopedName, Instant> among(Set<ScopedName> agents) {
    if (agents.isEmpty()) {
      return Map.of();
    }
    Registries registries = new Registries(store, time);
    registries.prefetch(agents);
    Map<ScopedName, Instant> finished = new HashMap<>();
    for (ScopedName agent : agents) {
      Start last = registries.biography(agent).latestIfAny().orElse(null);
      if (last != null
          && last.hasLeft()
          && last.ending().isDone()
          && last.reportedError().isEmpty()) {
        finished.put(agent, last.heldSince());
      }
    }
    return finished;
  }
}
