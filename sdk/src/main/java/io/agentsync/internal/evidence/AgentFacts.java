package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.AgentExit;
import io.agentsync.internal.diagnosis.Facts;
import io.agentsync.internal.diagnosis.Facts.AgentEnd;
import io.agentsync.internal.follow.ActivityReader;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Registration.Need;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a diagnosis asks about agents, each thing once. To be created after the sync points
 * were read. This class is not thread-safe.
 */
public final class AgentFacts implements Facts.Registry {

  private final JournalStore store;
  private final TimeSource time;
  private final AgentReader reader;
  private final SignsOfLifeReader statuses;
  private final ActivityReader activities;
  private final AgentExits exits;
  private final Map<String, Optional<AgentInfo>> agents = new TreeMap<>();
  private final Map<String, AgentHistory> histories = new HashMap<>();
  private final Set<Problem> problems = new LinkedHashSet<>();
  private final List<AgentInfo> proposing = new ArrayList<>();
  private final Map<String, Optional<Registration>> registrations = new HashMap<>();
  private final Map<String, List<?>> states = new HashMap<>();
  private OptionalLong version = OptionalLong.empty();
  private @Nullable Set<String> names;
  private boolean namesAreOld;

  /** Creates a reader that reads only the agents that it is asked about. */
  public AgentFacts(JournalStore store, TimeSource time) {
    this.store = store;
    this.time = time;
    this.reader = new AgentReader(store, time);
    this.statuses = new SignsOfLifeReader(store);
    this.activities = new ActivityReader(store, time);
    this.exits = new AgentExits(store);
  }

  /** Reads all agents in one pass, with their proposals. */
  public static AgentFacts ofAll(JournalStore store, TimeSource time) {
    AgentFacts all = new AgentFacts(store, time);
    RegistrySurvey survey =
        all.reader.survey((id, held) -> all.registrations.put(id, Optional.of(held)));
    for (AgentInfo agent : survey.agents()) {
      all.agents.put(agent.agentId(), Optional.of(agent));
      agent.proposal().ifPresent(any -> all.proposing.add(agent));
    }
    all.names = Set.copyOf(all.agents.keySet());
    survey.problems().stream().filter(problem -> !problem.unused()).forEach(all.problems::add);
    return all;
  }

  /**
   * Returns a reader that reads agents again when it is asked about them. It keeps what is known of
   * the registry as a whole: names, proposals and problems.
   */
  public AgentFacts again() {
    AgentFacts again = new AgentFacts(store, time);
    again.names = names;
    again.namesAreOld = true;
    again.proposing.addAll(proposing);
    again.problems.addAll(problems);
    return again;
  }

  @Override
  public Optional<AgentInfo> agent(String id) {
    return names != null && !namesAreOld && !names.contains(id)
        ? Optional.empty()
        : agents.computeIfAbsent(id, any -> info(id, statuses));
  }

  @Override
  public AgentEnd end(String id) {
    boolean registered = agent(id).isPresent();
    // The history is read later than the agent, and may end with a registration that came since.
    AgentHistory history = history(id);
    return history.end(registered ? Instant.MAX : history.lastDeparture(), registered);
  }

  @Override
  public Optional<AgentActivity> activity(String id) {
    return agent(id)
        .flatMap(it -> activities.of(it, registrations.getOrDefault(id, Optional.empty())));
  }

  @Override
  public boolean hasRejoinedSinceWorkingWith(String id, String departed) {
    return agent(id).isPresent()
        && !history(id).lastDeparture().isBefore(history(departed).lastRegistration());
  }

  @Override
  public boolean isStopped(AgentInfo agent) {
    return agent.process().filter(ProcessTable::isStopped).isPresent();
  }

  @Override
  public Set<String> names() {
    if (names == null) {
      names =
          AgentJournals.all(store, stray -> {}).stream()
              .map(JournalName::id)
              .collect(Collectors.toSet());
    }
    return names;
  }

