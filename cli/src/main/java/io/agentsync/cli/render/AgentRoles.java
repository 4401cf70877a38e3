package io.agentsync.cli.render;

import io.agentsync.model.Straggler;
import io.agentsync.model.SyncStatistics;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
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

  /**
   * Returns a label such as {@code researcher (40 agents)} for each agent that shares its role with
   * another agent of the same table.
   */
  public Map<String, String> labels(Collection<String> table) {
    Map<String, String> labels = new HashMap<>(byAgent);
    labels.keySet().retainAll(Set.copyOf(table));
    Map<String, Integer> sizes = new HashMap<>();
    labels.values().forEach(role -> sizes.merge(role, 1, Integer::sum));
    labels.values().removeIf(role -> sizes.getOrDefault(role, 0) < 2);
    labels.replaceAll((agent, role) -> role + " (" + sizes.get(role) + " agents)");
    return labels;
  }

  /** Adds up the stragglers that share a role, and returns the costliest first. */
  public List<Straggler> group(List<Straggler> stragglers) {
    Map<String, String> labels = labels(stragglers.stream().map(Straggler::agent).toList());
    Map<String, Straggler> groups = new LinkedHashMap<>();
    for (Straggler each : stragglers) {
      String label = labels.getOrDefault(each.agent(), each.agent());
      groups.merge(
          label,
          new Straggler(label, each.timesLast(), each.cost()),
          (a, b) -> new Straggler(label, a.timesLast() + b.timesLast(), a.cost().plus(b.cost())));
    }
    return groups.values().stream()
        .sorted(Comparator.comparing(Straggler::cost).reversed())
        .toList();
  }
}
