package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.internal.session.GroupRemoval;
import io.agentsync.internal.session.agents.RegisteredAgents;
import io.agentsync.internal.state.OperationWriters;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Removes agents that have not been seen for long. An agent stays while its session may be alive or
 * its process runs, however old it is, and while an open gather awaits its result (G-6). A
 * failed execution does not wait for its session to end.
 */
public final class AgentCleanup {

  /** Bounds the number of agents whose state is in memory at the same time. */
  private static final int AT_ONCE = 2_000;

  private final JournalStore store;
  private final StoreView current;
  private final Supplier<RegisteredAgents> agents;
  private final GroupRemoval together;
  private final Optional<Duration> maxAge;
  private final boolean dryRun;
  private final Moment now;
  private final CleanupLog log;
  private final Scope scope;
  private final StartedWorkers started;

  /**
   * Prepares a cleanup.
   *
   * @param agents gives access to the agents of this process, once one has to be removed
   * @param maxAge the time since an agent was last seen, from which on it is removed
   */
  public AgentCleanup(
      JournalStore store,
      Supplier<RegisteredAgents> agents,
      GroupRemoval together,
      Duration maxAge,
      Moment now) {
    this(store, Scope.NONE, agents, together, Optional.of(maxAge), false, now, new CleanupLog());
  }

  /**
   * Prepares a part of another cleanup, which may only report what it would do.
   *
   * @param maxAge as above; empty to remove none
   */
  AgentCleanup(
      JournalStore store,
      Scope scope,
      Supplier<RegisteredAgents> agents,
      GroupRemoval together,
      Optional<Duration> maxAge,
      boolean dryRun,
      Moment now,
      CleanupLog log) {
    this.store = store;
    this.current = StoreView.of(store);
    this.agents = agents;
    this.together = together;
    this.maxAge = maxAge;
    this.dryRun = dryRun;
    this.now = now;
    this.log = log;
    this.scope = scope;
    this.started = new StartedWorkers(current, scope, log::unreadJournal);
  }

  /** Returns the same cleanup for the registry that a scope uses. */
  public AgentCleanup in(Scope other) {
    return new AgentCleanup(store, other, agents, together, maxAge, dryRun, now, log);
  }

  /**
   * Runs the cleanup.
   *
   * @return the number of removed agents
   * @throws io.agentsync.model.StoreBusyException if another process runs a cleanup
   */
  public int run() {
    try (StoreLock lock = store.lock(StoreCleanup.LOCK, Duration.ZERO)) {
      clean();
    }
    return Math.toIntExact(log.removed.stream().filter(it -> it.kind() == Kind.AGENT).count());
  }

  void clean() {
    StoreView view = current.whole();
    for (List<JournalName> names :
        current.groups(AgentJournals.all(view, scope, stray -> {}), AT_ONCE)) {
      Map<JournalName, AgentState> stale = findStale(read(view.prefetch(names), names));
      for (List<JournalName> group : current.groups(stale.keySet(), GroupRemoval.SIZE)) {
        Map<JournalName, AgentState> states = new LinkedHashMap<>();
        group.forEach(name -> states.put(name, stale.get(name)));
        remove(states);
      }
    }
    // The activity of a job's agents is deleted with the job.
    if (!scope.isJob()) {
      new ActivityCleanup(store, dryRun, log).run();
    }
  }

  private Map<JournalName, AgentState> read(StoreView view, List<JournalName> names) {
    JournalReader<AgentRecord, AgentState> reader = new JournalReader<>(AgentJournals.KIND, view);
    Map<JournalName, AgentState> states = new LinkedHashMap<>();
    for (JournalName name : names) {
      try {
        reader
            .read(name)
            .ifPresent(reading -> {
              log.problems.addAll(reading.problems());
              states.put(name, reading.state());
            });
      } catch (StoreException e) {
        log.unreadJournal(e);
      }
    }
    return states;
  }

  private Map<JournalName, AgentState> findStale(Map<JournalName, AgentState> states) {
    SignsOfLifeReader signs = new SignsOfLifeReader(store);
    if (maxAge.isPresent()) {
      signs.prefetchAgents(
          states.values().stream().flatMap(it -> it.registration().stream()).toList());
    }
    Map<JournalName, AgentState> stale = new LinkedHashMap<>();
    states.forEach((name, agent) -> {
      try {
        if (wanted(name, agent, signs) && !keptForAGather(name) && !keptAsEvidence(name, agent)) {
          stale.put(name, agent);
        } else {
          session(agent).or(() -> proofOfCrash(agent, signs)).ifPresent(log.sessionsInUse::add);
        }
      } catch (StoreException e) {
        log.unreadJournal(e);
      }
    });
    return stale;
  }