  @Override
  public List<AgentInfo> proposing() {
    return proposing;
  }

  @Override
  public List<Problem> problems() {
    return List.copyOf(problems);
  }

  /** Returns whether the same queries would lead to the same causes. Heartbeats change none. */
  public boolean areUnchanged() {
    OptionalLong before = version;
    version = store.version(AgentJournals.SPACE.kind());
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
    return (!written || names == null || names.equals(new AgentFacts(store, time).names()))
        && statuses.areUnchanged()
        && activities.areUnchanged();
  }

  private Optional<AgentInfo> info(String id, SignsOfLifeReader sessions) {
    return read(
        () ->
            registrations
                .computeIfAbsent(id, reader::registration)
                .flatMap(held -> reader.info(id, held, sessions)),
        Optional.empty());
  }

  /** Returns whether a diagnosis has asked about an agent. */
  public boolean wasAsked(String id) {
    return agents.containsKey(id);
  }

  /** Notes the states of the agents that were asked about, for {@link #areUnchanged}. */
  public void remember() {
    agents.forEach((id, agent) -> states.put(id, state(agent)));
  }

  private List<?> state(Optional<AgentInfo> agent) {
    return agent
        .<List<?>>map(
            it ->
                List.of(
                    it.registeredAt(),
                    it.liveness(),
                    it.status(),
                    it.needs(),
                    it.waitingAt(),
                    isStopped(it)))
        .orElse(List.of());
  }

  /** Returns the registry as it was. What has happened to the agents since changes nothing. */
  Facts.Registry asOf(Instant then) {
    return new Facts.Registry() {
      @Override
      public Optional<AgentInfo> agent(String id) {
        return history(id).agent(id, then, AgentFacts.this.agent(id));
      }

      @Override
      public AgentEnd end(String id) {
        return history(id).end(then, agent(id).isPresent());
      }

      @Override
      public Optional<AgentActivity> activity(String id) {
        Optional<Registration> held = history(id).registration(then);
        return agent(id).flatMap(agent -> held.map(it -> activities.asOf(then, agent, it)));
      }

      @Override
      public List<AgentExit> exits(String id) {
        return AgentFacts.this.exits(id).stream().filter(it -> !it.ended().isAfter(then)).toList();
      }

      @Override
      public boolean isStopped(AgentInfo agent) {
        return false;
      }

      @Override
      public Set<String> names() {
        return AgentFacts.this.names();
      }

      @Override
      public List<AgentInfo> proposing() {
        return List.of();
      }

      @Override
      public List<Problem> problems() {
        return AgentFacts.this.problems();
      }
    };
  }

