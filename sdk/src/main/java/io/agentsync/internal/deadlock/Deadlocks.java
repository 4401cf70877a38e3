package io.agentsync.internal.deadlock;

import io.agentsync.internal.deadlock.BlockedAgents.Blocked;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the deadlocks of a wait-for graph: the strongly connected components of what a {@link
 * GraphReduction} leaves over. Cycles that share an agent or a sync point are one deadlock.
 */
final class Deadlocks {

  private final WaitGraph graph;
  private final GraphReduction reduction;
  private final int[] component;
  private final Map<Integer, List<Integer>> pointsOf = new HashMap<>();
  private final Map<Integer, Deadlock> known = new HashMap<>();

  Deadlocks(WaitGraph graph, GraphReduction reduction) {
    this.graph = graph;
    this.reduction = reduction;
    this.component =
        StronglyConnectedComponents.of(graph.points() + graph.agents(), this::stuckEdges);
    int[] size = new int[component.length];
    for (int number : component) {
      size[number]++;
    }
    for (int point = 0; point < graph.points(); point++) {
      if (size[component[point]] > 1) {
        pointsOf.computeIfAbsent(component[point], number -> new ArrayList<>()).add(point);
      }
    }
  }

  /**
   * A deadlock.
   *
   * @param agents the agents that wait for each other, sorted
   * @param blocked the other agents that cannot go on because of them
   * @param syncId the first of its sync points
   */
  record Deadlock(Set<String> agents, Blocked blocked, String syncId) {}

  /** Returns whether a sync point is part of a deadlock. */
  boolean contains(int point) {
    return pointsOf.containsKey(component[point]);
  }

  /** Returns whether an agent is part of the deadlock at a sync point. */
  boolean containsAgent(int point, int agent) {
    return component[point] == component[graph.points() + agent];
  }

  /** Returns the deadlock that a sync point is part of. */
  Deadlock at(int point) {
    return known.computeIfAbsent(
        component[point], number -> deadlock(pointsOf.getOrDefault(number, List.of(point))));
  }

  List<Deadlock> all() {
    return pointsOf.values().stream().map(points -> at(points.get(0))).toList();
  }

  private Deadlock deadlock(List<Integer> points) {
    Set<Integer> agents = new TreeSet<>();
    Set<String> names = new TreeSet<>();
    for (int point : points) {
      for (int agent : graph.waiting(point)) {
        if (containsAgent(point, agent)) {
          agents.add(agent);
          names.add(graph.agent(agent));
        }
      }
    }
    Blocked blocked = BlockedAgents.by(points, agents, graph, reduction);
    return new Deadlock(names, blocked, graph.point(points.get(0)).syncId());
  }

  /** Returns the edges between stuck nodes. The agents are numbered after the sync points. */
  private List<Integer> stuckEdges(int node) {
    int agent = node - graph.points();
    if (agent >= 0) {
      return waitsForGood(agent) ? graph.waitsAt(agent) : List.of();
    }
    return reduction.stuck(node)
        ? graph.missing(node).stream()
            .filter(this::waitsForGood)
            .map(missing -> missing + graph.points())
            .toList()
        : List.of();
  }

  private boolean waitsForGood(int agent) {
    return reduction.neverArrives(agent) && !reduction.gone(agent);
  }
}
