package io.agentsync.internal.session.watch;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.AgentLives.AgentLife.State;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether agents are alive, from the registry and from what this process has observed
 * earlier. In a remote store, {@link WatchedAgents} does the reading.
 */
public final class AgentLives {

  /** Avoids repeated reads when many sync points ask about the same agent in the same tick. */
  private static final Duration PROBE_CACHE_TIME = Duration.ofMillis(250);

  /** On average, {@link #noteAlive} reads an agent once in this time, so that loops stay fast. */
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  /** Lets this many reads happen back to back, so that a few quick waits are all probed. */
  private static final int PROBE_BURST = 8;

  private static final String DEREGISTERED = "it was deregistered";

  private final WatchedAgents watched;
  private final JournalStore store;
  private final TimeSource time;
  private final Map<JournalName, Observation> observations = RecentlyUsed.map();

  /** For each agent, the monotonic time by which its probes so far are paid for. */
  private final Map<JournalName, Long> probesPaidAt = RecentlyUsed.map();

  private volatile @Nullable Unregistered unregistered;
  private volatile Function<JournalName, Optional<Registration>> own = agent -> Optional.empty();

  public AgentLives(JournalStore store, TimeSource time, Ticker ticker) {
    this.store = store;
    this.time = time;
    this.watched = new WatchedAgents(store, time, ticker, this);
  }

  /** Supplies the registrations of the agents that this session holds. */
  public void recognizeOwn(Function<JournalName, Optional<Registration>> held) {
    own = held;
  }

  /** Returns when this session has registered an agent; null if it does not hold the agent. */
  @Nullable Moment heldSince(JournalName agent) {
    Optional<Registration> held = own.apply(agent);
    return held.isPresent() ? held.get().since() : null;
  }

  private boolean isOwnInJob(JournalName agent) {
    return agent.space().inJob() && own.apply(agent).isPresent();
  }

  /**
   * Returns whether this process has registered an agent of a job only to deliver to a gather. Such
   * a worker cannot be lost while it is held, so a fan-out need not read its own workers.
   */
  boolean isOwnWorker(String agent, JournalName gather) {
    return gather.space().inJob()
        && own.apply(AgentJournals.at(gather, agent))
            .flatMap(it -> it.profile().assignment())
            .flatMap(Assignment::gather)
            .equals(Optional.of(gather.id()));
  }

  /** Returns whether this process is running an agent under {@code Agents.executeAll}. */
  boolean executesTogether(String agent, JournalName point) {
    return own.apply(AgentJournals.at(point, agent))
        .filter(Registration::isExecutedTogether)
        .isPresent();
  }

  JournalStore store() {
    return store;
  }

  public WatchedAgents watched() {
    return watched;
  }

  /** An agent's newest registration, and the record that ended it. */
  record LastRegistration(Registration registration, Optional<Deregister> deregistered) {

    /** Returns empty if the agent was never registered. */
    static Optional<LastRegistration> read(StoreView store, JournalName agent) {
      AgentState state = AgentJournals.read(store, agent);
      return state.newest().map(newest -> new LastRegistration(newest, state.deregistered()));
    }

    /** Returns the registration, unless it has ended. */
    Optional<Registration> current() {
      return deregistered.isEmpty() ? Optional.of(registration) : Optional.empty();
    }
  }

  /**
   * What one read has shown of an agent, whichever wait it is needed for.
   *
   * @param life the agent's life, apart from whether it has lived during a wait
   * @param lived moments at which the agent is known to have been alive
   * @param at when the agent was read
   */
  record Finding(AgentLife life, List<Moment> lived, Moment at) {

    /**
     * Returns the agent's life with respect to a wait.
     *
     * @param since when the wait began, by one or more clocks
     */
    AgentLife during(Moment... since) {
      boolean livedAfter = lived.stream().anyMatch(moment -> after(since, moment));
      return new AgentLife(
          life.state(), life.goneSince(), livedAfter, life.evidence(), life.failure(), life.last());
    }
  }

  /**
   * The exception with which an agent was deregistered.
   *
   * @param action what the agent last reported doing
   */
  record FailedBlock(AgentFailure thrown, Moment at, Optional<String> action) {

