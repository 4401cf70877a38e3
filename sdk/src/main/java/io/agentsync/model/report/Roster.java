package io.agentsync.model.report;

import io.agentsync.model.AgentInfo;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistryStats;
import io.agentsync.model.RegistrySurvey;
import java.util.List;

/** The registered agents of a job or a store, along with any read errors. */
public record Roster(List<AgentEntry> agents, List<Problem> problems) {

  /** Counts the agents that are neither in a canceled job nor stopped commands. */
  public RegistryStats stats() {
    List<AgentInfo> counted =
        agents.stream().filter(it -> !it.calledOff()).map(AgentEntry::info).toList();
    return new RegistrySurvey(counted, problems).stats();
  }
}