  /** Only its session shows that an agent was dead when another process deregistered it. */
  private static Optional<String> proofOfCrash(AgentState agent, SignsOfLifeReader signs) {
    Deregister end = agent.deregistered().orElse(null);
    Registration held = agent.newest().orElse(null);
    if (end == null
        || held == null
        || held.status() == AgentStatus.ERROR
        || OperationWriters.areSame(held.op(), end.op())) {
      return Optional.empty();
    }
    return held.evidenceSession().filter(it -> signs.mayHaveDiedBy(it, end.at()));
  }

  private boolean keptForAGather(JournalName agent) {
    Optional<JournalName> gather = started.gatherOf(agent.id());
    gather.ifPresent(open ->
        log.skipped(
            Kind.AGENT,
            agent.id(),
            "it has started in the open gather " + open.id() + SyncSpaces.inRun(open)));
    return gather.isPresent();
  }

  /** Without the agent, a gather that has lost its lead would look healthy (G-15). */
  private boolean keptAsEvidence(JournalName name, AgentState agent) {
    Optional<String> diedIn = agent.registration().flatMap(Registration::run);
    Stream<String> failedIn =
        agent.changes().stream().flatMap(it -> it.failure().flatMap(AgentFailure::run).stream());
    Optional<String> run =
        Stream.concat(diedIn.stream(), failedIn).filter(started::hasUncollectedGather).findFirst();
    run.ifPresent(
        it -> log.skipped(Kind.AGENT, name.id(), "it may explain an uncollected gather in " + it));
    return run.isPresent();
  }

  private void remove(Map<JournalName, AgentState> stale) {
    Set<JournalName> removed = dryRun ? Set.of() : together.removeAgents(stale);
    stale.forEach((name, agent) -> {
      try {
        if (dryRun || removed.contains(name) || removeAlone(name)) {
          log.moved(Kind.AGENT, name, reason(agent));
        } else {
          log.skipped(Kind.AGENT, name.id(), "it is in use again");
          session(agent).ifPresent(log.sessionsInUse::add);
        }
      } catch (StoreException e) {
        log.unreadJournal(e);
      }
    });
  }

  private boolean removeAlone(JournalName name) {
    return agents
        .get()
        .updates()
        .remove(name, agent -> wanted(name, agent, new SignsOfLifeReader(store)));
  }

  private static Optional<String> session(AgentState agent) {
    return agent.registration().flatMap(Registration::evidenceSession);
  }

  private boolean wanted(JournalName name, AgentState agent, SignsOfLifeReader signs) {
    Registration newest = agent.newest().orElse(null);
    if (newest == null || maxAge.isEmpty()) {
      return false;
    }
    if (agent.deregistered().isPresent()) {
      return old(agent.deregistered().get().at());
    }
    SignsOfLife session = signs.of(name.id(), newest);
    boolean mayLive = session.life().map(life -> life != SessionLife.DEAD).orElse(false);
    boolean ended = isFailedExecution(agent) || (!mayLive && !session.provenAlive());
    return ended && old(session.lastSeen(newest));
  }

  /** A running agent may report ERROR too, but only a failed execution records an exception. */
  private static boolean isFailedExecution(AgentState agent) {
    return agent
        .registration()
        .filter(it -> it.status() == AgentStatus.ERROR && it.session().isPresent())
        // The next execution registers first, and replaces the status afterward.
        .filter(it -> !agent.last().equals(Optional.of(it.op())))
        .flatMap(it -> it.detail().rootException())
        .isPresent();
  }

  private boolean old(Moment lastSeen) {
    return maxAge.filter(age -> lastSeen.elapsedUntil(now).compareTo(age) >= 0).isPresent();
  }

  private String reason(AgentState agent) {
    Optional<Moment> deregistered = agent.deregistered().map(Deregister::at);
    Optional<Moment> heartbeat = agent.newest().map(Registration::lastSeen);
    return "%s; last seen at %s"
        .formatted(why(agent), deregistered.or(() -> heartbeat).orElse(now).wall());
  }

  private static String why(AgentState agent) {
    if (agent.deregistered().isPresent()) {
      return "it was deregistered";
    }
    if (isFailedExecution(agent)) {
      return "its execution failed";
    }
    return session(agent).isPresent()
        ? "its process is no longer running"
        : "it is not tied to a process";
  }
}
