package io.agentsync.internal.deadlock;

import io.agentsync.internal.deadlock.GraphReduction.Blocking;
import io.agentsync.model.Names;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Finds deadlocks and the agents that block others, among the sync points of one run or of no run.
 *
 * <p>This class is not thread-safe.
 */
public final class WaitAnalysis {

  private final WaitGraph graph;
  private final GraphReduction reduction;
  private final Deadlocks deadlocks;
  private final Deadlocks possibleDeadlocks;

  /**
   * Analyses the sync points of one run, or of no run.
   *
   * @param syncPoints the sync points where agents wait
   * @param gone the agents that will not arrive, and wait nowhere
   */
  public WaitAnalysis(Collection<WaitingAgents> syncPoints, Set<String> gone) {
    this.graph = new WaitGraph(syncPoints);
    this.reduction = new GraphReduction(graph, Blocking.APPARENT, gone);
    this.deadlocks = new Deadlocks(graph, reduction);
    GraphReduction possible = new GraphReduction(graph, Blocking.POSSIBLE, gone);
    this.possibleDeadlocks = new Deadlocks(graph, possible);
  }

  /** Returns the deadlocks, and the missing agents that block others without waiting themselves. */
  public List<WaitRoot> blockers() {
    return blockers(graph::needsAll);
  }

  /**
   * Returns the blockers of the agents that are missing at a sync point because they are waiting
   * elsewhere, even if it can do without them. This finds no deadlock that {@link #blockers} lacks.
   */
  public List<WaitRoot> blockersBehind(String syncId) {
    int wanted = graph.pointNumber(syncId);
    return blockers(point -> point == wanted || graph.needsAll(point)).stream()
        .filter(it -> it.syncIds().contains(syncId))
        .toList();
  }

  /** Returns the sync points where an agent is waiting. */
  public List<String> waitsOf(String name) {
    int agent = graph.agentNumber(name);
    return agent < 0 || reduction.gone(agent)
        ? List.of()
        : graph.waitsAt(agent).stream().map(point -> graph.point(point).syncId()).toList();
  }

  /** Takes the sync points to which a chain continues from a blocked agent. */
  private List<WaitRoot> blockers(IntPredicate followed) {
    List<WaitRoot> found = new ArrayList<>();
    Set<String> circular = new HashSet<>();
    for (List<Integer> points : deadlocks.all()) {
      found.add(deadlock(WaitRoot.Kind.DEADLOCK, deadlocks, points, followed));
    }
    for (List<Integer> points : possibleDeadlocks.all()) {
      if (!deadlocks.contains(points.get(0))) {
        WaitRoot root =
            deadlock(WaitRoot.Kind.POSSIBLE_DEADLOCK, possibleDeadlocks, points, followed);
        found.add(root);
        circular.addAll(root.agents());
      }
    }
    for (int agent = 0; agent < graph.agents(); agent++) {
      boolean free = !reduction.blocked(agent) && !circular.contains(graph.agent(agent));
      if (free && !graph.missingAt(agent).isEmpty()) {
        BlockedAgents blocked = new BlockedAgents(reduction, followed);
        blocked.blockWhereMissing(agent, graph::needsAll);
        if (!blocked.points.isEmpty()) {
          found.add(
              blocked.root(WaitRoot.Kind.MISSING_AGENT, Set.of(agent), graph.missingAt(agent)));
        }
      }
    }
    return found;
  }

  private WaitRoot deadlock(
      WaitRoot.Kind kind, Deadlocks among, List<Integer> points, IntPredicate followed) {
    BlockedAgents blocked = new BlockedAgents(among.reduction(), followed);
    points.forEach(blocked::block);
    return blocked.root(kind, among.agents(points), points);
  }

  private Set<String> names(Set<Integer> agents) {
    Set<String> names = new TreeSet<>();
    agents.forEach(agent -> names.add(graph.agent(agent)));
    return names;
  }

  /**
   * The root of waits: an agent that does not arrive, or agents that wait for each other.
   *
   * @param kind what they are
   * @param agents the agent, or the agents that wait for each other, sorted
   * @param blocked the other agents that cannot continue because of them, sorted
   * @param syncIds the sync points at which all of them wait, sorted
   * @param syncId the sync point to check first: there the agent is missing, or the cycle begins
   */
  public record WaitRoot(
      Kind kind, Set<String> agents, Set<String> blocked, Set<String> syncIds, String syncId) {

    public WaitRoot {
      agents = Names.sorted(agents);
      blocked = Names.sorted(blocked);
      syncIds = Names.sorted(syncIds);
    }

    /** The kinds of blockers. */
    public enum Kind {
      /** Agents wait for each other. */
      DEADLOCK,
      /** The same, unless an agent that waits at several sync points arrives nevertheless. */
      POSSIBLE_DEADLOCK,
      /** An agent is missing that does not wait itself. */
      MISSING_AGENT
    }
  }

  /** Finds the agents that are blocked until one agent arrives, or until a deadlock is broken. */
  private final class BlockedAgents {

    private final GraphReduction reduction;
    private final IntPredicate followed;
    private final Set<Integer> points = new HashSet<>();
    private final Set<Integer> agents = new HashSet<>();
    private final Map<Integer, Integer> blockedWaits = new HashMap<>();
    private final Deque<Integer> next = new ArrayDeque<>();

    BlockedAgents(GraphReduction reduction, IntPredicate followed) {
      this.reduction = reduction;
      this.followed = followed;
    }

    /** Follows the waits from the sync points that are blocked so far. */
    WaitRoot root(WaitRoot.Kind kind, Set<Integer> blockers, List<Integer> candidates) {
      while (!next.isEmpty()) {
        for (int agent : graph.waiting(next.remove())) {
          agents.add(agent);
          boolean everywhere =
              blockedWaits.merge(agent, 1, Integer::sum) == graph.waitsAt(agent).size();
          if (everywhere && reduction.blocked(agent)) {
            blockWhereMissing(agent, followed);
          }
        }
      }
      agents.removeAll(blockers);
      Set<String> syncIds = new TreeSet<>();
      points.forEach(point -> syncIds.add(graph.point(point).syncId()));
      int first = candidates.stream().filter(points::contains).findFirst().orElseThrow();
      return new WaitRoot(
          kind, names(blockers), names(agents), syncIds, graph.point(first).syncId());
    }

    void blockWhereMissing(int agent, IntPredicate among) {
      for (int point : graph.missingAt(agent)) {
        if (among.test(point)) {
          block(point);
        }
      }
    }

    void block(int point) {
      if (points.add(point)) {
        next.add(point);
      }
    }
  }
}
