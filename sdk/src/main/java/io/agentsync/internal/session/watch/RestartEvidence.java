package io.agentsync.internal.session.watch;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.Moment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link RestartRule} asks for, once and only when it is asked. If the waiting agents
 * are alive, that is only their sessions, which a server returns with one request.
 */
public final class RestartEvidence implements RestartRule.Evidence {

  private final JournalStore store;
  private final SignsOfLifeReader signs;
  private final Map<String, Life> lives = new HashMap<>();
  private final Map<String, List<RegistrationPeriod>> registrations = new HashMap<>();
  private StoreView registry;
  private @Nullable Map<String, SessionInfo> sessions;

  /** Prepares to judge some arrivals. */
  public RestartEvidence(JournalStore store, Collection<Arrive> arrivals) {
    this.store = store;
    this.registry = StoreView.of(store);
    this.signs = new SignsOfLifeReader(store);
    signs.prefetch(arrivals.stream().flatMap(it -> it.session().stream()).toList());
  }

  @Override
  public Life lifeOf(String session) {
    return lives.computeIfAbsent(session, this::probe);
  }

  @Override
  public Life lifeOf(Registration registration) {
    if (registration.session().isPresent()) {
      return lifeOf(registration.session().get());
    }
    SignsOfLife process = signs.probe(registration);
    if (process.provenAlive()) {
      return Life.ALIVE;
    }
    return process.named() == ProcessLife.GONE ? Life.DEAD : Life.UNKNOWN;
  }

  private Life probe(String session) {
    SessionInfo listed = sessions == null ? null : sessions.get(session);
    Life life = listed == null ? signs.life(session) : listed.life();
    return life == Life.DEAD && !store.onOneMachine() && hasReconnected(session)
        ? Life.ALIVE
        : life;
  }

  private boolean hasReconnected(String session) {
    return withReplacements(session).anyMatch(it -> it.life() != Life.DEAD);
  }

  /** On a server, the session that replaces an expired one has the same process and start. */
  private Stream<SessionInfo> withReplacements(String session) {
    SessionInfo old = sessions().get(session);
    if (old == null || store.onOneMachine()) {
      return Stream.ofNullable(old);
    }
    return sessions().values().stream()
        .filter(it -> it.holder().equals(old.holder()) && it.began().equals(old.began()));
  }

  @Override
  public Optional<Moment> startOf(String session) {
    return Optional.ofNullable(sessions().get(session)).flatMap(SessionInfo::began);
  }

  /** Returns whether a session has recorded its end, which a killed process cannot do. */
  boolean hasEndedProperly(String session) {
    return withReplacements(session).anyMatch(it -> it.ended().isPresent());
  }

  private Map<String, SessionInfo> sessions() {
    if (sessions == null) {
      sessions =
          store.sessions().stream().collect(Collectors.toMap(SessionInfo::id, Function.identity()));
    }
    return sessions;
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
