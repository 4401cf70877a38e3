package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.history.WaitCharges.LastSign;
import io.agentsync.internal.history.WaitCharges.Waiter;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.JobAgent;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.ChargedWait;
import io.agentsync.model.report.ChargedWait.Heading;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds out which waiters were killed, and when they were last known to be alive. The proof is a
 * dead session, another process in the waiter's place, or a death in the registry. The signs of
 * life are the session's later records, and the heartbeats of its agent.
 *
 * <p>This class is not thread-safe.
 */
final class WaiterLives {

  /** One registration of an agent, and how it has ended. */
  private record Period(RegistrationPeriod registration, Ending ending) {}

  private final StoreView store;
  private final Function<String, Optional<SessionInfo>> sessions;
  private final Registries registries;
  private final SignsOfLifeReader renewals;
  private final Map<String, Moment> lastRecords = new HashMap<>();
  private final Map<ScopedName, NavigableMap<Instant, Period>> periods = new HashMap<>();
  private final Set<ScopedName> announcedAgents = new HashSet<>();
  private final Set<String> announcedSessions = new HashSet<>();

  WaiterLives(StoreView store, TimeSource time, Function<String, Optional<SessionInfo>> sessions) {
    this.store = store;
    this.sessions = sessions;
    this.registries = new Registries(store, time);
    this.renewals = new SignsOfLifeReader(store);
  }

  /** Notes the records of a generation as signs of life. */
  void noteSigns(Barrier generation) {
    // Any other end is a record of its own, which one of the waiters may have written.
    End end = generation.end().filter(it -> it.outcome() != SyncOutcome.COMPLETED).orElse(null);
    for (Arrive claim : generation.claims()) {
      String session = claim.session().orElse(null);
      if (session == null) {
        continue;
      }
      if (end != null && new OperationIds(session).isOwn(end.op())) {
        noteSign(session, end.at());
      } else if (!claim.caller().equals(Caller.SCRIPT) || claim.membership().isPresent()) {
        // A plain sync is left out, because its session has no other record. See isOneCall.
        noteSign(session, claim.at());
      }
    }
  }

  private void noteSign(String session, Moment at) {
    lastRecords.merge(session, at, (one, next) -> next.wall().isBefore(one.wall()) ? one : next);
  }

  private static Moment later(Moment one, Moment other) {
    return one.elapsedUntil(other).isZero() ? one : other;
  }

