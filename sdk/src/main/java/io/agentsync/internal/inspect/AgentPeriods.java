package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.JobAgent;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.model.Moment;
import io.agentsync.model.report.ScopedName;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Reads all registrations of agents, each agent once. This class is not thread-safe. */
final class AgentPeriods {

  /** One registration of an agent, and how it has ended. */
  record Period(RegistrationPeriod registration, Ending ending) {}

  private final Registries registries;
  private final Map<ScopedName, NavigableMap<Instant, Period>> known = new HashMap<>();

  AgentPeriods(Registries registries) {
    this.registries = registries;
  }

  /** Reads many agents together, which saves round trips. */
  void prefetch(Collection<ScopedName> agents) {
    Set<ScopedName> unknown = new HashSet<>(agents);
    unknown.removeIf(known::containsKey);
    if (!unknown.isEmpty()) {
      registries.prefetch(unknown);
    }
  }

  /** Returns an agent's registrations by their beginnings. */
  NavigableMap<Instant, Period> of(ScopedName agent) {
    return known.computeIfAbsent(agent, this::read);
  }

  Moment lastSign(ScopedName agent, RegistrationPeriod period) {
    return factsOf(agent).lastSign(agent.id(), period);
  }

  private NavigableMap<Instant, Period> read(ScopedName agent) {
    NavigableMap<Instant, Period> all = new TreeMap<>();
    JobAgent found = factsOf(agent).latest(agent.id()).orElse(null);
    if (found != null) {
      found.periods().forEach(it -> all.put(it.from(), new Period(it, it.ending(found.info()))));
    }
    return all;
  }

  private AgentFacts factsOf(ScopedName agent) {
    return registries.in(SyncSpaces.syncPoints(agent.scope()));
  }
}