    /** Returns whether it happened after a wait began, by one or more clocks. */
    boolean isAfter(Moment... since) {
      return after(since, at);
    }
  }

  /** The agents that were found to be unregistered since a moment. */
  private record Unregistered(Moment since, Set<JournalName> agents) {}

  /**
   * What this process has seen of one registration.
   *
   * @param alive when its session or process was last alive
   * @param gone since when the agent is known to be gone
   */
  private record Observation(String registration, Optional<Moment> alive, Optional<Moment> gone) {
    Observation alive(Moment now) {
      // Threads may report their moments out of order.
      Moment latest = alive.filter(known -> known.nanos() - now.nanos() > 0).orElse(now);
      return new Observation(registration, Optional.of(latest), gone);
    }

    Observation gone(Moment now) {
      return new Observation(registration, alive, gone.or(() -> Optional.of(now)));
    }
  }

  /**
   * Notes whether an agent is alive as a wait for it begins. A death has no timestamp, so this is
   * the only way to distinguish a death early in the wait from one before it. If the agent has just
   * been read many times, it counts as alive unless it was found dead.
   *
   * @param sessions shares the probes of sessions among the agents of one wait
   * @throws io.agentsync.model.StoreException if the registry cannot be read
   */
  void noteAlive(JournalName agent, SignsOfLifeReader sessions, Moment now) {
    if (!needsProbe(agent, now)) {
      return;
    }
    Registration held = read(agent).flatMap(LastRegistration::current).orElse(null);
    if (held != null) {
      SignsOfLife signs = sessions.probe(held);
      observe(agent, held, signs, AgentLiveness.of(held, signs, now), now);
    }
  }

  /** Does what {@link #noteAlive} does for many agents of a remote store at once. */
  void noteAllAlive(Set<JournalName> agents, Moment now, long maxWaitNanos) {
    watched.probe(agents.stream().filter(agent -> needsProbe(agent, now)).toList(), maxWaitNanos);
  }

  /** Returns whether to read an agent. Otherwise, counts it as alive unless it was found dead. */
  private boolean needsProbe(JournalName agent, Moment now) {
    // Such an agent cannot die without this process, and a deregistration has a timestamp.
    if (isOwnInJob(agent)) {
      return false;
    }
    if (mayProbe(agent, now)) {
      return true;
    }
    observations.computeIfPresent(
        agent, (id, seen) -> seen.gone().isEmpty() ? seen.alive(now) : seen);
    return false;
  }

  /** Returns whether a session is proven to be alive. */
  boolean isAlive(String session) {
    return store.probe(session) == JournalStore.Life.ALIVE;
  }

  /** Returns a reader for {@link #noteAlive}. */
  SignsOfLifeReader sessions() {
    return new SignsOfLifeReader(store);
  }

  private boolean mayProbe(JournalName agent, Moment now) {
    long owed = Math.max(0, probesPaidAt.getOrDefault(agent, now.nanos()) - now.nanos());
    if (owed > (PROBE_BURST - 1) * PROBE_INTERVAL.toNanos()) {
      return false;
    }
    probesPaidAt.put(agent, now.nanos() + owed + PROBE_INTERVAL.toNanos());
    return true;
  }

  /**
   * Reads what is known of an agent.
   *
   * @param since when the wait began, by one or more clocks: an agent that has not been alive since
   *     then is not lost
   * @throws io.agentsync.model.StoreException if the registry cannot be read
   */
  public AgentLife of(JournalName agent, Moment... since) {
    Set<JournalName> unknown = justFoundUnregistered();
    if (unknown.contains(agent)) {
      return AgentLife.UNREGISTERED;
    }
    Optional<LastRegistration> last = read(agent);
    if (last.isEmpty()) {
      unknown.add(agent);
    }
    return judge(agent, last, sessions(), time.now()).during(since);
  }

