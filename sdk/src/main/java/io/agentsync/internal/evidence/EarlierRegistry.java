package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.Biography;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The registry as it was at an earlier time. A death has no time unless it was recorded, so an
 * agent also counts as dead if it has been killed, and has sent no heartbeat since then.
 */
final class EarlierRegistry implements Facts.Registry {
  private final AgentFacts now;
  private final Instant then;
  private final Map<String, Biography> biographies = new HashMap<>();

  /** Whether no agent was waiting any more. Then the same goes for every agent that is dead now. */
  private final boolean deserted;

  EarlierRegistry(AgentFacts now, Instant then, boolean deserted) {
    this.now = now;
    this.then = then;
    this.deserted = deserted;
  }

  @Override
  public Biography biography(String id) {
    return biographies.computeIfAbsent(id, _ -> now.biography(id).asOf(then));
  }

  @Override
  public Optional<AgentInfo> agent(String id) {
    return isDeadAndUnseen(id) ? now.agent(id) : biography(id).info();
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
        && registration(id).filter(Registration::showsDeath).isEmpty();
  }

  @Override
  public Optional<Instant> firstRegistration(String id) {
    return now.firstRegistration(id);
  }

  @Override
  public ErrorDetail printed(String id, Instant at) {
    return now.printed(id, at.isBefore(then) ? at : then);
  }

  @Override
  public Optional<AgentActivity> activity(String id) {
    Optional<Registration> held = biography(id).registration();
    return agent(id).flatMap(agent -> held.map(it -> now.activities(id).asOf(then, agent, it)));
  }

  @Override
  public List<Moment> moments(String id) {
    return biography(id)
        .registration()
        .map(held -> now.activities(id).momentsAsOf(then, id, held))
        .orElse(List.of());
  }

  @Override
  public Optional<Sampled> sample(String id) {
    return biography(id).registration().flatMap(held -> now.activities(id).sample(id, held, then));
  }

  @Override
  public Optional<Sampled> sampleAtEnd(String id) {
    return now.sampleBeforeEnd(biography(id), then);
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
  public Set<String> names() {
    return now.names();
  }

  @Override
  public List<Problem> problems() {
    return now.problems();
  }
}
