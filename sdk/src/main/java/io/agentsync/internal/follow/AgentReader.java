package io.agentsync.internal.follow;

import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentRecord.Removed;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SessionStatus;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the registry without changing it. */
public final class AgentReader {

  private final JournalStore store;
  private final TimeSource time;
  private final JournalReader<AgentRecord, AgentState> reader;

  public AgentReader(JournalStore store, TimeSource time) {
    this.store = store;
    this.time = time;
    this.reader = new JournalReader<>(AgentJournals.KIND, store);
  }

  /**
   * Returns what is known of an agent.
   *
   * @return empty if it is not registered
   * @throws StoreException if it cannot be read, or only damaged records are left
   */
  public Optional<AgentInfo> info(String agent) {
    Optional<JournalReader.Reading<AgentState>> reading = reader.read(AgentJournals.of(agent));
    if (reading.isPresent() && reading.get().state().newest().isEmpty()) {
      for (Problem problem : reading.get().problems()) {
        throw new StoreException(problem.path(), problem.reason(), null);
      }
    }
    return reading
        .flatMap(read -> read.state().registration())
        .flatMap(standing -> info(agent, standing, new SessionStatusReader(store)));
  }

  /**
   * Returns when the last registration of an agent ended, by itself, with its client, or by a
   * cleanup.
   *
   * @return empty if it is registered, or if nothing is known of it
   * @throws StoreException if it cannot be read
   */
  public Optional<Instant> departed(String agent) {
    List<AgentState> states = new ArrayList<>();
    reader
        .readAll(AgentJournals.of(agent), past -> states.add(past.state()))
        .ifPresent(present -> states.add(present.state()));
    Optional<Instant> departed = Optional.empty();
    for (AgentState state : states) {
      Optional<Moment> closed = state.removed().map(Removed::at);
      Optional<Moment> end =
          state
              .deregistered()
              .map(Deregister::at)
              .or(() -> closed)
              .or(
                  () ->
                      state
                          .registration()
                          .filter(held -> held.endedWithClient(sessions().of(agent, held)))
                          .map(Registration::lastSeen));
      if (state.newest().isPresent()) {
        departed = end.map(Moment::wall);
      }
    }
    return departed;
  }

  /**
   * Returns the agents of a generation that arrived from several living processes, with these
   * processes, such as {@code pid 42 on host}.
   */
  public static Map<String, List<String>> duplicates(
      Generation generation, SessionStatusReader statuses) {
    Map<String, Set<String>> sessions = new TreeMap<>();
    for (Arrive claim : generation.claims()) {
      claim
          .session()
          .ifPresent(its -> sessions.computeIfAbsent(claim.agent(), a -> new TreeSet<>()).add(its));
    }
    Map<String, List<String>> duplicates = new TreeMap<>();
    sessions.forEach(
        (agent, its) -> {
          List<String> living = its.size() < 2 ? List.of() : statuses.living(its);
          if (living.size() > 1) {
            duplicates.put(agent, living);
          }
        });
    return duplicates;
  }

  /** Returns the agents of a generation that have arrived, and have died since. */
  public static Set<String> died(Generation generation, SessionStatusReader statuses) {
    Map<String, Boolean> dead = new TreeMap<>();
    for (Arrive claim : generation.claims()) {
      boolean gone = claim.session().filter(statuses::dead).isPresent();
      dead.merge(claim.agent(), gone, Boolean::logicalAnd);
    }
    dead.values().removeIf(gone -> !gone);
    return dead.keySet();
  }

  /** Returns a reader of the sessions as they are now. */
  public SessionStatusReader sessions() {
    return new SessionStatusReader(store);
  }

  /** Returns all registered agents, and what could not be read. */
  public RegistrySurvey survey() {
    List<Problem> problems = new ArrayList<>();
    Map<String, Registration> standing = new TreeMap<>();
    for (JournalName name : AgentJournals.all(store, problems::add)) {
      try {
        reader
            .read(name)
            .ifPresent(
                reading -> {
                  reading.state().registration().ifPresent(held -> standing.put(name.id(), held));
                  problems.addAll(reading.problems());
                });
      } catch (StoreException e) {
        problems.add(new Problem(e.place(), e.reason()));
      }
    }
    SessionStatusReader statuses = new SessionStatusReader(store);
    List<AgentInfo> agents = new ArrayList<>();
    standing.forEach((agent, held) -> info(agent, held, statuses).ifPresent(agents::add));
    return new RegistrySurvey(agents, problems);
  }

  private Optional<AgentInfo> info(
      String agent, Registration standing, SessionStatusReader statuses) {
    SessionStatus status = statuses.of(agent, standing);
    if (standing.endedWithClient(status)) {
      return Optional.empty();
    }
    Registration known =
        ClientProcesses.runsPermittedCommand(standing, status) ? standing.withoutNeed() : standing;
    return Optional.of(known.info(agent, status, time.now()));
  }
}
