package io.agentsync.model.report;

import io.agentsync.model.AgentInfo;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistryStats;
import io.agentsync.model.RegistrySurvey;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The registered agents of a job or a store, along with any read errors.
 *
 * @param restarted those that had been registered before
 */
public record Roster(List<AgentEntry> agents, Set<ScopedName> restarted, List<Problem> problems) {
  public static final Roster EMPTY = new Roster(List.of(), Set.of(), List.of());

  /**
   * Counts the agents that are not in a canceled job. A stopped command counts only by its status,
   * so that a deployment does not look like a death.
   */
  public RegistryStats stats() {
    RegistryStats all = statsWithout(AgentEntry::canceled);
    RegistryStats wanted = statsWithout(AgentEntry::calledOff);
    return new RegistryStats(
        all.total(), all.byStatus(), wanted.byLiveness(), wanted.capabilities());
  }

  private RegistryStats statsWithout(Predicate<AgentEntry> leftOut) {
    List<AgentInfo> counted =
        agents.stream().filter(leftOut.negate()).map(AgentEntry::info).toList();
    return new RegistrySurvey(counted, problems).stats();
  }
}
