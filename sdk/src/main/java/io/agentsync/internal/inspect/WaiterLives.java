package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.history.WaitCharges.LastSign;
import io.agentsync.internal.history.WaitCharges.Waiter;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.Moment;
import io.agentsync.model.report.ChargedWait.Heading;
import io.agentsync.model.report.ScopedName;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds out which waiters were killed, and when they were last known to be alive. The proof is a
 * dead session, a withdrawal as dead, another process in the waiter's place, or a death in the
 * registry. The signs of life are the session's later records, and the heartbeats of its agent.
 *
 * <p>This class is not thread-safe.
 */
final class WaiterLives {

  private final StoreView store;
  private final Function<String, Optional<SessionInfo>> sessions;
  private final SessionRecords records;
  private final Registries registries;
  private final SignsOfLifeReader renewals;

  /** A waiter with its wait. */
  record Suspect(Heading heading, Waiter waiter) {
    ScopedName agent() {
      return ScopedName.ofAgent(waiter.agent(), heading.name().scope());
    }
  }

  WaiterLives(
      StoreView store,
      Function<String, Optional<SessionInfo>> sessions,
      SessionRecords records,
      Registries registries) {
    this.store = store;
    this.sessions = sessions;
    this.records = records;
    this.registries = registries;
    this.renewals = new SignsOfLifeReader(store);
  }

  private static Moment later(Moment one, Moment other) {
    return one.elapsedUntil(other).isZero() ? one : other;
  }

  /** Returns whether the registry has to be read to tell if a waiter has lasted to the end. */
  boolean isInDoubt(Heading wait, Waiter waiter) {
    if (records.lastOf(waiter.session()).filter(waiter::hasLastedUntil).isPresent()) {
      return false;
    }
    SessionInfo trace = traceOf(wait, waiter).orElse(null);
    if (trace != null && trace.life() != Life.UNKNOWN) {
      return trace.life() == Life.DEAD && trace.ended().filter(waiter::hasLastedUntil).isEmpty();
    }
    // Without a hint, a wait between two heartbeats is not worth reading an agent's whole history.
    return waiter.replaced()
        || wait.name().scope().isJob()
        || waiter.length().compareTo(AgentLiveness.HEARTBEAT) >= 0;
  }

  /** A service's death says nothing about the jobs that it has run, but a {@code sync}'s does. */
  private Optional<SessionInfo> traceOf(Heading wait, Waiter waiter) {
    if (!wait.name().scope().isJob() || wait.ended().isEmpty()) {
      return sessions.apply(waiter.session());
    }
    return isOneCall(waiter)
        ? sessions.apply(waiter.session()).filter(it -> it.life() == Life.DEAD)
        : Optional.empty();
  }

  /** Returns whether its process exits with its wait, as a {@code sync} does. */
  private boolean isOneCall(Waiter waiter) {
    return records.lastOf(waiter.session()).isEmpty();
  }

  /** Reads together what {@link #killedAfter} needs for many waiters, which saves round trips. */
  void prefetch(List<Suspect> suspects) {
    Set<ScopedName> agents = new HashSet<>();
    Set<String> traces = new HashSet<>();
    for (Suspect it : suspects) {
      if (isInDoubt(it.heading, it.waiter)) {
        agents.add(it.agent());
        traceOf(it.heading, it.waiter).ifPresent(trace -> traces.add(trace.id()));
      }
    }
    registries.prefetch(agents);
    if (!traces.isEmpty() && !store.onOneMachine()) {
      renewals.prefetch(traces);
    }
  }

  /** Returns the last sign of life of a waiter that is proven killed, or was replaced. */
  Optional<LastSign> killedAfter(Heading wait, Waiter waiter) {
    if (!isInDoubt(wait, waiter)) {
      return Optional.empty();
    }
    ScopedName agent = ScopedName.ofAgent(waiter.agent(), wait.name().scope());
    Biography life = registries.biography(agent);
    int earlier = life.countBy(waiter.arrived().wall());
    Optional<Start> own =
        earlier == 0
            ? Optional.empty()
            : Optional.of(life.starts().get(earlier - 1))
                .filter(it -> speaksFor(agent, it, waiter));
    Optional<SessionInfo> dead = traceOf(wait, waiter).filter(it -> it.life() == Life.DEAD);
    // On a server, a process that was only cut off continues in a new session.
    if (dead.isPresent()
        && !renewals.ofArrivals().latest(waiter.session()).equals(waiter.session())) {
      return Optional.empty();
    }
    if (dead.isEmpty() && !waiter.replaced() && own.filter(WaiterLives::provesKill).isEmpty()) {
      return Optional.empty();
    }
    Moment last = records.lastOf(waiter.session()).orElse(waiter.arrived());
    if (own.isPresent()) {
      last = later(last, registries.lastSign(agent, own.get()));
      last = later(last, own.get().deregistration().map(Change::at).orElse(last));
    }
    last = later(last, dead.flatMap(SessionInfo::ended).orElse(last));
    return Optional.of(new LastSign(last, diedWaiting(life, waiter, own, dead, last)));
  }

  /** A process that is dead now may have passed first, and two processes may share a name. */
  private boolean diedWaiting(
      Biography life, Waiter waiter, Optional<Start> own, Optional<SessionInfo> dead, Moment last) {
    boolean inRegistry = own.filter(WaiterLives::provesKill).isPresent();
    Instant arrived = waiter.arrived().wall();
    boolean isBack =
        waiter.replaced()
            || life.countBy(arrived.plus(waiter.length()).minusNanos(1)) > life.countBy(arrived);
    Duration silence = waiter.length().minus(waiter.arrived().elapsedUntil(last));
    return waiter.foundDead()
        || dead.filter(it -> it.ended().isPresent() || isOneCall(waiter)).isPresent()
        || (isBack && (inRegistry || dead.isPresent()))
        // The heartbeats of an agent are on record as long as its session is.
        || (inRegistry
            && dead.isPresent()
            && silence.compareTo(AgentLiveness.HEARTBEAT.multipliedBy(2)) > 0);
  }

  /**
   * A script's registration says something about a {@code sync} only if the script has failed, and
   * was still running at the arrival.
   */
  private boolean speaksFor(ScopedName agent, Start start, Waiter waiter) {
    if (start.last().session().isPresent()) {
      return start.last().session().get().equals(waiter.session());
    } else if (!start.ending().isFailure()) {
      return false;
    }
    Change end = start.deregistration().orElse(null);
    return end != null
        ? end.at().elapsedUntil(waiter.arrived()).isZero()
        : registries
                .lastSign(agent, start)
                .elapsedUntil(waiter.arrived())
                .compareTo(AgentLiveness.LATE)
            < 0;
  }

  /** Without heartbeats, a process may have died long after its last record and its last wait. */
  private static boolean provesKill(Start start) {
    Registration held = start.last();
    return start.ending() instanceof Ending.Died
        && (held.session().isPresent() || held.lastSeen().wall().isAfter(held.since().wall()));
  }
}
