package io.agentsync.internal.follow;

import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Holder;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the registry without changing it. */
public final class AgentReader {

  /** An agent that has changed since it was judged may have ended just after that change. */
  private static final int MOST_CONFIRMATIONS = 3;

  /** How long a reader waits for {@code sync-diag exec} to record the end of its command. */
  private static final Duration TIME_TO_RECORD_EXIT = Duration.ofSeconds(1);

  private static final Duration PAUSE = Duration.ofMillis(20);

  private final StoreView store;
  private final TimeSource time;
  private final Scope scope;

  /** Decides which agents a survey need not read. */
  public interface Omitted {
    Omitted NONE = agents -> Set.of();

    /** Returns which of the listed agents to leave out. The set may also have other agents. */
    Set<JournalName> among(Collection<JournalName> agents);
  }

  public AgentReader(JournalStore store, TimeSource time) {
    this(StoreView.of(store), time);
  }

  public AgentReader(StoreView store, TimeSource time) {
    this(store, time, Scope.NONE);
  }

  public AgentReader(JournalStore store, TimeSource time, Scope scope) {
    this(StoreView.of(store), time, scope);
  }

  /** Reads the agents of a job, or else the agents that all runs share. */
  public AgentReader(StoreView store, TimeSource time, Scope scope) {
    this.scope = scope;
    this.store = store;
    this.time = time;
  }

  /**
   * Returns what is known of an agent.
   *
   * @return empty if it is not registered
   * @throws StoreException if it cannot be read, or only damaged records are left
   */
  public Optional<AgentInfo> info(String agent) {
    return registration(agent).flatMap(held -> info(agent, held, new SignsOfLifeReader(store)));
  }

  /**
   * Returns whether an agent is registered and does not look dead. Unlike {@link #info(String)},
   * this does not wait for an {@code exec}, which may itself be waiting for the caller to exit.
   */
  public boolean mayBeAlive(String agent) {
    return registration(agent)
        .flatMap(held -> judge(agent, held, new SignsOfLifeReader(store)))
        .filter(it -> it.liveness() != Liveness.DEAD)
        .isPresent();
  }

  /** Returns the entry of an agent that this process has just registered. */
  public AgentInfo justRegistered(String agentId) {
    return info(agentId)
        .orElseThrow(() ->
            new AgentSyncException(
                "Agent \"%s\" in %s was deregistered by another process immediately after it was registered. If that was not intended, register it again."
                    .formatted(agentId, AgentJournals.in(scope).in(store.location()))));
  }

  /** Returns the process that holds an agent, unless the agent no longer counts as registered. */
  public Optional<Holder> holder(String agent) {
    if (info(agent).isEmpty()) {
      return Optional.empty();
    }
    // Read again, because another process may have taken over the name in the meantime.
    StoreView now = store.fresh();
    return registration(now, agent).flatMap(new SignsOfLifeReader(now)::holder);
  }

  /** Returns the registration of an agent, unless it is dead or is working in another run. */
  public Optional<Registration> running(String agent) {
    return registration(agent)
        .filter(it -> scope.isJob() || it.run().equals(scope.run()))
        .filter(held ->
            info(agent, held, new SignsOfLifeReader(store))
                .filter(it -> it.liveness() != Liveness.DEAD)
                .isPresent());
  }

  public Optional<Registration> registration(String agent) {
    return registration(store, agent);
  }

  /**
   * Reads the registrations of many agents at once.
   *
   * @param unreadable receives each agent that cannot be read, which the result omits
   * @return by agent ID, with an empty value for an agent that is not registered
   */
  public Map<String, Optional<Registration>> registrations(
      Collection<String> agents, BiConsumer<String, StoreException> unreadable) {
    StoreView batch = store.prefetch(journals(agents));
    Map<String, Optional<Registration>> found = new TreeMap<>();
    for (String agent : agents) {
      try {
        found.put(agent, registration(batch, agent));
      } catch (StoreException e) {
        unreadable.accept(agent, e);
      }
    }
    return found;
  }

  private Optional<Registration> registration(StoreView from, String agent) {
    Optional<JournalReader.Reading<AgentState>> reading =
        read(from, AgentJournals.of(scope, agent));
    if (reading.isPresent() && reading.get().state().newest().isEmpty()) {
      for (Problem problem : reading.get().problems()) {
        throw new StoreException(problem.path(), problem.reason(), null);
      }
    }
    return reading.flatMap(read -> read.state().registration());
  }

