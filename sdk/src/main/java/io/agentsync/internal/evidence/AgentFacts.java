package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.facts.AgentExit;
import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.AgentEnd;
import io.agentsync.internal.follow.ActivityReader;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
 *
 * <p>In a remote store, agents are read in groups, so the number of requests does not depend on the
 * number of agents.
 */
public final class AgentFacts implements Facts.Registry {

  /** After this many groups, reading the whole registry is likely to take fewer requests. */
  private static final int MOST_GROUPS = 3;

  private final StoreView source;
  private final StoreView store;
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
  private final AgentMemory memory;

  /** The agents that were read in groups, whether or not a diagnosis has asked about them. */
  private final Map<String, Optional<AgentInfo>> fetched = new HashMap<>();

  /** The agents whose histories and activities are read together, when the first is needed. */
  private final Set<String> expected = new HashSet<>();

  private final Map<JournalName, Long> versions = new HashMap<>();
  private int groups;
  private boolean activitiesRead;
  private OptionalLong version = OptionalLong.empty();
  private @Nullable Set<String> names;
  private @Nullable Set<String> listed;
  private boolean namesAreOld;

  /** Creates a reader that reads only the agents that it is asked about. */
  public AgentFacts(StoreView store, TimeSource time) {
    this(store, time, AgentMemory.of(store, time));
  }

  AgentFacts(StoreView source, TimeSource time, AgentMemory memory) {
    this.source = source;
    this.store = source.whole();
    this.memory = memory;
    this.time = time;
    this.reader = new AgentReader(store, time);
    this.statuses = new SignsOfLifeReader(store);
    this.activities = new ActivityReader(store, time);
    this.exits = new AgentExits(store);
  }

  /** Reads all agents in one pass, with their proposals. */
  public static AgentFacts ofAll(StoreView store, TimeSource time) {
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
   * the registry as a whole: names, proposals and problems. Refresh this reader's view first.
   */
  public AgentFacts again() {
    AgentFacts again = new AgentFacts(source, time, memory);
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
        : agents.computeIfAbsent(id, this::fromGroup);
  }

  /** Announces the agents that a diagnosis is likely to ask about. */
  void prefetch(Collection<String> ids) {
    store
        .readAhead(() -> readGroup(ids))
        .ifPresent(
            found -> {
              fetched.putAll(found);
              expected.addAll(ids);
            });
  }

  private Optional<AgentInfo> fromGroup(String id) {
    if (!fetched.containsKey(id)) {
      Set<String> group = Set.of(id);
      if (groups >= MOST_GROUPS) {
        group = store.readAhead(() -> read(this::listNames, Set.<String>of())).orElse(group);
      }
      if (group.contains(id)) {
        fetched.putAll(readGroup(group));
      }
    }
    return fetched.getOrDefault(id, Optional.empty());
  }

  private Map<String, Optional<AgentInfo>> readGroup(Collection<String> ids) {
    List<JournalName> unread =
        ids.stream().filter(id -> !fetched.containsKey(id)).map(AgentJournals::of).toList();
    if (unread.isEmpty()) {
      return Map.of();
    }
    groups++;
    Map<String, AgentInfo> found = read(() -> infos(unread), Map.of());
    Map<String, Optional<AgentInfo>> group = new HashMap<>();
    unread.forEach(name -> group.put(name.id(), Optional.ofNullable(found.get(name.id()))));
    return group;
  }

  private Map<String, AgentInfo> infos(List<JournalName> journals) {
    versions.putAll(source.versionsOf(journals));
    Map<String, Registration> standing = new HashMap<>();
    memory
        .registrations()
        .read(journals, versions)
        .forEach(
            (name, result) -> {
              // An unreadable agent is not remembered, so that areUnchanged tries it again.
              Optional<Registration> held =
                  read(
                      () -> registrations.computeIfAbsent(name.id(), id -> result.get()),
                      Optional.empty());
              held.ifPresent(it -> standing.put(name.id(), it));
            });
    return reader.infos(standing, statuses);
  }

  @Override
  public Optional<Assignment> assignment(String id) {
    Optional<Registration> held =
        agent(id).flatMap(any -> registrations.getOrDefault(id, Optional.empty()));
    return held.isPresent()
        ? held.get().profile().assignment()
        : history(id).assignment(Instant.MAX);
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
        .flatMap(it -> activities().of(it, registrations.getOrDefault(id, Optional.empty())));
  }

  private ActivityReader activities() {
    if (!activitiesRead) {
      activitiesRead = true;
      activities.prefetch(expected);
    }
    return activities;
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
      names = listNames();
    }
    return names;
  }

  private Set<String> listNames() {
    if (listed == null) {
      listed =
          AgentJournals.all(store, stray -> {}).stream()
              .map(JournalName::id)
              .collect(Collectors.toSet());
    }
    return listed;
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

  /** Returns the agents that a diagnosis has asked about. */
  Set<String> asked() {
    return agents.keySet();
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
      public Optional<Assignment> assignment(String id) {
        return history(id).assignment(then);
      }

      @Override
      public AgentEnd end(String id) {
        return history(id).end(then, agent(id).isPresent());
      }

      @Override
      public Optional<AgentActivity> activity(String id) {
        Optional<Registration> held = history(id).registration(then);
        return agent(id).flatMap(agent -> held.map(it -> activities().asOf(then, agent, it)));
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
    return read(() -> exits.in(history(id).changes()), List.of());
  }

  private AgentHistory history(String id) {
    if (expected.contains(id) && !histories.containsKey(id)) {
      List<JournalName> journals = expected.stream().map(AgentJournals::of).toList();
      read(
              () -> memory.histories().read(journals, versions),
              Map.<JournalName, Supplier<AgentHistory>>of())
          .forEach((name, result) -> histories.put(name.id(), read(result, new AgentHistory())));
    }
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
}
