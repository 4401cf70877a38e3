package io.agentsync.model.report;

import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the job or run of a registered agent. Runs share one registry, which does not always say.
 */
public final class AgentPlaces {

  private final Map<String, Set<Scope>> runs = new HashMap<>();

  /** Takes the agents of all waits, each with the job or run of its wait. */
  public AgentPlaces(Collection<ScopedName> participants) {
    for (ScopedName agent : participants) {
      if (!agent.scope().isJob()) {
        runs.computeIfAbsent(agent.id(), any -> new HashSet<>()).add(agent.scope());
      }
    }
  }

  public static AgentPlaces in(List<WaitStatus> waits) {
    List<ScopedName> agents = new ArrayList<>();
    for (WaitStatus wait : waits) {
      wait.status().required().forEach(id -> agents.add(new ScopedName(id, wait.scope())));
      wait.waiting().forEach(id -> agents.add(new ScopedName(id, wait.scope())));
    }
    return new AgentPlaces(agents);
  }

  /**
   * Returns the agent with the job or run that it was registered for, or else with its only run.
   */
  public ScopedName of(AgentEntry agent) {
    Set<Scope> used = usedIn(agent);
    boolean inferred = agent.worksIn().run().isEmpty() && used.size() == 1;
    return new ScopedName(
        agent.info().agentId(), inferred ? used.iterator().next() : agent.worksIn());
  }

  /**
   * Returns whether an agent was registered for a job or run, is named after it, or is part of its
   * waits.
   */
  public boolean belongsTo(AgentEntry agent, Scope scope) {
    String id = agent.info().agentId();
    return agent.worksIn().equals(scope)
        || usedIn(agent).contains(scope)
        || (agent.worksIn().run().isEmpty() && !scope.shortName(id).equals(id));
  }

  /** Returns the runs whose waits include an agent of the shared registry. */
  Set<Scope> usedIn(AgentEntry agent) {
    return agent.scope().isJob() ? Set.of() : runs.getOrDefault(agent.info().agentId(), Set.of());
  }

  /**
   * Returns the agents that belong to a job or run, or else all of them. An agent that is only
   * named after its run is placed there too.
   */
  public List<AgentEntry> select(List<AgentEntry> agents, Scope covered) {
    List<AgentEntry> selected = new ArrayList<>();
    for (AgentEntry agent : agents) {
      if (covered.run().isEmpty() || belongsTo(agent, covered)) {
        ScopedName place = of(agent);
        boolean named = !place.scope().shortName(place.id()).equals(place.id());
        selected.add(named ? agent.workingIn(place.scope()) : agent);
      }
    }
    return selected;
  }
}
