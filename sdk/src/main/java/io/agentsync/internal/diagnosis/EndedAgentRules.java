package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.Facts.AgentEnd;
import io.agentsync.internal.diagnosis.Sightings.Sighting;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.ProcessEvidence;
import java.util.Optional;

/** Rules for an agent that has died, failed or left. */
final class EndedAgentRules {

  private static final String EXIT_CODE = "exit code ";

  private EndedAgentRules() {}

  /** Applies if the agent has reported an error, or its command has ended with one. */
  static Optional<Absence> failed(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.status() == AgentStatus.ERROR)
        .map(info -> Absence.error(failure(agent, info)));
  }

  private static CauseFacts failure(MissingAgent agent, AgentInfo info) {
    AgentEnd end = agent.at().registry().end(agent.id());
    Optional<String> code =
        info.lastAction()
            .filter(text -> text.matches(EXIT_CODE + "\\d+"))
            .map(text -> text.substring(EXIT_CODE.length()));
    boolean dead = info.liveness() == Liveness.DEAD || code.isPresent();
    return agent
        .cause(dead ? CauseKind.DIED : CauseKind.FAILED)
        .with(Fact.PROCESS, info.process())
        .with(Fact.BEGAN, info.registeredAt())
        .with(Fact.SINCE, end.failed().orElse(info.lastSeen()))
        .with(Fact.EXIT, code)
        .with(Fact.OBSERVED, leftRunning(agent))
        .with(Fact.TEXT, info.lastAction().filter(text -> code.isEmpty()))
        .with(Fact.ACTION, end.action().filter(text -> !info.lastAction().orElse("").equals(text)));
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
        .map(info -> Absence.error(agent.cause(CauseKind.DIED, info)));
  }

  /** Applies if an unregistered agent was killed while it was waiting at another sync point. */
  static Optional<Absence> diedElsewhere(MissingAgent agent) {
    return placeOfDeath(agent)
        .filter(seen -> agent.registered().isEmpty())
        .map(
            seen ->
                Absence.error(
                    agent
                        .cause(CauseKind.DIED)
                        .with(Fact.SINCE, seen.at())
                        .with(Fact.POINT, seen.syncId())));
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
    return end.departed()
        .filter(time -> agent.lastSighting().filter(it -> it.at().isAfter(time)).isEmpty())
        .map(
            time ->
                Absence.warning(
                    agent
                        .cause(CauseKind.LEFT)
                        .with(Fact.SINCE, time)
                        .with(Fact.ACTION, end.action())));
  }
}
