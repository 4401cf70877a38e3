package io.agentsync.internal.deadlock;

import io.agentsync.internal.deadlock.GraphReduction.Blocking;
import io.agentsync.model.Moment;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The waits at all sync points of a run, or of no run, as they were read at one time. Only agents
 * that have declared that they are blocked count as blocked, since a generation may be aborted for
 * it (SP-15). Immutable.
 */
public final class WaitGraphSnapshot {

  /** Keeps the reason that is stored with an abort short. */
  private static final int LONGEST_CHAIN = 8;

  private final Moment began;
  private final Moment ended;
  private final WaitGraph graph;
  private final GraphReduction reduction;
  private final Deadlocks deadlocks;

  /**
   * Takes a snapshot.
   *
   * @param began the time before the first sync point was read
   * @param ended the time after the last one was read
   * @param syncPoints the sync points where agents wait
   */
  public WaitGraphSnapshot(Moment began, Moment ended, Collection<WaitingAgents> syncPoints) {
    this.began = began;
    this.ended = ended;
    this.graph = new WaitGraph(syncPoints);
    this.reduction = new GraphReduction(graph, Blocking.DECLARED, Set.of());
    this.deadlocks = new Deadlocks(graph, reduction);
  }

  Moment began() {
    return began;
  }

  /** Returns the time after the last sync point was read. */
  public Moment ended() {
    return ended;
  }

  /**
   * A generation that can never complete.
   *
   * @param arrivals the operation IDs of its arrivals
   * @param evidence these, and the arrivals at all sync points on which it depends
   * @param reason the chain of waits in words
   */
  record StuckGeneration(Set<String> arrivals, Set<String> evidence, String reason) {}

  /** Returns a generation if it can never complete. */
  Optional<StuckGeneration> stuck(String syncId, String nonce) {
    int point = graph.pointNumber(syncId);
    if (point < 0 || !graph.point(point).nonce().equals(nonce) || !reduction.stuck(point)) {
      return Optional.empty();
    }
    String kind = deadlocks.contains(point) ? "deadlock: " : "blocked by a deadlock: ";
    String reason = kind + chain(point);
    return Optional.of(new StuckGeneration(graph.point(point).claims(), evidence(point), reason));
  }

  /** Returns text such as {@code a is waiting at p for b; b is waiting at q for a}. */
  private String chain(int first) {
    Map<Integer, String> waits = new LinkedHashMap<>();
    int point = first;
    int agent = graph.waiting(first).get(0);
    while (!waits.containsKey(point) && waits.size() < LONGEST_CHAIN) {
      int awaited =
          graph.missing(point).stream().filter(reduction::neverArrives).findFirst().orElseThrow();
      waits.put(
          point,
          "%s is waiting at %s for %s"
              .formatted(graph.agent(agent), graph.point(point).syncId(), graph.agent(awaited)));
      agent = awaited;
      point = graph.waitsAt(awaited).get(0);
    }
    return String.join("; ", waits.values()) + (waits.containsKey(point) ? "" : "; and so on");
  }

  private Set<String> evidence(int first) {
    Set<String> arrivals = new HashSet<>();
    BitSet visited = new BitSet();
    Deque<Integer> next = new ArrayDeque<>();
    next.add(first);
    while (!next.isEmpty()) {
      int point = next.remove();
      if (!visited.get(point)) {
        visited.set(point);
        arrivals.addAll(graph.point(point).claims());
        for (int agent : graph.missing(point)) {
          if (reduction.neverArrives(agent)) {
            next.addAll(graph.waitsAt(agent));
          }
        }
      }
    }
    return arrivals;
  }
}
