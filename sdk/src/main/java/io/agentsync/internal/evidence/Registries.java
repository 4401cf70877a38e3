package io.agentsync.internal.evidence;

import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.ReportedProgress;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Crashes;
import io.agentsync.model.report.GuestApplication;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads the agents of any number of jobs, and those outside jobs, each agent once. A diagnosis sees
 * only one registry, through {@link #in} (JOB-1). To be created after the sync points were read.
 * This class is not thread-safe.
 *
 * <p>In a remote store, agents are read in groups, so the number of requests depends on neither the
 * number of agents nor the number of jobs.
 */
public final class Registries {

  /** After this many groups, reading whole registries is likely to take fewer requests. */
  private static final int MOST_GROUPS = 3;

  /**
   * Checking one registry for changes scans every job. With more registries than this, diagnosing
   * again is cheaper.
   */
  private static final int MOST_COMPARED = 3;

  private final StoreView source;
  private final StoreView store;
  private final TimeSource time;
  private final AgentMemory memory;
  private final AgentReader reader;
  private final SignsOfLifeReader statuses;

  private final Map<Scope, AgentFacts> facts = new HashMap<>();
  private final Map<Scope, RegistrySurvey> surveys = new HashMap<>();
  private final Map<JournalName, Registration> registrations = new HashMap<>();
  private final Map<JournalName, Biography> biographies = new HashMap<>();
  private final Map<Scope, RegistryChanges> changes = new HashMap<>();
  private final Map<JournalName, Long> versions = new HashMap<>();

  /** The agents that were read in groups, whether or not a diagnosis has asked about them. */
  private final Map<JournalName, Optional<AgentInfo>> fetched = new HashMap<>();

  /** The agents whose histories and activities are read together, when the first is needed. */
  private final Set<JournalName> expected = new HashSet<>();

  private int groups;
  private BiPredicate<Scope, String> createdByWaiter = (scope, agent) -> false;

  /** Creates a reader that reads only the agents that it is asked about. */
  public Registries(StoreView store, TimeSource time) {
    this(store, time, AgentMemory.of(store, time));
  }

  Registries(StoreView source, TimeSource time, AgentMemory memory) {
    this.source = source;
    this.store = source.whole();
    this.time = time;
    this.memory = memory;
    this.reader = new AgentReader(store, time);
    this.statuses = new SignsOfLifeReader(store);
  }

  /** Takes the agents that a waiting process has created, which only that process knows. */
  Registries knowing(BiPredicate<Scope, String> created) {
    createdByWaiter = created;
    return this;
  }

  boolean wasCreatedByWaiter(Scope scope, String agent) {
    return createdByWaiter.test(scope, agent);
  }

  /** Returns the registry that the sync points of a space use. */
  public AgentFacts in(Space space) {
    return in(registryOf(space));
  }

  private AgentFacts in(Scope registry) {
    return facts.computeIfAbsent(
        registry, any -> new AgentFacts(this, registry, store, time, statuses));
  }

  private static Scope registryOf(Space space) {
    return ScopedName.registryOf(SyncSpaces.scopeOf(space));
  }

  /** Reads all agents of some spaces in one pass, unless that has been done before. */
  public Registries withAllOf(Collection<Space> spaces) {
    return withAllOf(spaces, AgentReader.Omitted.NONE);
  }

  /** Does the same without some agents, which then count as not registered. */
  public Registries withAllOf(Collection<Space> spaces, AgentReader.Omitted omitted) {
    List<Scope> unread =
        spaces.stream()
            .map(Registries::registryOf)
            .distinct()
            .filter(it -> !surveys.containsKey(it))
            .toList();
    if (!unread.isEmpty()) {
      List<Biography> unfinished = new ArrayList<>();
      reader
          .surveys(
              unread,
              omitted,
              (name, journal) -> {
                journal.registration().ifPresent(held -> registrations.put(name, held));
                Biography agent = AgentJournals.biography(name, List.of(journal));
                if (name.id().equals(Programs.AGENT)
                    || !agent.starts().stream().allMatch(it -> it.ending().isDone())) {
                  unfinished.add(agent);
                }
              })
          .forEach((scope, survey) -> {
            surveys.put(scope, survey);
            in(scope).take(survey);
          });
      for (Biography agent : unfinished) {
        AgentFacts registry = in(agent.scope());
        registry.whole().addUnfinished(agent.with(registry.agent(agent.name())));
      }
    }
    return this;
  }

  /**
   * Returns the registered agents of some registries.
   *
   * @param canceled tests whether a job was canceled
   */
  public Roster roster(
      List<Scope> registries, AgentReader.Omitted omitted, Predicate<Scope> canceled) {
    withAllOf(registries.stream().map(SyncSpaces::syncPoints).toList(), omitted);
    List<AgentEntry> agents = new ArrayList<>();
    Set<ScopedName> restarted = new HashSet<>();
    List<Problem> problems = new ArrayList<>();
    for (Scope scope : registries) {
      RegistrySurvey survey = Objects.requireNonNull(surveys.get(scope));
      for (AgentInfo agent : survey.agents()) {
        JournalName name = in(scope).journal(agent.agentId());
        Optional<String> run = registration(name).flatMap(Registration::run);
        agents.add(
            new AgentEntry(
                agent,
                scope,
                canceled.test(scope),
                scope.isJob() ? scope : Scope.ofRun(run),
                hasStopped(name),
                registration(name).filter(Registration::isExecutedTogether).isPresent(),
                application(name, agent),
                registration(name).flatMap(Registration::guestPlace)));
        if (registration(name).filter(it -> it.number() > 1).isPresent()) {
          restarted.add(agents.getLast().name());
        }
      }
      problems.addAll(survey.problems());
    }
    return new Roster(agents, restarted, problems);
  }

  /**
   * Returns a reader that reads agents again when it is asked about them. It keeps what is known of
   * the registries of some spaces as a whole: names, proposals and problems. Refresh this reader's
   * view first.
   */
  public Registries again(Collection<Space> spaces) {
    Registries again = new Registries(source, time, memory);
    spaces.stream()
        .map(Registries::registryOf)
        .distinct()
        .forEach(it -> again.in(it).continueFrom(in(it)));
    return again;
  }

  /** Announces the agents that are likely to be asked about. */
  public void prefetch(Collection<ScopedName> agents) {
    List<JournalName> names = agents.stream().map(it -> in(it.scope()).journal(it.id())).toList();
    if (expected.containsAll(names)) {
      return;
    }
    store
        .readAhead(() -> readGroup(names))
        .ifPresent(found -> {
          fetched.putAll(found);
          expected.addAll(names);
          store.prefetch(activityJournalsOf(agents));
        });
  }

  /** Returns all starts of an agent, including those in the history. */
  public Biography biography(ScopedName agent) {
    return in(agent.scope()).biography(agent.id());
  }

  /** Returns the agents that have left after finishing their work, each with its last start. */
  public Map<ScopedName, Instant> finishedAmong(Set<ScopedName> agents) {
    prefetch(agents);
    Map<ScopedName, Instant> finished = new HashMap<>();
    for (ScopedName agent : agents) {
      biography(agent)
          .latestIfAny()
          .filter(it -> it.hasLeft() && it.ending().isDone() && it.reportedError().isEmpty())
          .ifPresent(it -> finished.put(agent, it.heldSince()));
    }
    return finished;
  }

  /** See {@link AgentFacts#lastSign}. */
  public Moment lastSign(ScopedName agent, Start start) {
    return in(agent.scope()).lastSign(agent.id(), start);
  }

  /** Returns the activities of agents that have been read, without reading the agents again. */
  public Activities activities(List<ScopedName> agents) {
    store.prefetch(activityJournalsOf(agents));
    Map<ScopedName, AgentActivity> found = new HashMap<>();
    List<Moment> moments = new ArrayList<>();
    for (ScopedName agent : agents) {
      in(agent.scope()).activity(agent.id()).ifPresent(it -> found.put(agent, it));
      moments.addAll(in(agent.scope()).moments(agent.id()));
    }
    return new Activities(found, Sleeps.between(moments, time.now()));
  }

  /**
   * Returns the crashes of some agents at or after a time, without the agents that have none.
   *
   * @param lastArrivals by session
   */
  public List<Crashes> crashes(
      List<ScopedName> agents, Instant since, Map<String, Instant> lastArrivals) {
    CrashTimes times = new CrashTimes(statuses, since, lastArrivals);
    if (!store.onOneMachine()) {
      statuses.prefetchAgents(agents.stream().flatMap(it -> times.toProbe(biography(it))).toList());
    }
    List<Crashes> crashes = new ArrayList<>();
    for (ScopedName agent : agents) {
      AgentFacts registry = in(agent.scope());
      List<Instant> found =
          read(
              List.of(registry.journal(agent.id())),
              () -> times.of(registry, agent.id()),
              List.of());
      if (!found.isEmpty()) {
        crashes.add(new Crashes(agent, found));
      }
    }
    return crashes;
  }

  private static List<JournalName> activityJournalsOf(Collection<ScopedName> agents) {
    return agents.stream().map(it -> ActivityJournals.in(it.scope()).journal(it.id())).toList();
  }

  Optional<AgentInfo> agent(JournalName name) {
    if (!fetched.containsKey(name)) {
      Set<JournalName> group = Set.of(name);
      if (groups >= MOST_GROUPS) {
        group =
            store
                .readAhead(() -> read(List.of(name), this::allNames, Set.<JournalName>of()))
                .orElse(group);
      }
      if (group.contains(name)) {
        fetched.putAll(readGroup(group));
      }
    }
    return hasStopped(name) ? Optional.empty() : fetched.getOrDefault(name, Optional.empty());
  }

  /**
   * Returns whether an agent that has been read is a stopped command, which a diagnosis takes for
   * deregistered.
   */
  private boolean hasStopped(JournalName name) {
    return registration(name).filter(Registration::stopped).isPresent();
  }

  private Set<JournalName> allNames() {
    return facts.values().stream()
        .flatMap(it -> it.listNames().stream().map(it::journal))
        .collect(Collectors.toSet());
  }

  private Map<JournalName, Optional<AgentInfo>> readGroup(Collection<JournalName> names) {
    List<JournalName> unread = names.stream().filter(it -> !fetched.containsKey(it)).toList();
    if (unread.isEmpty()) {
      return Map.of();
    }
    groups++;
    Map<JournalName, AgentInfo> found = read(unread, () -> infos(unread), Map.of());
    Map<JournalName, Optional<AgentInfo>> group = new HashMap<>();
    unread.forEach(name -> group.put(name, Optional.ofNullable(found.get(name))));
    return group;
  }

  private Map<JournalName, AgentInfo> infos(List<JournalName> journals) {
    versions.putAll(source.versionsOf(journals));
    Map<JournalName, Registration> standing = new HashMap<>();
    memory
        .registrations()
        .read(journals, versions)
        .forEach((name, result) ->
            read(List.of(name), result, Optional.empty()).ifPresent(it -> standing.put(name, it)));
    registrations.putAll(standing);
    return reader.infosByName(standing, statuses);
  }

  /** Returns the registration of an agent that has been read. */
  Optional<Registration> registration(JournalName name) {
    return Optional.ofNullable(registrations.get(name));
  }

  /** Returns the application of an agent that has been read, unless it is no longer running. */
  private Optional<GuestApplication> application(JournalName name, AgentInfo agent) {
    Registration held = registrations.get(name);
    if (held == null || agent.liveness() == Liveness.DEAD) {
      return Optional.empty();
    }
    ReportedProgress last = held.reported();
    return last.application()
        .map(it -> new GuestApplication(it.phases(), last.lastAction(), it.timeout()));
  }

  boolean isExpected(JournalName name) {
    return expected.contains(name);
  }

  /** Returns what the journals alone tell. An agent that cannot be read has no starts. */
  Biography biography(JournalName name) {
    if (expected.contains(name) && !biographies.containsKey(name)) {
      read(
              expected,
              () -> memory.biographies().read(expected, versions),
              Map.<JournalName, Supplier<Biography>>of())
          .forEach((each, result) -> biographies.put(each, readBiography(each, result)));
    }
    return biographies.computeIfAbsent(
        name, _ -> readBiography(name, () -> AgentJournals.wholeBiography(store, name)));
  }

  private Biography readBiography(JournalName name, Supplier<Biography> reading) {
    return read(List.of(name), reading, AgentJournals.biography(name, List.of()));
  }

  /** Returns the agents that a diagnosis has asked about. */
  Set<ScopedName> asked() {
    Set<ScopedName> asked = new HashSet<>();
    facts.forEach(
        (scope, its) -> its.asked().keySet().forEach(id -> asked.add(new ScopedName(id, scope))));
    return asked;
  }

  /** Notes the states of the agents that were asked about, for {@link #areUnchanged}. */
  void remember() {
    facts.forEach((scope, its) -> changes.put(scope, new RegistryChanges(this, its, store, time)));
  }

  /** Returns whether the same queries would lead to the same causes. Heartbeats change none. */
  boolean areUnchanged() {
    return facts.size() <= MOST_COMPARED
        && changes.values().stream().allMatch(RegistryChanges::areNone)
        && statuses.areUnchanged();
  }

  /** Runs a read, and notes its failure in the registries of the agents that it is about. */
  <T> T read(Collection<JournalName> about, Supplier<T> reading, T unreadable) {
    try {
      return reading.get();
    } catch (StoreException e) {
      about.forEach(name -> in(name.space()).note(new Problem(e.place(), e.reason())));
      return unreadable;
    }
  }
}
