package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.AgentEnd;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.ErrorClue;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.ProcessEvidence;
import java.time.Instant;
import java.util.List;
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
  static Optional<LastSeen> placeOfDeath(MissingAgent agent) {
    return agent
        .lastSeen()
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
    Instant left = end.departed().orElse(null);
    if (left == null || agent.lastSeen().filter(it -> it.at().isAfter(left)).isPresent()) {
      return Optional.empty();
    }
    LastSign sign =
        LastSign.NONE
            .withTime(left)
            .withAction(end.action())
            .withStall(LastStall.ofDeparture(agent));
    Left.How how = Left.How.EARLY;
    if (end.thrown().isEmpty()) {
      Optional<String> gather =
          agent.at().registry().assignment(agent.id()).flatMap(Assignment::gather);
      // The library delivers for the workers that it runs, whether they return or throw.
      if (gather.equals(Optional.of(agent.here().syncId()))) {
        how = Left.How.STOPPED;
      } else if (end.failed().isEmpty() && sign.stall().isEmpty() && ranEarlier(agent, left)) {
        how = Left.How.FINISHED;
      }
    }
    return Optional.of(agent.warning(new Left(sign, how)));
  }

  /** Returns whether an agent that has left was started for other work than this wait. */
  private static boolean ranEarlier(MissingAgent agent, Instant left) {
    if (agent.at().gather().isPresent() || !left.isBefore(agent.waitBegan())) {
      return false;
    }
    Facts.Registry registry = agent.at().registry();
    List<MissingAgent> waiting = agent.here().arrived().stream().map(agent::other).toList();
    List<MissingAgent> notRestarted =
        waiting.stream()
            .filter(it -> !registry.hasRejoinedSinceWorkingWith(it.id(), agent.id()))
            .toList();
    if (notRestarted.stream()
        .anyMatch(it -> it.registered().isPresent() && !it.startedAfter(left))) {
      // It has dropped out of a team that is still running.
      return false;
    }
    Instant start = registry.lastStart(agent.id()).orElse(Instant.MAX);
    return notRestarted.size() < waiting.size()
        || left.isBefore(agent.waitBegan().minus(MissingAgent.SAME_JOB))
        || (waiting.stream().allMatch(it -> it.startedAfter(left))
            && agent.lastSeen().filter(it -> !it.at().isBefore(start)).isPresent());
  }
}
