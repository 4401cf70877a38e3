package io.agentsync.internal.deadlock;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * Finds the deadlocks of a wait-for graph: the strongly connected components of what a {@link
 * GraphReduction} leaves over. Cycles that share an agent or a sync point are one deadlock.
 */
final class Deadlocks {

  private final WaitGraph graph;
  private final GraphReduction reduction;
  private final int[] component;
  private final Map<Integer, List<Integer>> pointsOf = new HashMap<>();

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

  GraphReduction reduction() {
    return reduction;
  }

  /** Returns whether a sync point is part of a deadlock. */
  boolean contains(int point) {
    return pointsOf.containsKey(component[point]);
  }

  /** Returns the sync points of each deadlock, sorted. */
  Collection<List<Integer>> all() {
    return pointsOf.values();
  }

  /** Returns the agents that wait for each other at the sync points of a deadlock. */
  Set<Integer> agents(List<Integer> points) {
    Set<Integer> agents = new TreeSet<>();
    for (int point : points) {
      for (int agent : graph.waiting(point)) {
        if (component[point] == component[graph.points() + agent]) {
          agents.add(agent);
        }
      }
    }
    return agents;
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

  /**
   * Finds the strongly connected components of a graph in linear time. Without recursion, so that
   * no path is too long for the stack.
   *
   * <p>The algorithm is by R. E. Tarjan, "Depth-First Search and Linear Graph Algorithms", SIAM
   * Journal on Computing 1(2), 1972.
   */
  static final class StronglyConnectedComponents {

    private static final int NONE = -1;

    private final IntFunction<List<Integer>> successors;
    private final int[] component;
    private final int[] index;
    private final int[] low;
    private final Deque<Integer> open = new ArrayDeque<>();
    private final Deque<Visit> path = new ArrayDeque<>();
    private int seen;
    private int components;

    private record Visit(int node, Iterator<Integer> edges) {}

    private StronglyConnectedComponents(int size, IntFunction<List<Integer>> successors) {
      this.successors = successors;
      this.component = new int[size];
      this.index = new int[size];
      this.low = new int[size];
      Arrays.fill(component, NONE);
      Arrays.fill(index, NONE);
    }

    /**
     * Returns the number of the component of each node.
     *
     * @param size number of nodes, which are numbered from 0
     * @param successors the nodes to which the edges of a node lead
     */
    static int[] of(int size, IntFunction<List<Integer>> successors) {
      StronglyConnectedComponents found = new StronglyConnectedComponents(size, successors);
      for (int node = 0; node < size; node++) {
        if (found.index[node] == NONE) {
          found.explore(node);
        }
      }
      return found.component;
    }

    private void explore(int root) {
      enter(root);
      while (!path.isEmpty()) {
        Visit visit = path.element();
        if (visit.edges().hasNext()) {
          follow(visit.node(), visit.edges().next());
        } else {
          leave(path.remove().node());
        }
      }
    }

    private void enter(int node) {
      index[node] = seen;
      low[node] = seen;
      seen++;
      open.push(node);
      path.push(new Visit(node, successors.apply(node).iterator()));
    }

    private void follow(int from, int to) {
      if (index[to] == NONE) {
        enter(to);
      } else if (component[to] == NONE) {
        low[from] = Math.min(low[from], index[to]);
      }
    }

    private void leave(int node) {
      if (low[node] == index[node]) {
        int member;
        do {
          member = open.pop();
          component[member] = components;
        } while (member != node);
        components++;
      }
      if (!path.isEmpty()) {
        int parent = path.element().node();
        low[parent] = Math.min(low[parent], low[node]);
      }
    }
  }
}