  /**
   * Judges an agent whose journal has been read, and remembers what that shows.
   *
   * @param now a moment before any session is read
   */
  Finding judge(
      JournalName agent, Optional<LastRegistration> last, SignsOfLifeReader sessions, Moment now) {
    if (last.isEmpty()) {
      observations.remove(agent);
      return new Finding(AgentLife.UNREGISTERED, List.of(), now);
    }
    Registration newest = last.get().registration();
    Deregister deregistered = last.get().deregistered().orElse(null);
    if (deregistered != null) {
      Observation observed = see(agent, newest, seen -> seen.gone(now));
      Optional<FailedBlock> failure =
          deregistered.failure().map(it -> new FailedBlock(it, deregistered.at(), newest.action()));
      return new Finding(
          life(State.DEREGISTERED, observed, DEREGISTERED, failure, newest),
          lived(observed, newest.since(), newest.lastSeen(), deregistered.at()),
          now);
    }
    // A fan-out's session can have thousands of heartbeats, and its own agents need none as proof.
    SignsOfLife session =
        isOwnInJob(agent) ? sessions.probe(newest) : sessions.of(agent.id(), newest);
    AgentLiveness liveness = AgentLiveness.of(newest, session, now);
    Observation observed = observe(agent, newest, session, liveness, now);
    State state = liveness.liveness() == Liveness.DEAD ? State.DEAD : State.ALIVE;
    AgentLife life =
        newest.profile().isDetached() && newest.endedWithClient(session)
            ? life(State.DEREGISTERED, observed, DEREGISTERED, Optional.empty(), newest)
            : life(state, observed, liveness.evidence(), Optional.empty(), newest);
    return new Finding(life, lived(observed, newest.since(), session.lastSeen(newest)), now);
  }

  private static AgentLife life(
      State state,
      Observation seen,
      String evidence,
      Optional<FailedBlock> failure,
      Registration last) {
    Optional<Moment> gone = state == State.ALIVE ? Optional.empty() : seen.gone();
    return new AgentLife(state, gone, false, evidence, failure, Optional.of(last));
  }

  private Optional<LastRegistration> read(JournalName agent) {
    return LastRegistration.read(StoreView.of(store), agent);
  }

  private Observation observe(
      JournalName agent, Registration held, SignsOfLife signs, AgentLiveness liveness, Moment now) {
    boolean gone = liveness.liveness() == Liveness.DEAD || held.endedWithClient(signs);
    return see(
        agent, held, seen -> gone ? seen.gone(now) : signs.provenAlive() ? seen.alive(now) : seen);
  }

  private Set<JournalName> justFoundUnregistered() {
    Moment now = time.now();
    Unregistered known = unregistered;
    if (known == null || known.since().elapsedUntil(now).compareTo(PROBE_CACHE_TIME) >= 0) {
      known = new Unregistered(now, ConcurrentHashMap.newKeySet());
      unregistered = known;
    }
    return known.agents();
  }

  private Observation see(JournalName agent, Registration newest, UnaryOperator<Observation> what) {
    return observations.compute(
        agent,
        (id, known) ->
            what.apply(
                known != null && known.registration().equals(newest.op())
                    ? known
                    : new Observation(newest.op(), Optional.empty(), Optional.empty())));
  }

  private static List<Moment> lived(Observation observed, Moment... recorded) {
    return Stream.concat(Stream.of(recorded), observed.alive().stream()).toList();
  }

  private static boolean after(Moment[] since, Moment moment) {
    return Stream.of(since)
        .anyMatch(began -> began.until(moment).filter(gap -> !gap.isNegative()).isPresent());
  }

  /**
   * Whether an agent that others wait for is gone. A generation ends as {@code AGENT_LOST} only if
   * the agent is gone, and was alive after the generation was opened (SP-13).
   *
   * @param goneSince since when this process knows that the agent is gone; empty if that is not
   *     proven
   * @param livedAfter whether the agent was alive after that generation was opened
   * @param evidence the reason for the state, in words
   * @param failure the exception with which it was deregistered, in whichever run
   * @param last its newest registration, even if that has ended
   */
  public record AgentLife(
      State state,
      Optional<Moment> goneSince,
      boolean livedAfter,
      String evidence,
      Optional<FailedBlock> failure,
      Optional<Registration> last) {

    public enum State {
      UNREGISTERED,
      ALIVE,
      DEAD,
      DEREGISTERED
    }

    public static final AgentLife UNREGISTERED =
        new AgentLife(
            State.UNREGISTERED,
            Optional.empty(),
            false,
            "it is not registered",
            Optional.empty(),
            Optional.empty());
  }
}
