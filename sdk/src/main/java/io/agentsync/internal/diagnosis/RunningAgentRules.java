package io.agentsync.internal.diagnosis;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.AgentInfo;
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

  /** Applies if there is a reason for an {@link Alarm} about the agent's progress. */
  static Optional<Absence> stuck(MissingAgent agent) {
    return Progress.of(agent)
        // If nothing but the pause is known, the missing heartbeats say more.
        .filter(it -> it.agent().liveness() != Liveness.SUSPECT || it.known().thread().isPresent())
        .flatMap(
            progress ->
                progress
                    .alarm()
                    .map(
                        alarm ->
                            new Absence(
                                alarm.addTo(
                                    withProgress(CauseKind.SILENT, agent, progress.agent())),
                                alarm.severity())));
  }

  /** Applies if the agent has sent no heartbeat for so long that it is suspect. */
  static Optional<Absence> silent(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.liveness() == Liveness.SUSPECT)
        .map(info -> Absence.warning(withProgress(CauseKind.SILENT, agent, info)));
  }

  /** Applies if the agent has missed a few heartbeats, which is no reason for an alarm yet. */
  static Optional<Absence> heartbeatIsLate(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.liveness() == Liveness.LATE)
        .map(info -> Absence.info(withProgress(CauseKind.SILENT, agent, info)));
  }

  /** Applies to any other registered agent. */
  static Optional<Absence> running(MissingAgent agent) {
    return agent.registered().map(info -> Absence.info(withProgress(CauseKind.BUSY, agent, info)));
  }

  /** Applies if the agent is not registered, but has used a sync point. */
  static Optional<Absence> seenElsewhere(MissingAgent agent) {
    return agent
        .lastWait()
        .map(
            seen -> {
              Activity activity =
                  Progress.isRecent(seen.at(), agent.at()) ? Activity.ADVANCING : Activity.UNKNOWN;
              return Absence.info(
                  activity
                      .addTo(agent.cause(CauseKind.BUSY))
                      .with(Fact.POINT, seen.syncId())
                      .with(Fact.SINCE, seen.at()));
            });
  }

  private static CauseFacts withProgress(CauseKind kind, MissingAgent agent, AgentInfo info) {
    CauseFacts cause = agent.cause(kind, info).with(Fact.BEGAN, info.registeredAt());
    return Progress.of(agent).map(it -> it.addTo(cause)).orElse(cause);
  }
}
