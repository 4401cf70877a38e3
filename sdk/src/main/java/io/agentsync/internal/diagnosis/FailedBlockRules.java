package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.Facts.AgentEnd;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.model.CauseKind;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Rules for an agent whose block has thrown an exception. */
public final class FailedBlockRules {

  private FailedBlockRules() {}

  /**
   * Returns the cause that blames an agent for the exception of its block. It names a sync point
   * only if the exception was passed on from there.
   *
   * @param action what the agent last reported doing
   */
  public static CauseFacts cause(
      String agent, AgentFailure failure, Instant at, Optional<String> action) {
    return CauseFacts.of(CauseKind.FAILED, Set.of(agent))
        .with(Fact.TEXT, failure.error())
        .with(Fact.POINT, failure.passedOn())
        .with(Fact.SINCE, at)
        .with(Fact.ACTION, action);
  }

  /** Applies if the agent's block has thrown an exception of its own. */
  static Optional<Absence> threw(MissingAgent agent) {
    return failedEnd(agent)
        .filter(end -> end.thrown().orElseThrow().passedOn().isEmpty())
        .map(end -> Absence.error(cause(agent, end)));
  }

  /**
   * Applies if the agent's block has thrown because its own wait failed. The cause of that wait is
   * the cause here too, unless the agents that it blames have come back.
   */
  static Optional<Absence> passedOn(MissingAgent agent) {
    return failedEnd(agent)
        .map(end -> Absence.error(original(agent, end).orElseGet(() -> cause(agent, end))));
  }

  private static Optional<CauseFacts> original(MissingAgent agent, AgentEnd end) {
    Optional<String> point = end.thrown().orElseThrow().passedOn();
    return agent
        .lastWait()
        .filter(seen -> point.equals(Optional.of(seen.syncId())))
        .flatMap(
            seen ->
                seen.endBy(agent.horizon())
                    .flatMap(
                        failed ->
                            seen.causeOfEnd().filter(cause -> stillHolds(cause, failed, agent))));
  }

  private static boolean stillHolds(CauseFacts cause, End failed, MissingAgent agent) {
    return cause.agents().stream()
        .noneMatch(
            culprit ->
                agent.here().arrived().contains(culprit)
                    || agent.other(culprit).startedAfter(failed.due()));
  }

  /** Returns how the agent has ended, if that was a failure that concerns this wait. */
  private static Optional<AgentEnd> failedEnd(MissingAgent agent) {
    if (agent.registered().isPresent()) {
      return Optional.empty();
    }
    Optional<String> run = agent.here().run();
    AgentEnd end = agent.at().registry().end(agent.id());
    return end.departed()
        .filter(time -> end.thrown().filter(it -> it.run().equals(run)).isPresent())
        .filter(time -> run.isPresent() || !time.isBefore(agent.waitBegan()))
        .filter(time -> agent.lastSighting().filter(it -> it.at().isAfter(time)).isEmpty())
        .map(time -> end);
  }

  private static CauseFacts cause(MissingAgent agent, AgentEnd end) {
    return cause(
        agent.id(), end.thrown().orElseThrow(), end.departed().orElseThrow(), end.action());
  }
}
