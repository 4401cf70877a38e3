package io.agentsync.internal.inspect;

import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.syncpoint.Generation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds out from their arrivals where agents are blocked, whichever process waits for them. */
final class BlockedAgents {

  private BlockedAgents() {}

  /** Returns the sync point of each blocked agent, without arrivals whose process has died. */
  static Map<String, String> at(List<Subject> points, AgentFacts agents) {
    Map<String, String> found = new TreeMap<>();
    for (Subject point : points) {
      String syncId = point.name().id();
      Generation open = point.newest().filter(Generation::open).orElse(null);
      if (open != null) {
        Set<String> died = agents.died(open);
        WaitingAgents.of(syncId, open).stream()
            .flatMap(waiting -> waiting.blocked().stream())
            .filter(agent -> !died.contains(agent))
            .forEach(agent -> found.putIfAbsent(agent, syncId));
      }
    }
    return Collections.unmodifiableMap(found);
  }
}
