package io.agentsync.internal.session;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether agents are alive, from the registry and from what this process has observed
 * earlier.
 */
final class AgentLives {

  /** Avoids repeated reads when many sync points ask about the same agent in the same tick. */
  private static final Duration PROBE_CACHE_TIME = Duration.ofMillis(250);

  /** On average, {@link #noteAlive} reads an agent once in this time, so that loops stay fast. */
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  /** Lets this many reads happen back to back, so that a few quick waits are all probed. */
  private static final int PROBE_BURST = 8;

  /** Bounds the memory of a process whose jobs keep using new agent names. */
  private static final int MOST_AGENTS = 10_000;

  private final JournalStore store;
  private final TimeSource time;
  private final JournalReader<AgentRecord, AgentState> reader;
  private final Map<String, Observation> observations = recentlyUsed();

  /** For each agent, the monotonic time by which its probes so far are paid for. */
  private final Map<String, Long> probesPaidAt = recentlyUsed();

  private volatile @Nullable Unregistered unregistered;

  AgentLives(JournalStore store, TimeSource time) {
    this.store = store;
    this.time = time;
    this.reader = new JournalReader<>(AgentJournals.KIND, store);
  }

  /** The agents that were found to be unregistered since a moment. */
  private record Unregistered(Moment since, Set<String> agents) {}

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
  void noteAlive(String agent, SignsOfLifeReader sessions, Moment now) {
    if (!mayProbe(agent, now)) {
      observations.computeIfPresent(
          agent, (id, seen) -> seen.gone().isEmpty() ? seen.alive(now) : seen);
      return;
    }
    Registration held = read(agent).registration().orElse(null);
    if (held != null) {
      SignsOfLife signs = sessions.probe(held);
      observe(agent, held, signs, AgentLiveness.of(held, signs, now), now);
    }
  }

  /** Returns a reader for {@link #noteAlive}. */
  SignsOfLifeReader sessions() {
    return new SignsOfLifeReader(store);
  }

  private boolean mayProbe(String agent, Moment now) {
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
  AgentLife of(String agent, Moment... since) {
    Set<String> unknown = justFoundUnregistered();
    if (unknown.contains(agent)) {
      return AgentLife.UNREGISTERED;
    }
    AgentState state = read(agent);
    Registration newest = state.newest().orElse(null);
    if (newest == null) {
      observations.remove(agent);
      unknown.add(agent);
      return AgentLife.UNREGISTERED;
    }
    Moment now = time.now();
    if (state.deregistered().isPresent()) {
      Observation observed = see(agent, newest, seen -> seen.gone(now));
      boolean lived =
          livedAfter(since, newest, newest.lastSeen(), observed)
              || after(since, state.deregistered().get().at());
      return AgentLife.deregistered(observed.gone().orElse(now), lived);
    }
    SignsOfLife session = new SignsOfLifeReader(store).of(agent, newest);
    AgentLiveness liveness = AgentLiveness.of(newest, session, now);
    Observation observed = observe(agent, newest, session, liveness, now);
    boolean lived = livedAfter(since, newest, session.lastSeen(newest), observed);
    if (newest.profile().isDetached() && newest.endedWithClient(session)) {
      return AgentLife.deregistered(observed.gone().orElse(now), lived);
    }
    return liveness.liveness() == Liveness.DEAD
        ? AgentLife.dead(observed.gone().orElse(now), lived, liveness.evidence())
        : AgentLife.alive(lived, liveness.evidence());
  }

  private AgentState read(String agent) {
    return reader
        .read(AgentJournals.of(agent))
        .map(JournalReader.Reading::state)
        .orElseGet(AgentState::new);
  }

  private Observation observe(
      String agent, Registration held, SignsOfLife signs, AgentLiveness liveness, Moment now) {
    boolean gone = liveness.liveness() == Liveness.DEAD || held.endedWithClient(signs);
    return see(
        agent, held, seen -> gone ? seen.gone(now) : signs.provenAlive() ? seen.alive(now) : seen);
  }

  private static <V> Map<String, V> recentlyUsed() {
    return Collections.synchronizedMap(
        new LinkedHashMap<>(16, 0.75f, true) {
          @Override
          protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
            return size() > MOST_AGENTS;
          }
        });
  }

  private Set<String> justFoundUnregistered() {
    Moment now = time.now();
    Unregistered known = unregistered;
    if (known == null || known.since().elapsedUntil(now).compareTo(PROBE_CACHE_TIME) >= 0) {
      known = new Unregistered(now, ConcurrentHashMap.newKeySet());
      unregistered = known;
    }
    return known.agents();
  }

  private Observation see(String agent, Registration newest, UnaryOperator<Observation> what) {
    return observations.compute(
        agent,
        (id, known) ->
            what.apply(
                known != null && known.registration().equals(newest.op())
                    ? known
                    : new Observation(newest.op(), Optional.empty(), Optional.empty())));
  }

  private static boolean livedAfter(
      Moment[] since, Registration newest, Moment lastSeen, Observation observed) {
    return Stream.concat(Stream.of(newest.since(), lastSeen), observed.alive().stream())
        .anyMatch(moment -> after(since, moment));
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
   */
  record AgentLife(State state, Optional<Moment> goneSince, boolean livedAfter, String evidence) {

    enum State {
      UNREGISTERED,
      ALIVE,
      DEAD,
      DEREGISTERED
    }

    static final AgentLife UNREGISTERED =
        new AgentLife(State.UNREGISTERED, Optional.empty(), false, "it is not registered");

    static AgentLife alive(boolean livedAfter, String evidence) {
      return new AgentLife(State.ALIVE, Optional.empty(), livedAfter, evidence);
    }

    static AgentLife dead(Moment since, boolean livedAfter, String evidence) {
      return new AgentLife(State.DEAD, Optional.of(since), livedAfter, evidence);
    }

    static AgentLife deregistered(Moment since, boolean livedAfter) {
      return new AgentLife(
          State.DEREGISTERED, Optional.of(since), livedAfter, "it was deregistered");
    }
  }
}
