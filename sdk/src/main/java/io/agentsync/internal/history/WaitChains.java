package io.agentsync.internal.history;

import io.agentsync.internal.history.AgentSpan.Kind;
import io.agentsync.internal.history.WaitCharges.Roots;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.model.report.ChargedWait;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Follows the {@link WaitCharges} of barriers to their roots. <b>A missing agent that was itself
 * waiting passes its share of those seconds on to the agents that it was waiting for.</b>
 *
 * <ul>
 *   <li>Both barriers are in the same job or run, or outside both.
 *   <li>The other wait is a phase, or has ended at most a second before the agent arrived here. Any
 *       other may have run in the background.
 *   <li>A failed wait keeps its roots, and they also get the shares that are passed on to it.
 *   <li>Nothing is passed on into a cycle, or by an agent in more than 20 waits at once.
 * </ul>
 *
 * <p>This class finds the {@link Link}s between waits, and {@link LinkedWaits} moves the shares. A
 * wait may be linked to any other, so all stay in memory until {@link #finish}, or until they fill
 * the memory that the caller allows. This class is not thread-safe.
 */
public final class WaitChains {

  private static final long SOON_NANOS = Duration.ofSeconds(1).toNanos();

  /** How much the times of two waits may be off, unless they were read from the same clock. */
  private static final long SKEW_NANOS = Duration.ofMillis(10).toNanos();

  /** Keeps a backlog of waits for one agent from taking quadratic time and memory. */
  private static final int MOST_WAITS_AT_ONCE = 20;

  private static final long BYTES_PER_WAIT = 500;
  private static final long BYTES_PER_SPAN = 70;

  /** One wait at a barrier. */
  static final class Node {
    final ChargedWait charged;
    final Moment origin;
    final Roots roots;
    final List<AgentSpan> spans;

    /** Its origin on the clock that all waits share. */
    long base;

    /** The links from and to it, until they have been followed. */
    List<Link> links = List.of();

    private Node(ChargedWait charged, Moment origin, Roots roots, List<AgentSpan> spans) {
      this.charged = charged;
      this.origin = origin;
      this.roots = roots;
      this.spans = spans;
    }

    private void add(Link link) {
      links = links.isEmpty() ? new ArrayList<>() : links;
      links.add(link);
    }
  }

  /**
   * A time in which an agent was missing at one wait and waiting at another.
   *
   * @param passes false if the other wait may have run in the background, so that it only counts
   *     toward a cycle
   */
  record Link(String agent, Node here, Node other, long from, long until, boolean passes) {}

  private record Placed(Node node, AgentSpan span) {
    long from() {
      return node.base + span.from();
    }

    long until() {
      return node.base + span.until();
    }
  }

  private final long mostBytes;
  private final Consumer<ChargedWait> results;
  private final Map<Scope, List<Node>> byScope = new LinkedHashMap<>();
  private final Map<String, String> names = new HashMap<>();
  private final Map<Optional<Domain>, Optional<Domain>> domains = new HashMap<>();
  private long bytes;

  public WaitChains(long mostBytes, Consumer<ChargedWait> results) {
    this.mostBytes = mostBytes;
    this.results = results;
  }

  /** Takes a wait at a barrier. Waits may come in any order. */
  public void add(ChargedWait wait, Moment origin, Roots roots, List<AgentSpan> ofAgents) {
    if (ofAgents.isEmpty()) {
      results.accept(wait);
      return;
    }
    // Each record has its own copies of names, which would double the memory.
    Optional<Domain> domain = domains.computeIfAbsent(origin.domain(), it -> it);
    Moment began = new Moment(origin.wall(), domain, origin.nanos());
    Map<String, Duration> charges = new HashMap<>();
    wait.charges().forEach((agent, time) -> charges.put(shared(agent), time));
    List<AgentSpan> kept =
        ofAgents.stream()
            .map(
                it ->
                    new AgentSpan(
                        shared(it.agent()), it.kind(), it.from(), it.until(), it.arrived()))
            .toList();
    byScope
        .computeIfAbsent(wait.heading().name().scope(), any -> new ArrayList<>())
        .add(new Node(wait.with(Map.copyOf(charges)), began, roots, kept));
    bytes += BYTES_PER_WAIT + BYTES_PER_SPAN * kept.size();
    if (bytes > mostBytes) {
      // It is better to lose the links to the later waits than to run out of memory.
      finish();
    }
  }

  private String shared(String name) {
    return names.computeIfAbsent(name, it -> it);
  }

  /** Passes on all waits that have been added. */
  public void finish() {
    for (List<Node> nodes : byScope.values()) {
      placeOnOneClock(nodes);
      link(nodes);
      Map<Node, ChargedWait> changed = new HashMap<>();
      for (Node node : nodes) {
        if (!node.links.isEmpty()) {
          changed.putAll(new LinkedWaits(takeLinksAround(node)).charges());
        }
        ChargedWait moved = changed.remove(node);
        results.accept(moved == null ? node.charged : moved);
      }
    }
    byScope.clear();
    bytes = 0;
  }

  /**
   * Uses the wall clock, and the monotonic one for the fraction of a millisecond that records lack.
   * Otherwise, each phase of a fast team would seem to overlap the next.
   */
  private static void placeOnOneClock(List<Node> nodes) {
    nodes.sort(Comparator.comparing(it -> it.origin.wall()));
    Moment first = nodes.get(0).origin;
    Map<Optional<Domain>, Node> latestByClock = new HashMap<>();
    for (Node node : nodes) {
      node.base = WaitCharges.nanos(Duration.between(first.wall(), node.origin.wall()));
      Node earlier = latestByClock.put(node.origin.domain(), node);
      if (earlier != null) {
        long exact = earlier.base + WaitCharges.between(earlier.origin, node.origin);
        node.base = Math.abs(exact - node.base) < SKEW_NANOS ? exact : node.base;
      }
    }
  }

  private static void link(List<Node> nodes) {
    List<Node> inOrder = new ArrayList<>(nodes);
    inOrder.sort(Comparator.comparingLong(WaitChains::start));
    Map<String, Queue<Placed>> missing = new HashMap<>();
    Map<String, Queue<Placed>> waiting = new HashMap<>();
    for (Node node : inOrder) {
      for (AgentSpan span : node.spans) {
        boolean isMissing = span.kind() == Kind.MISSING;
        if (isMissing ? !node.roots.agents().isEmpty() : span.kind() != Kind.WAITING) {
          continue;
        }
        Placed placed = new Placed(node, span);
        Queue<Placed> same = stillOpen(isMissing ? missing : waiting, span.agent(), start(node));
        Queue<Placed> opposite =
            stillOpen(isMissing ? waiting : missing, span.agent(), start(node));
        same.add(placed);
        if (Math.max(same.size(), opposite.size()) <= MOST_WAITS_AT_ONCE) {
          opposite.forEach(it -> link(isMissing ? placed : it, isMissing ? it : placed));
        }
      }
    }
  }

  private static Queue<Placed> stillOpen(
      Map<String, Queue<Placed>> byAgent, String agent, long at) {
    Queue<Placed> spans =
        byAgent.computeIfAbsent(
            agent, any -> new PriorityQueue<>(Comparator.comparingLong(Placed::until)));
    while (!spans.isEmpty() && spans.element().until() <= at) {
      spans.remove();
    }
    return spans;
  }

  private static void link(Placed missing, Placed waiting) {
    long from = Math.max(missing.from(), waiting.from());
    long until = Math.min(missing.until(), waiting.until());
    if (from >= until) {
      return;
    }
    boolean passes = waiting.node.charged.heading().round().isPresent();
    if (!passes && missing.span.arrived() != AgentSpan.NEVER) {
      long pause = missing.node.base + missing.span.arrived() - waiting.until();
      if (pause < (missing.node.origin.comparableWith(waiting.node.origin) ? 0 : -SKEW_NANOS)) {
        // The agent has arrived here during the other wait, so that wait did not hold it up.
        return;
      }
      passes = pause <= SOON_NANOS;
    }
    Link link = new Link(missing.span.agent(), missing.node, waiting.node, from, until, passes);
    missing.node.add(link);
    waiting.node.add(link);
  }

  /** The spans of a wait are sorted by their beginnings. */
  private static long start(Node node) {
    return node.base + node.spans.get(0).from();
  }

  /** Returns the links of all waits that are connected to one, and removes them from the waits. */
  private static List<Link> takeLinksAround(Node first) {
    List<Link> all = new ArrayList<>();
    Deque<Node> unvisited = new ArrayDeque<>(List.of(first));
    while (!unvisited.isEmpty()) {
      Node node = unvisited.remove();
      for (Link link : node.links) {
        if (link.here.equals(node)) {
          all.add(link);
        }
        unvisited.add(link.here.equals(node) ? link.other : link.here);
      }
      node.links = List.of();
    }
    return all;
  }
}
