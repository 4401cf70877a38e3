package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.facts.AgentExit;
import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.AgentEnd;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.Registration;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The registry as it was at an earlier time. A death has no time unless it was recorded, so an
 * agent also counts as dead if it has been killed, and has sent no heartbeat since then.
 *
 * @param deserted whether no agent was waiting any more, in which case the same goes for every
 *     agent that is dead now
 */
record EarlierRegistry(AgentFacts now, Instant then, boolean deserted) implements Facts.Registry {

  @Override
  public Optional<AgentInfo> agent(String id) {
    Optional<AgentInfo> present = now.agent(id);
    return isDeadAndUnseen(id) ? present : now.history(id).agent(id, then, present);
  }

  private boolean isDeadAndUnseen(String id) {
    AgentInfo present = now.agent(id).orElse(null);
    return present != null
        && present.liveness() == Liveness.DEAD
        && present.status() != AgentStatus.ERROR
        && !present.lastSeen().isAfter(then)
        && (deserted || wasKilledAfterItsLastHeartbeat(id));
  }

  /** Returns whether an agent was killed, and had been sending heartbeats until then. */
  private boolean wasKilledAfterItsLastHeartbeat(String id) {
    Registration held = now.registration(id).orElse(null);
    return held != null
        && held.session()
            .map(it -> !now.processOf(it).hasEndedItsSession())
            .orElseGet(() -> held.process().flatMap(AgentProcess::exec).isPresent());
  }

  @Override
  public boolean mayHaveDiedLater(String id) {
    return !deserted
        && isDeadAndUnseen(id)
        && registration(id).filter(AgentHistory::showsDeath).isEmpty();
  }

  @Override
  public Optional<Moment> lastStatus(String id) {
    return now.history(id).lastStatus(then);
  }

  @Override
  public Optional<Instant> firstRegistration(String id) {
    return now.firstRegistration(id);
  }

  @Override
  public Optional<Registration> registration(String id) {
    return now.history(id).last(then);
  }

  @Override
  public AgentEnd end(String id) {
    return now.history(id).end(then, agent(id).isPresent());
  }

  @Override
  public ErrorDetail errorDetail(String id, Instant at) {
    return now.history(id).errorDetail(at.isBefore(then) ? at : then);
  }

  @Override
  public ErrorDetail printed(String id, Instant at) {
    return now.printed(id, at.isBefore(then) ? at : then);
  }

  @Override
  public Optional<AgentActivity> activity(String id) {
    Optional<Registration> held = now.history(id).registration(then);
    return agent(id).flatMap(agent -> held.map(it -> now.activities(id).asOf(then, agent, it)));
  }

  @Override
  public List<Moment> moments(String id) {
    return now.history(id)
        .registration(then)
        .map(held -> now.activities(id).momentsAsOf(then, id, held))
        .orElse(List.of());
  }

  @Override
  public Optional<Sampled> sample(String id) {
    return now.history(id)
        .registration(then)
        .flatMap(held -> now.activities(id).sample(id, held, then));
  }

  @Override
  public Optional<Sampled> sampleAtEnd(String id) {
    return now.sampleBeforeEnd(id, then);
  }

  @Override
  public List<AgentExit> exits(String id) {
    return now.exits(id).stream().filter(it -> !it.ended().isAfter(then)).toList();
  }

  @Override
  public boolean isPhase(Scope where, String syncId) {
    return now.isPhase(where, syncId);
  }

  @Override
  public boolean wasCreatedByWaiter(Scope where, String id) {
    return now.wasCreatedByWaiter(where, id);
  }

  @Override
  public boolean isStopped(AgentInfo agent) {
    return false;
  }

  @Override
  public Set<String> names() {
    return now.names();
  }

  @Override
  public List<AgentInfo> proposing() {
    return List.of();
  }

  @Override
  public List<Problem> problems() {
    return now.problems();
  }
}
