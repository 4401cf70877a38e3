package io.agentsync.internal.evidence;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.StoreView;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.TimeSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Detects whether the agents that a diagnosis has asked about have changed, so that the same
 * queries might lead to other causes. Heartbeats change none. This class is not thread-safe.
 */
final class RegistryChanges {
  private final Registries all;
  private final AgentFacts facts;
  private final StoreView store;
  private final AgentReader reader;
  private final Map<String, List<?>> states = new HashMap<>();
  private final Map<String, Optional<Registration>> registrations = new HashMap<>();
  private OptionalLong version = OptionalLong.empty();

  /** Notes the states of the agents that have been asked about so far. */
  RegistryChanges(Registries all, AgentFacts facts, StoreView store, TimeSource time) {
    this.all = all;
    this.facts = facts;
    this.store = store;
    this.reader = new AgentReader(store, time, facts.scope());
    facts.asked().forEach((id, agent) -> states.put(id, state(agent)));
  }

  boolean areNone() {
    OptionalLong before = version;
    version = store.version(AgentJournals.in(facts.scope()).kind());
    boolean written = version.isEmpty() || !version.equals(before);
    if (written) {
      registrations.clear();
    }
    SignsOfLifeReader now = new SignsOfLifeReader(store);
    for (Map.Entry<String, List<?>> asked : states.entrySet()) {
      if (!asked.getValue().equals(state(info(asked.getKey(), now)))) {
        return false;
      }
    }
    return (!written || facts.hasSameNames()) && facts.activities().areUnchanged();
  }

  private Optional<AgentInfo> info(String id, SignsOfLifeReader sessions) {
    return all.read(
        List.of(facts.journal(id)),
        () ->
            registrations
                .computeIfAbsent(id, reader::registration)
                .filter(held -> !held.stopped())
                .flatMap(held -> reader.info(id, held, sessions)),
        Optional.empty());
  }

  private List<?> state(Optional<AgentInfo> agent) {
    return agent
        .<List<?>>map(it ->
            List.of(
                it.registeredAt(),
                it.liveness(),
                it.status(),
                it.needs(),
                it.waitingAt(),
                facts.isStopped(it)))
        .orElse(List.of());
  }
}
