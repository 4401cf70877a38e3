package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts.AgentEnd;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.ErrorClue;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.rules.Sightings.Sighting;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.ProcessEvidence;
import java.time.Instant;
import java.util.Optional;

/** Rules for an agent that has died, failed or left. */
final class EndedAgentRules {

  private EndedAgentRules() {}

  /** Applies if the agent has reported an error, or its command has ended with one. */
  static Optional<Absence> failed(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.status() == AgentStatus.ERROR)
        .map(info -> agent.error(failure(agent, info)));
  }

  private static Reason failure(MissingAgent agent, AgentInfo info) {
    AgentEnd end = agent.at().registry().end(agent.id());
    Optional<String> error = info.lastAction();
    LastSign sign =
        LastSign.of(info)
            .withStart(info.registeredAt())
            .withTime(end.failed().orElse(info.lastSeen()))
            .withAction(end.action().filter(text -> !error.orElse("").equals(text)));
    ErrorDetail detail = agent.at().registry().errorDetail(agent.id(), Instant.MAX);
    Optional<Long> code = error.flatMap(StoredReasons::exitCode);
    if (code.isPresent()) {
      return new Exited(
          code.get(),
          sign.withStall(LastStall.ofExit(agent, code.get())),
          leftRunning(agent),
          detail);
    }
    return info.liveness() == Liveness.DEAD
        ? new Died(error, sign, leftRunning(agent), ErrorClue.of(detail))
        : new Failed(error, sign, ErrorClue.of(detail));
  }

  /** Describes the processes that the agent's command left running when it failed. */
  private static Optional<String> leftRunning(MissingAgent agent) {
    return agent
        .at()
        .registry()
        .activity(agent.id())
        .flatMap(AgentActivity::processes)
        .filter(ProcessEvidence::detached)
        .map(ProcessEvidence::describe);
  }

  /** Applies if the agent is registered, and its process is proven dead. */
  static Optional<Absence> died(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.liveness() == Liveness.DEAD)
        .map(
            info ->
                agent.error(
                    new Died(
                        agent.at().registry().printed(agent.id(), Instant.MAX).errorLine(),
                        LastSign.of(info).withStall(LastStall.ofDeath(agent)),
                        Optional.empty())));
  }

  /** Applies if an unregistered agent was killed while it was waiting at another sync point. */
  static Optional<Absence> diedElsewhere(MissingAgent agent) {
    return placeOfDeath(agent)
        .filter(seen -> agent.registered().isEmpty())
        .map(seen -> agent.error(Died.silently(seen.sign())));
  }

  /** Returns the agent's last arrival, if the process that made it has died. */
  static Optional<Sighting> placeOfDeath(MissingAgent agent) {
    return agent
        .lastSighting()
        .filter(
            seen ->
                Optional.ofNullable(agent.points().get(seen.syncId()))
                    .filter(there -> there.died().contains(agent.id()))
                    .isPresent());
  }

  /** Applies if the agent was deregistered, and has not been seen since. */
  static Optional<Absence> left(MissingAgent agent) {
    if (agent.registered().isPresent()) {
      return Optional.empty();
    }
    AgentEnd end = agent.at().registry().end(agent.id());
    // The library delivers for the workers that it runs, whether they return or throw.
    boolean stopped =
        end.departed().isPresent()
            && end.thrown().isEmpty()
            && agent
                .at()
                .registry()
                .assignment(agent.id())
                .flatMap(Assignment::gather)
                .equals(Optional.of(agent.here().syncId()));
    return end.departed()
        .filter(time -> agent.lastSighting().filter(it -> it.at().isAfter(time)).isEmpty())
        .map(
            time ->
                agent.warning(
                    new Left(
                        LastSign.NONE
                            .withTime(time)
                            .withAction(end.action())
                            .withStall(LastStall.ofDeparture(agent)),
                        stopped)));
  }
}
