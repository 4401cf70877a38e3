package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.deadlock.WaitAnalysis;
import io.agentsync.internal.deadlock.WaitAnalysis.WaitRoot;
import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Cycle.Proof;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.ActivitySample.ExecutingThread;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.model.Severity;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out whether the agents that are waiting for each other are blocked in their waits. */
public record Cycles(LastSeenIndex lastSeenIndex, Instant horizon) {

  /** Returns what is known about a cycle, given the waits that it holds up. */
  public Proof proof(WaitRoot cycle, Facts at, List<WaitingAgents> waiting) {
    Map<String, ExecutingThread> threads = new HashMap<>();
    cycle.agents().forEach(agent -> threads.put(agent, threadOf(agent, at, waiting)));
    if (threads.values().stream().allMatch(ExecutingThread.IN_WAIT::equals)) {
      return Proof.ALL_BLOCKED;
    }
    // An agent with two waits is left out of a cycle, unless it is known to be blocked.
    for (String agent : cycle.blocked()) {
      if (waitsOf(agent).size() > 1) {
        threads.put(agent, threadOf(agent, at, waiting));
      }
    }
    // The agents that are at work may not be needed to close a cycle among the others.
    Set<String> free = new HashSet<>(having(ExecutingThread.ELSEWHERE, threads));
    boolean anyWorking = !free.isEmpty();
    Set<String> unseen = having(ExecutingThread.UNSEEN, threads);
    free.addAll(unseen);
    // Nor does an agent close one if it has another wait, which this cycle does not hold up.
    cycle.blocked().stream()
        .filter(
            agent -> waitsOf(agent).stream().anyMatch(it -> !cycle.syncIds().contains(it.syncId())))
        .forEach(free::add);
    List<WaitingAgents> waits =
        waiting.stream()
            .map(it -> it.knowing(having(ExecutingThread.IN_WAIT, threads), free))
            .toList();
    if (new WaitAnalysis(waits, Set.of())
        .blockers().stream().anyMatch(it -> it.kind() == WaitRoot.Kind.DEADLOCK)) {
      return Proof.NONE;
    }
    return anyWorking || unseen.isEmpty() ? Proof.MAY_CONTINUE : Proof.UNSEEN;
  }

  /**
   * Rates a cycle. One that may still resolve itself is an alarm only if none of its agents is
   * known to be working, and none may be working unseen.
   */
  public Severity severity(WaitRoot cycle, Proof proof, Facts at) {
    if (!proof.mayResolve()) {
      return Severity.ERROR;
    }
    boolean working =
        Stream.concat(
                cycle.agents().stream(),
                cycle.blocked().stream().filter(it -> waitsOf(it).size() > 1))
            .flatMap(it -> sampled(it, at).stream())
            .anyMatch(it -> it != ExecutingThread.IN_WAIT);
    return working ? Severity.INFO : Severity.WARNING;
  }

  /** An agent with two waits counts as free to continue, unless a sample shows it blocked. */
  public WaitingAgents withBlocked(WaitingAgents wait, Facts at) {
    Set<String> inWait =
        wait.waiting().stream()
            .filter(it -> waitsOf(it).size() > 1)
            .filter(it -> threadOf(it, at, List.of()) == ExecutingThread.IN_WAIT)
            .collect(Collectors.toSet());
    return inWait.isEmpty() ? wait : wait.knowing(inWait, Set.of());
  }

  private static Set<String> having(ExecutingThread place, Map<String, ExecutingThread> threads) {
    return threads.keySet().stream()
        .filter(it -> threads.get(it) == place)
        .collect(Collectors.toSet());
  }

  private ExecutingThread threadOf(String agent, Facts at, List<WaitingAgents> waiting) {
    List<LastSeen> waits = waitsOf(agent);
    List<String> loose =
        waits.stream().filter(it -> !mayBlock(agent, it, at)).map(LastSeen::syncId).toList();
    if (waiting.stream()
        .anyMatch(it -> it.blocked().contains(agent) && !loose.contains(it.syncId()))) {
      return ExecutingThread.IN_WAIT;
    }
    boolean background =
        waits.stream().allMatch(it -> it.caller().kind() == Caller.Kind.BACKGROUND_THREAD);
    return sampled(agent, at)
        .orElse(background ? ExecutingThread.ELSEWHERE : ExecutingThread.UNKNOWN);
  }

  private Optional<ExecutingThread> sampled(String agent, Facts at) {
    return at.registry()
        .sample(agent)
        .filter(sample -> waitsOf(agent).stream().noneMatch(it -> it.at().isAfter(sample.at())))
        .map(it -> it.sample().executingThread())
        .filter(it -> it != ExecutingThread.UNKNOWN);
  }

  private List<LastSeen> waitsOf(String agent) {
    return lastSeenIndex.upTo(agent, horizon).filter(it -> it.isWaitOf(agent, horizon)).toList();
  }

  private static boolean mayBlock(String agent, LastSeen wait, Facts at) {
    return !wait.caller().equals(Caller.ASYNC_LEAD) && !Present.hasEnded(agent, wait, at);
  }
}
