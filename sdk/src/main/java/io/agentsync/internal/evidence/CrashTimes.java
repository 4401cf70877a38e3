package io.agentsync.internal.evidence;

import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.registry.Start;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Dates the crashes of agents. A killed process records nothing, so its death has the time of its
 * last sign of life, however much later the agent was restarted or deregistered.
 *
 * @param since the time from which crashes count
 * @param lastArrivals by session
 */
record CrashTimes(SignsOfLifeReader sessions, Instant since, Map<String, Instant> lastArrivals) {

  /** Returns the registrations whose heartbeats {@link #of} may read. */
  Stream<Registration> toProbe(Biography agent) {
    return recent(agent).filter(CrashTimes::mayHaveDied).map(Start::last);
  }

  /** Returns the times of an agent's crashes, the latest first. */
  List<Instant> of(AgentFacts registry, String id) {
    return recent(registry.biography(id))
        .flatMap(it -> timeOf(it, registry, id).stream())
        .filter(it -> !it.isBefore(since))
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  private Stream<Start> recent(Biography agent) {
    return agent.starts().stream().filter(it -> it.current() || !it.endedBy().isBefore(since));
  }

  /** Another process may deregister a running agent too, so only its session tells. */
  private static boolean mayHaveDied(Start start) {
    return switch (start.ending()) {
      case Ending.Died it -> it.isCrash();
      case Ending.Removed it ->
          it.failure().isEmpty()
              && start.deregistration().isPresent()
              && start.last().status() != AgentStatus.INACTIVE;
      default -> false;
    };
  }

  private Optional<Instant> timeOf(Start start, AgentFacts registry, String id) {
    if (!mayHaveDied(start)) {
      return start.ending().isCrash() ? Optional.of(start.endedBy()) : Optional.empty();
    }
    boolean removed = start.ending() instanceof Ending.Removed;
    if (removed && !wasDead(start)) {
      return Optional.empty();
    }
    Instant sign = lastSign(start, registry, id);
    if (start.current() || !sign.isAfter(start.endedBy())) {
      return Optional.of(sign);
    }
    // Its clock was ahead. After a deregistration, it has continued to send heartbeats instead.
    return removed ? Optional.empty() : Optional.of(start.endedBy());
  }

  private boolean wasDead(Start start) {
    Registration held = start.last();
    Moment deregistered = start.end().orElseThrow().at();
    if (held.endsWithClient()) {
      return false;
    }
    if (held.evidenceSession().filter(it -> sessions.mayHaveDiedBy(it, deregistered)).isPresent()) {
      return true;
    }
    // On a server, a command does not name the session of its exec, but that sends heartbeats.
    return held.session().isEmpty()
        && start.changes().getFirst().held().process().filter(AgentProcess::starter).isPresent()
        && !held.lastSeen().equals(held.since())
        && held.lastSeen().elapsedUntil(deregistered).compareTo(AgentLiveness.LATE) > 0
        && held.process().map(ProcessTable::life).equals(Optional.of(ProcessLife.GONE));
  }

  private Instant lastSign(Start start, AgentFacts registry, String id) {
    Instant sign = registry.lastSign(id, start).wall();
    Registration held = start.last();
    if (held.session().isEmpty() || sessions.info(held.session().get()).isPresent()) {
      return sign;
    }
    // A cleanup has deleted the heartbeat, and a member may work for days without a status record.
    Instant recorded =
        registry.activities(id).lastRecord(id, held).filter(sign::isBefore).orElse(sign);
    return held.session().map(lastArrivals::get).filter(recorded::isBefore).orElse(recorded);
  }
}
