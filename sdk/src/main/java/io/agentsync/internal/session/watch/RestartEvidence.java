package io.agentsync.internal.session.watch;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.ArrivalProcesses;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.internal.restart.RestartFacts;
import io.agentsync.internal.session.context.AgentObjects;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.Moment;
import io.agentsync.model.text.Scope;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads what {@link RestartRule} asks for, once and only when it is asked. If the waiting agents
 * are alive, that is only their sessions, which a server returns with one request.
 */
final class RestartEvidence implements RestartFacts {

  private final SignsOfLifeReader signs;
  private final ArrivalProcesses processes;
  private final String ownSession;
  private final String location;
  private final Map<String, List<RegistrationPeriod>> registrations = new HashMap<>();
  private StoreView registry;

  /** Prepares to judge some arrivals. */
  RestartEvidence(SessionContext context, Collection<Arrive> arrivals) {
    this.ownSession = context.session().id();
    this.location = context.store().location();
    this.registry = StoreView.of(context.store());
    this.signs = new SignsOfLifeReader(context.store());
    this.processes = signs.ofArrivals();
    signs.prefetch(arrivals.stream().flatMap(it -> it.session().stream()).toList());
  }

  ArrivalProcesses processes() {
    return processes;
  }

  @Override
  public SessionLife lifeOf(String session) {
    return session.equals(ownSession) ? SessionLife.ALIVE : processes.lifeOf(session);
  }

  @Override
  public SessionLife lifeOf(Registration registration) {
    if (registration.session().isPresent()) {
      return lifeOf(registration.session().get());
    }
    SignsOfLife process = signs.probe(registration);
    if (process.provenAlive()) {
      return SessionLife.ALIVE;
    }
    return process.named() == ProcessLife.GONE ? SessionLife.DEAD : SessionLife.UNKNOWN;
  }

  @Override
  public Optional<Moment> startOf(String session) {
    return signs.info(session).flatMap(SessionInfo::began);
  }

  @Override
  public boolean hasEndedProperly(String session) {
    return signs.info(processes.latest(session)).flatMap(SessionInfo::ended).isPresent();
  }

  @Override
  public boolean isOwn(String session) {
    return session.equals(ownSession) || processes.latest(session).equals(ownSession);
  }

  @Override
  public boolean hasObjectFor(String agent) {
    return AgentObjects.contains(location, Scope.NONE, agent);
  }

  @Override
  public Moment lastSeen(String agent, Registration registration) {
    return signs.of(agent, registration).lastSeen(registration);
  }

  @Override
  public void prefetch(Collection<String> agents) {
    registry = registry.prefetch(agents.stream().map(AgentJournals::of).toList());
  }

  @Override
  public List<RegistrationPeriod> registrationsOf(String agent) {
    return registrations.computeIfAbsent(agent, this::read);
  }

  private List<RegistrationPeriod> read(String agent) {
    return new JournalReader<>(AgentJournals.KIND, registry)
        .read(AgentJournals.of(agent))
        .map(reading -> RegistrationPeriod.of(List.of(reading.state())))
        .orElse(List.of());
  }
}
