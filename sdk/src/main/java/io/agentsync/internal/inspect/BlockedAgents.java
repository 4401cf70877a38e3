package io.agentsync.internal.inspect;

import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.report.ScopedName;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds out from their arrivals where agents are blocked, whichever process waits for them. */
final class BlockedAgents {

  private BlockedAgents() {}

  /** Returns the sync point of each blocked agent, without arrivals whose process has died. */
  static Map<ScopedName, String> at(List<Subject> points, Registries agents) {
    Map<ScopedName, String> found = new HashMap<>();
    for (Subject point : points) {
      String syncId = point.name().id();
      Generation open = point.newest().filter(Generation::open).orElse(null);
      if (open != null) {
        Set<String> died = agents.in(point.name().space()).died(open);
        WaitingAgents.of(syncId, open).stream()
            .flatMap(waiting -> waiting.blocked().stream())
            .filter(agent -> !died.contains(agent))
            .forEach(agent -> found.putIfAbsent(ScopedName.ofAgent(agent, point.scope()), syncId));
      }
    }
    return Collections.unmodifiableMap(found);
  }
}