  /**
   * Returns the role that each agent had when it was last registered, even if it has since been
   * deregistered or cleaned up. Omits agents without a role, and those that cannot be read.
   */
  public Map<String, String> roles(Collection<String> agents) {
    JournalReader<AgentRecord, AgentState> reader =
        new JournalReader<>(AgentJournals.KIND, store.prefetchWithHistory(journals(agents)));
    Map<String, String> roles = new TreeMap<>();
    for (String agent : agents) {
      JournalName name = AgentJournals.of(scope, agent);
      List<Registration> known = new ArrayList<>();
      try {
        reader.read(name).flatMap(reading -> reading.state().newest()).ifPresent(known::add);
        if (known.isEmpty()) {
          reader.history(name, 1, past -> past.newest().ifPresent(known::add));
        }
      } catch (StoreUnreachableException e) {
        throw e;
      } catch (StoreException unreadable) {
        // A role only labels an agent. The survey of the registry reports unreadable agents.
        continue;
      }
      known.forEach(registration -> roles.put(agent, registration.profile().role()));
    }
    roles.values().removeIf(String::isEmpty);
    return roles;
  }

  /** Returns all registered agents, and what could not be read. */
  public RegistrySurvey survey() {
    return Objects.requireNonNull(
        surveys(List.of(scope), Omitted.NONE, (name, journal) -> {}).get(scope));
  }

  /**
   * Returns the same for any number of registries, which share their requests. Passes on each
   * journal, so that it need not be read again.
   */
  public Map<Scope, RegistrySurvey> surveys(
      Collection<Scope> scopes, Omitted omitted, BiConsumer<JournalName, AgentState> journals) {
    record Listed(Scope scope, Collection<JournalName> names, List<Problem> problems) {}
    StoreView all = store.whole(scopes.stream().map(AgentJournals::in).toList());
    List<Listed> registries = new ArrayList<>();
    for (Scope each : scopes) {
      List<Problem> problems = new ArrayList<>();
      registries.add(
          new Listed(each, new ArrayList<>(AgentJournals.all(all, each, problems::add)), problems));
    }
    Set<JournalName> unread =
        omitted.among(registries.stream().flatMap(it -> it.names().stream()).toList());
    registries.forEach(it -> it.names().removeIf(unread::contains));
    StoreView batch = all.prefetch(registries.stream().flatMap(it -> it.names().stream()).toList());
    Map<JournalName, Registration> standing = new TreeMap<>();
    for (Listed registry : registries) {
      for (JournalName name : registry.names()) {
        Optional<AgentState> journal = readNoting(batch, name, registry.problems());
        journal.ifPresent(it -> journals.accept(name, it));
        journal.flatMap(AgentState::registration).ifPresent(held -> standing.put(name, held));
      }
    }
    Map<JournalName, AgentInfo> agents = infosByName(standing, new SignsOfLifeReader(store));
    Map<Scope, RegistrySurvey> surveys = new HashMap<>();
    for (Listed registry : registries) {
      List<AgentInfo> own =
          registry.names().stream().map(agents::get).filter(Objects::nonNull).toList();
      surveys.put(registry.scope(), new RegistrySurvey(own, registry.problems()));
    }
    return surveys;
  }

  private static Optional<AgentState> readNoting(
      StoreView from, JournalName agent, List<Problem> problems) {
    try {
      Optional<JournalReader.Reading<AgentState>> reading = read(from, agent);
      reading.ifPresent(it -> problems.addAll(it.problems()));
      return reading.map(JournalReader.Reading::state);
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
      return Optional.empty();
    }
  }

  /**
   * Returns an agent with its liveness. An agent that leaves properly deregisters before its
   * process ends, perhaps after its journal was read. So it is dead or suspect only if its journal
   * is still the same afterwards.
   */
  public Optional<AgentInfo> info(String agent, Registration standing, SignsOfLifeReader statuses) {
    return Optional.ofNullable(infos(Map.of(agent, standing), statuses).get(agent));
  }

  /**
   * Does the same as {@link #info(String, Registration, SignsOfLifeReader)} for many agents at
   * once, and omits those that no longer count as registered.
   */
  public Map<String, AgentInfo> infos(
      Map<String, Registration> standing, SignsOfLifeReader statuses) {
    Map<JournalName, Registration> byName = new HashMap<>();
    standing.forEach((agent, held) -> byName.put(AgentJournals.of(scope, agent), held));
    Map<String, AgentInfo> found = new TreeMap<>();
    infosByName(byName, statuses).forEach((name, agent) -> found.put(name.id(), agent));
    return found;
  }

  /** Adds to some biographies what has become of the agents that are still registered. */
  public List<Biography> probe(Collection<Biography> agents) {
    Map<JournalName, Registration> standing = new HashMap<>();
    for (Biography agent : agents) {
      agent.registration().ifPresent(it -> standing.put(journalOf(agent), it));
    }
    Map<JournalName, AgentInfo> infos = infosByName(standing, new SignsOfLifeReader(store));
    return agents.stream()
        .map(it -> it.with(Optional.ofNullable(infos.get(journalOf(it)))))
        .toList();
  }

