package io.agentsync.internal.deadlock;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/**
 * Reduces a wait-for graph to the sync points that can never complete.
 *
 * <p>An agent that is not blocked may arrive wherever it is missing. A sync point that enough
 * agents may reach can complete, and then the agents that wait there are no longer blocked. What
 * remains when no more of this happens is stuck.
 *
 * <p>The method is by R. C. Holt, "Some Deadlock Properties of Computer Systems", ACM Computing
 * Surveys 4(3), 1972. Here a sync point waits for k of n agents, and a blocked agent for the first
 * of its sync points to end.
 */
final class GraphReduction {

  /** Decides which waiting agents are blocked: they arrive nowhere else until a wait ends. */
  enum Blocking {
    /** Only the agents that have declared it. */
    DECLARED,
    /** Also the agents that wait at one sync point only: others use futures, and may continue. */
    APPARENT,
    /** All agents that wait. */
    POSSIBLE;

    boolean blocks(WaitGraph graph, int agent) {
      int waits = graph.waitsAt(agent).size();
      return switch (this) {
        case DECLARED -> graph.declaredBlocked(agent);
        case APPARENT -> waits == 1 || graph.declaredBlocked(agent);
        case POSSIBLE -> waits > 0;
      };
    }
  }

  private final WaitGraph graph;
  private final boolean[] gone;
  private final boolean[] blocked;
  private final boolean[] mayArrive;
  private final boolean[] mayComplete;
  private final int[] absentForGood;
  private final Deque<Integer> next = new ArrayDeque<>();

  /**
   * Reduces a graph.
   *
   * @param goneAgents the agents that arrive nowhere any more
   */
  GraphReduction(WaitGraph graph, Blocking blocking, Collection<String> goneAgents) {
    this.graph = graph;
    this.gone = new boolean[graph.agents()];
    this.blocked = new boolean[graph.agents()];
    this.mayArrive = new boolean[graph.agents()];
    this.mayComplete = new boolean[graph.points()];
    this.absentForGood = new int[graph.points()];
    for (int agent = 0; agent < gone.length; agent++) {
      gone[agent] = goneAgents.contains(graph.agent(agent));
      blocked[agent] = !gone[agent] && blocking.blocks(graph, agent);
      mayArrive[agent] = !gone[agent] && !blocked[agent];
    }
    reduce();
  }

  /** Returns whether an agent is known to arrive nowhere any more. */
  boolean gone(int agent) {
    return gone[agent];
  }

  /** Returns whether an agent arrives nowhere before one of its sync points has ended. */
  boolean blocked(int agent) {
    return blocked[agent];
  }

  /** Returns whether a sync point can never complete. */
  boolean stuck(int point) {
    return !mayComplete[point];
  }

  /** Returns whether an agent can never arrive: it is gone, or blocked where all is stuck. */
  boolean neverArrives(int agent) {
    return !mayArrive[agent];
  }

  private void reduce() {
    for (int point = 0; point < mayComplete.length; point++) {
      absentForGood[point] = (int) graph.missing(point).stream().filter(this::neverArrives).count();
      completeIfEnough(point);
    }
    while (!next.isEmpty()) {
      for (int agent : graph.waiting(next.remove())) {
        if (!mayArrive[agent] && !gone[agent]) {
          mayArrive[agent] = true;
          for (int point : graph.missingAt(agent)) {
            absentForGood[point]--;
            completeIfEnough(point);
          }
        }
      }
    }
  }

  private void completeIfEnough(int point) {
    if (!mayComplete[point] && absentForGood[point] <= graph.point(point).spare()) {
      mayComplete[point] = true;
      next.add(point);
    }
  }
}
