package io.agentsync.internal.diagnosis;

import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import java.util.Optional;

/** Rules for an agent that is running, or may be, but has not arrived. */
final class RunningAgentRules {

  private RunningAgentRules() {}

  /** Applies if the agent's process is suspended, for example by Ctrl-Z. */
  static Optional<Absence> suspended(MissingAgent agent) {
    return agent
        .registered()
        .filter(agent.at().registry()::isStopped)
        .map(info -> Absence.error(agent.cause(CauseKind.STOPPED, info)));
  }

  /** Applies if the agent has asked a person for a permission or an answer. */
  static Optional<Absence> needsPerson(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.needs().isPresent())
        .map(
            info ->
                new Absence(
                    agent
                        .cause(CauseKind.NEEDS_PERSON, info)
                        .with(Fact.TEXT, info.needs())
                        .with(Fact.SINCE, info.needsSince()),
                    agent.here().arrived().isEmpty() ? Severity.INFO : Severity.ERROR));
  }

  /** Applies if the agent has sent no heartbeat for so long that it is suspect. */
  static Optional<Absence> silent(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.liveness() == Liveness.SUSPECT)
        .map(info -> Absence.warning(agent.cause(CauseKind.SILENT, info)));
  }

  /** Applies if the agent has missed a few heartbeats, which is no reason for an alarm yet. */
  static Optional<Absence> heartbeatIsLate(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.liveness() == Liveness.LATE)
        .map(info -> Absence.info(agent.cause(CauseKind.SILENT, info)));
  }

  /** Applies to any other registered agent. */
  static Optional<Absence> running(MissingAgent agent) {
    return agent
        .registered()
        .map(
            info ->
                Absence.info(
                    agent.cause(CauseKind.BUSY, info).with(Fact.BEGAN, info.registeredAt())));
  }

  /** Applies if the agent is not registered, but has used a sync point. */
  static Optional<Absence> seenElsewhere(MissingAgent agent) {
    return agent
        .lastWait()
        .map(
            seen ->
                Absence.info(
                    agent
                        .cause(CauseKind.BUSY)
                        .with(Fact.POINT, seen.syncId())
                        .with(Fact.SINCE, seen.at())));
  }
}
