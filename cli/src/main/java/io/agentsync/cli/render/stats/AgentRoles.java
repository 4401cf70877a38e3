package io.agentsync.cli.render.stats;

import io.agentsync.model.SyncStatistics;
import io.agentsync.model.report.WaitHistory;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Groups agents by role in the statistics for people, since names that are used only once say
 * little.
 *
 * @param byAgent the role of each agent that has one
 */
public record AgentRoles(Map<String, String> byAgent) {

  /** Groups no agents. */
  public static final AgentRoles NONE = new AgentRoles(Map.of());

  /** Returns the agents that the statistics name. */
  public static Set<String> namedIn(SyncStatistics statistics) {
    Set<String> agents = new TreeSet<>();
    statistics.stragglers().forEach(straggler -> agents.add(straggler.agent()));
    statistics.failures().forEach(failure -> agents.addAll(failure.cause().agents()));
    return agents;
  }

  /** Returns the agents that the statistics name or charge. */
  public static Set<String> namedIn(WaitHistory history) {
    Set<String> agents = namedIn(history.statistics());
    history.costs().byAgent().keySet().forEach(agent -> agents.add(agent.id()));
    return agents;
  }
}