  private static JournalName journalOf(Biography agent) {
    return AgentJournals.of(agent.scope(), agent.name());
  }

  /** Does the same as {@link #infos} for the agents of any registries. */
  public Map<JournalName, AgentInfo> infosByName(
      Map<JournalName, Registration> standing, SignsOfLifeReader statuses) {
    return confirmed(standing, statuses, MOST_CONFIRMATIONS);
  }

  private Map<JournalName, AgentInfo> confirmed(
      Map<JournalName, Registration> standing, SignsOfLifeReader statuses, int rounds) {
    Map<JournalName, AgentInfo> found = judge(standing, statuses);
    Map<JournalName, Registration> doubtful = new TreeMap<>(standing);
    doubtful.keySet().removeIf(agent -> !isAlarming(found.get(agent)));
    if (doubtful.isEmpty() || rounds == 0) {
      return found;
    }
    Map<JournalName, AgentState> states = readAgain(doubtful.keySet());
    Map<JournalName, PendingExit> exits = new TreeMap<>();
    states.forEach((agent, state) -> {
      if (Objects.requireNonNull(found.get(agent)).liveness() == Liveness.DEAD) {
        PendingExit.of(Objects.requireNonNull(doubtful.get(agent)), state)
            .ifPresent(exit -> exits.put(agent, exit));
      }
    });
    awaitRecords(exits, doubtful, states);
    Map<JournalName, Registration> changed = new TreeMap<>();
    doubtful.forEach((agent, held) -> {
      AgentState state = states.get(agent);
      PendingExit exit = exits.get(agent);
      if (state != null && !state.registration().equals(Optional.of(held))) {
        found.remove(agent);
        state.registration().ifPresent(next -> changed.put(agent, next));
      } else if (exit != null && exit.ofOwnCommand()) {
        judge(agent.id(), held.as(exit.starter()), statuses).ifPresent(it -> found.put(agent, it));
      }
    });
    found.putAll(confirmed(changed, new SignsOfLifeReader(store.fresh()), rounds - 1));
    return found;
  }

  /**
   * Updates the states until each {@code exec} has recorded its command's exit or has ended, and
   * leaves in {@code exits} the ones that have done neither in time.
   */
  private void awaitRecords(
      Map<JournalName, PendingExit> exits,
      Map<JournalName, Registration> standing,
      Map<JournalName, AgentState> states) {
    for (long left = TIME_TO_RECORD_EXIT.dividedBy(PAUSE); left > 0 && !exits.isEmpty(); left--) {
      List<JournalName> agents = List.copyOf(exits.keySet());
      // An exec ends after it has written its record, so the journal has to be read last.
      exits.values().removeIf(exit -> !exit.isExecRunning());
      if (!exits.isEmpty()) {
        Threads.pause(PAUSE.toNanos());
      }
      readAgain(agents)
          .forEach((agent, state) -> {
            states.put(agent, state);
            if (!state.registration().equals(Optional.ofNullable(standing.get(agent)))) {
              exits.remove(agent);
            }
          });
    }
  }

  private static boolean isAlarming(@Nullable AgentInfo agent) {
    return agent != null
        && (agent.liveness() == Liveness.DEAD || agent.liveness() == Liveness.SUSPECT);
  }

  private Map<JournalName, AgentState> readAgain(Collection<JournalName> agents) {
    StoreView afterwards = store.fresh().prefetch(agents);
    Map<JournalName, AgentState> states = new TreeMap<>();
    for (JournalName agent : agents) {
      try {
        states.put(agent, AgentJournals.read(afterwards, agent));
      } catch (StoreException unreadable) {
        // The next read reports that.
      }
    }
    return states;
  }

  private static Optional<JournalReader.Reading<AgentState>> read(
      StoreView from, JournalName agent) {
    return new JournalReader<>(AgentJournals.KIND, from).read(agent);
  }

  private List<JournalName> journals(Collection<String> agents) {
    return agents.stream().map(AgentJournals.in(scope)::journal).toList();
  }

  private Map<JournalName, AgentInfo> judge(
      Map<JournalName, Registration> standing, SignsOfLifeReader statuses) {
    statuses.prefetchAgents(standing.values());
    Map<JournalName, AgentInfo> found = new TreeMap<>();
    standing.forEach(
        (agent, held) -> judge(agent.id(), held, statuses).ifPresent(it -> found.put(agent, it)));
    return found;
  }

  private Optional<AgentInfo> judge(
      String agent, Registration standing, SignsOfLifeReader statuses) {
    SignsOfLife status = statuses.of(agent, standing);
    if (standing.endedWithClient(status)) {
      return Optional.empty();
    }
    Registration known =
        ClientProcesses.runsPermittedCommand(standing, status) ? standing.withoutNeed() : standing;
    return Optional.of(known.info(agent, status, time.now()));
  }
}