  /** Returns whether the registry has to be read to tell if a waiter has lasted to the end. */
  boolean isInDoubt(Heading wait, Waiter waiter) {
    Moment recorded = lastRecords.get(waiter.session());
    if (recorded != null && waiter.hasLastedUntil(recorded)) {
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
    return !lastRecords.containsKey(waiter.session());
  }

  /** Lets the waiters that are in doubt be read together. */
  void announce(Heading wait, Waiter waiter) {
    if (isInDoubt(wait, waiter)) {
      announcedAgents.add(ScopedName.ofAgent(waiter.agent(), wait.name().scope()));
      traceOf(wait, waiter).ifPresent(it -> announcedSessions.add(it.id()));
    }
  }

  /** Returns the last sign of life of a waiter that is proven killed, or was replaced. */
  Optional<LastSign> killedAfter(Heading wait, Waiter waiter) {
    if (!isInDoubt(wait, waiter)) {
      return Optional.empty();
    }
    ScopedName agent = ScopedName.ofAgent(waiter.agent(), wait.name().scope());
    Optional<Period> own =
        Optional.ofNullable(periodsOf(agent).floorEntry(waiter.arrived().wall()))
            .map(Map.Entry::getValue)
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
    Moment last = lastRecords.getOrDefault(waiter.session(), waiter.arrived());
    if (own.isPresent()) {
      RegistrationPeriod period = own.get().registration();
      last = later(last, factsOf(agent).lastSign(agent.id(), period));
      if (period.end().isPresent()) {
        last = later(last, period.end().get().at());
      }
    }
    last = later(last, dead.flatMap(SessionInfo::ended).orElse(last));
    return Optional.of(new LastSign(last, diedWaiting(agent, waiter, own, dead, last)));
  }

  /** A process that is dead now may have passed first, and two processes may share a name. */
  private boolean diedWaiting(
      ScopedName agent,
      Waiter waiter,
      Optional<Period> own,
      Optional<SessionInfo> dead,
      Moment last) {
    boolean inRegistry = own.filter(WaiterLives::provesKill).isPresent();
    Instant arrived = waiter.arrived().wall();
    Instant restart = periodsOf(agent).higherKey(arrived);
    boolean isBack =
        waiter.replaced() || (restart != null && restart.isBefore(arrived.plus(waiter.length())));
    Duration silence = waiter.length().minus(waiter.arrived().elapsedUntil(last));
    return waiter.superseded()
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
  private boolean speaksFor(ScopedName agent, Period period, Waiter waiter) {
    RegistrationPeriod registration = period.registration();
    if (registration.last().session().isPresent()) {
      return registration.last().session().get().equals(waiter.session());
    }
    Moment arrived = waiter.arrived();
    return period.ending().isFailure()
        && registration
            .end()
            .map(end -> end.at().elapsedUntil(arrived).isZero())
            .orElseGet(
                () ->
                    factsOf(agent)
                            .lastSign(agent.id(), registration)
                            .elapsedUntil(arrived)
                            .compareTo(AgentLiveness.LATE)
                        < 0);
  }

  /** Without heartbeats, a process may have died long after its last record and its last wait. */
  private static boolean provesKill(Period period) {
    Registration held = period.registration().last();
    return period.ending() instanceof Ending.Died
        && (held.session().isPresent() || held.lastSeen().wall().isAfter(held.since().wall()));
  }

  /** Adds to the waits without a known cause that an awaited agent was restarted after a crash. */
  List<ChargedWait> withCrashes(List<ChargedWait> waits) {
    for (ChargedWait wait : waits) {
      announcedAgents.addAll(suspectsOf(wait));
    }
    return waits.stream().map(this::withCrash).toList();
  }

  private static List<ScopedName> suspectsOf(ChargedWait wait) {
    Scope scope = wait.heading().name().scope();
    return wait.heading().cause().isPresent()
        ? List.of()
        : wait.waitedFor().stream().map(it -> ScopedName.ofAgent(it, scope)).toList();
  }

  private ChargedWait withCrash(ChargedWait wait) {
    Instant began = wait.heading().began();
    Instant ended = wait.heading().ended().filter(began::isBefore).orElse(began);
    for (ScopedName agent : suspectsOf(wait)) {
      NavigableMap<Instant, Period> all = periodsOf(agent);
      for (Instant restart : all.subMap(began, false, ended, true).keySet()) {
        Map.Entry<Instant, Period> before = all.lowerEntry(restart);
        if (before != null && before.getValue().ending().isFailure()) {
          boolean died = before.getValue().ending() instanceof Ending.Died;
          return wait.because(died ? CauseKind.DIED : CauseKind.FAILED);
        }
      }
    }
    return wait;
  }

  private NavigableMap<Instant, Period> periodsOf(ScopedName agent) {
    announcedAgents.removeIf(periods::containsKey);
    if (!announcedAgents.isEmpty()) {
      registries.prefetch(announcedAgents);
      announcedAgents.clear();
    }
    if (!announcedSessions.isEmpty() && !store.onOneMachine()) {
      renewals.prefetch(announcedSessions);
    }
    announcedSessions.clear();
    return periods.computeIfAbsent(agent, this::read);
  }

  private NavigableMap<Instant, Period> read(ScopedName agent) {
    NavigableMap<Instant, Period> all = new TreeMap<>();
    JobAgent known = factsOf(agent).latest(agent.id()).orElse(null);
    if (known != null) {
      known.periods().forEach(it -> all.put(it.from(), new Period(it, it.ending(known.info()))));
    }
    return all;
  }

  private AgentFacts factsOf(ScopedName agent) {
    return registries.in(SyncSpaces.syncPoints(agent.scope()));
  }
}
