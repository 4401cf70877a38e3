package io.agentsync.model.report;

import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.SyncState;
import io.agentsync.model.text.Scope;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Separates the agents that finished jobs and runs have left behind from those that matter now. */
public final class PastAgents {

  private PastAgents() {}

  /**
   * Returns the agents that have ended, in a job or run where no wait is in progress. A gather
   * without a lead is in progress only while an agent that could become its lead is running.
   */
  public static Set<ScopedName> among(List<AgentEntry> agents, List<WaitStatus> waits) {
    List<AgentEntry> ended = agents.stream().filter(it -> hasEnded(it.info())).toList();
    if (ended.isEmpty()) {
      return Set.of();
    }
    Set<Scope> running =
        agents.stream()
            .filter(it -> !hasEnded(it.info()))
            .map(AgentEntry::worksIn)
            .collect(Collectors.toSet());
    Set<Scope> open =
        waits.stream()
            .filter(it -> it.status().open() && !it.calledOff())
            .filter(it -> !awaitsItsLead(it) || running.contains(it.scope()))
            .map(WaitStatus::scope)
            .collect(Collectors.toSet());
    AgentPlaces places = AgentPlaces.in(waits);
    Set<ScopedName> past = new HashSet<>();
    for (AgentEntry agent : ended) {
      Scope scope = agent.worksIn();
      if (scope.run().isPresent()
          && !open.contains(scope)
          && Collections.disjoint(open, places.usedIn(agent))) {
        past.add(agent.name());
      }
    }
    return past;
  }

  private static boolean awaitsItsLead(WaitStatus wait) {
    return wait.gather().isPresent() && wait.countsAs(SyncState.READY);
  }

  /** Returns whether an agent has died, or has reported its failure or its end. */
  public static boolean hasEnded(AgentInfo agent) {
    return agent.waitingAt().isEmpty()
        && (agent.liveness() == Liveness.DEAD
            || agent.status() == AgentStatus.ERROR
            || (agent.status() == AgentStatus.INACTIVE && agent.liveness() == Liveness.UNKNOWN));
  }
}