  /**
   * Returns the agents of a generation that arrived from several running processes, with these
   * processes, such as {@code pid 42 on host}.
   */
  Map<String, List<String>> duplicates(Generation generation) {
    if (!generation.hasRepeatedArrivals()) {
      return Map.of();
    }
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

  @Override
  public Set<String> died(Generation generation) {
    Map<String, Boolean> dead = new TreeMap<>();
    for (Arrive claim : generation.claims()) {
      boolean gone = claim.session().filter(statuses::dead).isPresent();
      dead.merge(claim.agent(), gone, Boolean::logicalAnd);
    }
    dead.values().removeIf(gone -> !gone);
    return dead.keySet();
  }

  @Override
  public List<AgentExit> exits(String id) {
    return read(() -> exits.in(history(id).changes.values()), List.of());
  }

  private AgentHistory history(String id) {
    return histories.computeIfAbsent(
        id, any -> read(() -> AgentHistory.read(store, id), new AgentHistory()));
  }

  private <T> T read(Supplier<T> reading, T unreadable) {
    try {
      return reading.get();
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
      return unreadable;
    }
  }

  /** What the journals of one agent, the archived ones too, say about it at any time. */
  private static final class AgentHistory {

    private final NavigableMap<Instant, AgentState.Change> changes = new TreeMap<>();

    /**
     * Reads the history of an agent.
     *
     * @throws StoreException if it cannot be read
     */
    static AgentHistory read(JournalStore store, String agent) {
      List<AgentState> journals = new ArrayList<>();
      new JournalReader<>(AgentJournals.KIND, store)
          .readAll(AgentJournals.of(agent), past -> journals.add(past.state()))
          .ifPresent(present -> journals.add(present.state()));
      journals.sort(Comparator.comparingLong(AgentState::epoch));
      AgentHistory history = new AgentHistory();
      journals.forEach(journal -> journal.changes().forEach(history::add));
      return history;
    }

    /** Keeps the order of the journal, whatever the clocks of its writers say. */
    private void add(AgentState.Change change) {
      Instant time = change.at().wall();
      boolean inOrder = changes.isEmpty() || time.isAfter(changes.lastKey());
      changes.put(inOrder ? time : changes.lastKey().plusNanos(1), change);
    }

    /** Returns the time of the last change that may have ended a registration. */
    Instant lastDeparture() {
      return changes.descendingMap().entrySet().stream()
          .filter(it -> it.getValue().registration().map(Registration::endsWithClient).orElse(true))
          .map(Map.Entry::getKey)
          .findFirst()
          .orElse(Instant.MIN);
    }

    /** Returns when the agent was last registered; {@link Instant#MAX} if it never was. */
    Instant lastRegistration() {
      return changes.descendingMap().values().stream()
          .flatMap(change -> change.registration().stream())
          .map(held -> held.since().wall())
          .findFirst()
          .orElse(Instant.MAX);
    }

    /**
     * Returns how the agent had ended by a time.
     *
     * @param registered whether it still counted as registered
     */
    AgentEnd end(Instant then, boolean registered) {
      NavigableMap<Instant, AgentState.Change> known = changes.headMap(then, true).descendingMap();
      if (known.isEmpty()) {
        return AgentEnd.NONE;
      }
      Optional<Instant> departed =
          Optional.of(known.firstEntry().getValue().at().wall()).filter(time -> !registered);
      Optional<Instant> failed = Optional.empty();
      for (AgentState.Change change : known.values()) {
        Registration agent = change.registration().orElse(null);
        if (agent != null && agent.status() != AgentStatus.ERROR) {
          return new AgentEnd(departed, failed, agent.action());
        }
        failed = agent == null ? failed : Optional.of(change.at().wall());
      }
      return new AgentEnd(departed, failed, Optional.empty());
    }

    Optional<Registration> registration(Instant then) {
      return Optional.ofNullable(changes.floorEntry(then))
          .flatMap(entry -> entry.getValue().registration());
    }

    /**
     * Returns the agent as it was. A death has no time, so it shows only as a silence that had
     * begun.
     *
     * @param present the agent as it is now
     */
    Optional<AgentInfo> agent(String id, Instant then, Optional<AgentInfo> present) {
      return registration(then)
          .map(
              held -> {
                Optional<AgentInfo> same =
                    present.filter(it -> it.registeredAt().equals(held.since().wall()));
                Instant seen = held.lastSeen().wall();
                if (held.session().isPresent()) {
                  // A session keeps only its last heartbeat.
                  seen = same.map(AgentInfo::lastSeen).filter(then::isAfter).orElse(then);
                }
                boolean sendsHeartbeats =
                    held.process().isEmpty() || seen.isAfter(held.since().wall());
                boolean silent = sendsHeartbeats && seen.plus(AgentLiveness.SUSPECT).isBefore(then);
                return new AgentInfo(
                    id,
                    held.profile().role(),
                    held.status(),
                    silent ? Liveness.SUSPECT : Liveness.UNKNOWN,
                    "",
                    held.since().wall(),
                    seen,
                    held.action(),
                    Optional.empty(),
                    held.process().map(AgentProcess::label),
                    Set.of(),
                    Map.of(),
                    held.need().map(Need::what),
                    held.need().map(need -> need.since().wall()),
                    Optional.empty());
              });
    }
  }
}
