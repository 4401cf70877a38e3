package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.EndingKind;
import io.agentsync.internal.diagnosis.facts.AgentExit;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Dates the crashes of one agent. An exit code or an exception is recorded with its time. A killed
 * process records nothing, so its death has the time of its last sign of life, however much later
 * the agent was restarted or deregistered.
 *
 * <p>The constructor finds the crashes, and {@link #times} dates them. In between, the caller can
 * fetch the heartbeats of many agents together.
 */
final class CrashHistory {

  private final AgentFacts registry;
  private final SignsOfLifeReader statuses;
  private final String id;
  private final Instant since;
  private final List<RegistrationPeriod> periods;

  /** The index of the last period that began with each registration. */
  private final Map<Instant, Integer> indexes = new HashMap<>();

  /** A set, because an exception that has ended its process is among the exits too. */
  private final Set<Instant> recorded = new HashSet<>();

  /** The periods that ended in a death, and when each had ended at the latest. */
  private final List<Map.Entry<RegistrationPeriod, Instant>> deaths = new ArrayList<>();

  CrashHistory(AgentFacts registry, SignsOfLifeReader statuses, String id, Instant since) {
    this.registry = registry;
    this.statuses = statuses;
    this.id = id;
    this.since = since;
    Optional<AgentInfo> present = registry.agent(id);
    this.periods = registry.history(id).periods();
    for (int i = 0; i < periods.size(); i++) {
      indexes.put(periods.get(i).last().since().wall(), i);
    }
    for (AgentExit exit : registry.exits(id)) {
      if (exit.replaced()) {
        addDeath(exit.began(), exit.ended());
      } else if (exit.crashed()) {
        recorded.add(exit.ended());
      }
    }
    addDepartures();
    present.filter(it -> it.liveness() == Liveness.DEAD).ifPresent(this::addDead);
  }

  private void addDepartures() {
    Registration held = null;
    for (Change change : registry.history(id).changes()) {
      if (change.failure().map(EndingKind::of).equals(Optional.of(EndingKind.CRASH))) {
        recorded.add(change.at().wall());
      } else if (held != null
          && change.byAnother()
          && change.failure().isEmpty()
          && change.stop().isEmpty()
          && AgentExits.wouldBeUnrecordedCrash(held)
          && held.detail().rootException().isEmpty()
          && wasDead(held, change.at())) {
        addDeath(held.since().wall(), change.at().wall());
      }
      held = change.registration().orElse(null);
    }
  }

  /** The last death leaves no record until a restart, unless it has an exit code. */
  private void addDead(AgentInfo agent) {
    Integer index = indexes.get(agent.registeredAt());
    // The history is read later than the agent, and may already have the restart.
    if (index == null || !periods.get(index).current()) {
      return;
    }
    Registration held = periods.get(index).last();
    if (!AgentExits.wouldBeUnrecordedCrash(held)) {
      return;
    }
    if (held.detail().rootException().isPresent()) {
      recorded.add(held.reported().at());
    } else {
      addDeath(agent.registeredAt(), Instant.MAX);
    }
  }

  private void addDeath(Instant registered, Instant endedBy) {
    Integer index = indexes.get(registered);
    if (index != null && !endedBy.isBefore(since)) {
      deaths.add(Map.entry(periods.get(index), endedBy));
    }
  }

  /** Tells a dead agent from a running one, which another process may deregister too. */
  private boolean wasDead(Registration held, Moment deregistered) {
    Integer index = indexes.get(held.since().wall());
    if (index == null || held.endsWithClient()) {
      return false;
    }
    RegistrationPeriod period = periods.get(index);
    if (period.end().isEmpty()) {
      // A cleanup removes only agents that are not running.
      return held.session().isPresent() || period.ending(Optional.empty()) instanceof Ending.Died;
    }
    if (held.evidenceSession().filter(it -> statuses.mayHaveDiedBy(it, deregistered)).isPresent()) {
      return true;
    }
    // On a server, a command does not name the session of its exec, but that sends heartbeats.
    return held.session().isEmpty()
        && index > 0
        && periods.get(index - 1).last().process().filter(AgentProcess::starter).isPresent()
        && !held.lastSeen().equals(held.since())
        && held.lastSeen().elapsedUntil(deregistered).compareTo(AgentLiveness.LATE) > 0
        && held.process().map(ProcessTable::life).equals(Optional.of(ProcessLife.GONE));
  }

  /** Returns the registrations whose heartbeats {@link #times} reads. */
  List<Registration> undated() {
    return deaths.stream().map(it -> it.getKey().last()).toList();
  }

  /**
   * Returns the times of the crashes in the period, the latest first.
   *
   * @param lastArrivals by session
   */
  List<Instant> times(Map<String, Instant> lastArrivals) {
    List<Instant> times = new ArrayList<>(recorded);
    for (Map.Entry<RegistrationPeriod, Instant> death : deaths) {
      Instant sign = lastSign(death.getKey(), lastArrivals);
      if (!sign.isAfter(death.getValue())) {
        times.add(sign);
      } else if (!death.getKey().hasLeft()) {
        // Its clock was ahead. After a deregistration, it has continued to send heartbeats instead.
        times.add(death.getValue());
      }
    }
    times.removeIf(since::isAfter);
    times.sort(Comparator.reverseOrder());
    return times;
  }

  private Instant lastSign(RegistrationPeriod period, Map<String, Instant> lastArrivals) {
    Instant sign = registry.lastSign(id, period).wall();
    Registration held = period.last();
    if (held.session().isEmpty() || statuses.info(held.session().get()).isPresent()) {
      return sign;
    }
    // A cleanup has deleted the heartbeat, and a member may work for days without a status record.
    Instant recorded =
        registry.activities(id).lastRecord(id, held).filter(sign::isBefore).orElse(sign);
    return held.session().map(lastArrivals::get).filter(recorded::isBefore).orElse(recorded);
  }
}
