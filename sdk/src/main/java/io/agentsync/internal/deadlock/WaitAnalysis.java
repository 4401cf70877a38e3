package io.agentsync.internal.deadlock;

import io.agentsync.internal.deadlock.BlockedAgents.Blocked;
import io.agentsync.internal.deadlock.Deadlocks.Deadlock;
import io.agentsync.internal.deadlock.GraphReduction.Blocking;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds deadlocks and the agents that block others, among the sync points of one run or of no run.
 *
 * <p>Not safe for several threads.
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
    List<WaitRoot> found = new ArrayList<>();
    Set<String> circular = new HashSet<>();
    for (Deadlock deadlock : deadlocks.all()) {
      found.add(blocker(WaitRoot.Kind.DEADLOCK, deadlock));
    }
    for (Deadlock deadlock : possibleDeadlocks.all()) {
      if (!deadlocks.contains(graph.pointNumber(deadlock.syncId()))) {
        found.add(blocker(WaitRoot.Kind.POSSIBLE_DEADLOCK, deadlock));
        circular.addAll(deadlock.agents());
      }
    }
    for (int agent = 0; agent < graph.agents(); agent++) {
      String name = graph.agent(agent);
      boolean free = !reduction.blocked(agent) && !circular.contains(name);
      boolean missing = !graph.missingAt(agent).isEmpty();
      Blocked blocked = free && missing ? BlockedAgents.by(agent, graph, reduction) : Blocked.NONE;
      if (!blocked.syncIds().isEmpty()) {
        String where =
            graph.missingAt(agent).stream()
                .map(point -> graph.point(point).syncId())
                .filter(blocked.syncIds()::contains)
                .findFirst()
                .orElseThrow();
        found.add(
            new WaitRoot(
                WaitRoot.Kind.MISSING_AGENT,
                Set.of(name),
                blocked.agents(),
                blocked.syncIds(),
                where));
      }
    }
    return found;
  }

  private static WaitRoot blocker(WaitRoot.Kind kind, Deadlock deadlock) {
    Blocked blocked = deadlock.blocked();
    return new WaitRoot(
        kind, deadlock.agents(), blocked.agents(), blocked.syncIds(), deadlock.syncId());
  }
}
