package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts.AgentEnd;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.PassedOn;
import io.agentsync.internal.diagnosis.reason.ErrorClue;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Rules for an agent whose block has thrown an exception, or whose command has passed on a
 * failure.
 */
public final class FailedBlockRules {

  /** The exit code of {@code sync-diag} after a failed wait, and of most uncaught exceptions. */
  public static final int FAILED_WAIT = 1;

  private FailedBlockRules() {}

  /**
   * Returns the cause that blames an agent for the exception of its block. It names a sync point
   * only if the exception was passed on from there.
   *
   * @param action what the agent last reported doing
   */
  public static RootCause cause(
      String agent, AgentFailure failure, Instant at, Optional<String> action) {
    LastSign sign = LastSign.seen(Optional.of(at), failure.passedOn()).withAction(action);
    Optional<String> error = Optional.of(failure.error());
    return RootCause.of(
        failure.passedOn().isPresent()
            ? new PassedOn(error, sign)
            : new Failed(error, sign, ErrorClue.of(failure.detail())),
        Set.of(agent));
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

  /**
   * Applies if the agent's command has exited with an error right after its wait elsewhere in this
   * run failed. Like an exception, that counts throughout the run.
   */
  static Optional<Absence> exitedAfterItsWait(MissingAgent agent) {
    Absence own = EndedAgentRules.failed(agent).orElse(null);
    if (own == null || !(own.reason() instanceof Exited exited) || agent.here().run().isEmpty()) {
      return Optional.empty();
    }
    return agent
        .lastWait()
        .filter(
            seen ->
                !seen.syncId().equals(agent.here().syncId())
                    && exited.code() == FAILED_WAIT
                    && follows(exited.sign(), seen))
        .flatMap(seen -> lastingCause(agent, seen))
        .map(Absence::error);
  }

  /** Returns whether a command has ended soon after a wait of its own had failed. */
  public static boolean follows(LastSign exit, LastSeen wait) {
    End end = wait.endBy(Instant.MAX).orElse(null);
    return end != null
        && !end.outcome().success()
        && exit.began().filter(wait.at()::isBefore).isEmpty()
        && exit.at()
            .filter(
                at -> !at.isBefore(end.due()) && at.isBefore(end.due().plus(MissingAgent.REACTION)))
            .isPresent();
  }

  private static Optional<RootCause> original(MissingAgent agent, AgentEnd end) {
    Optional<String> point = end.thrown().orElseThrow().passedOn();
    return agent
        .lastWait()
        .filter(seen -> point.equals(Optional.of(seen.syncId())))
        .flatMap(seen -> lastingCause(agent, seen));
  }

  private static Optional<RootCause> lastingCause(MissingAgent agent, LastSeen wait) {
    return wait.endBy(agent.horizon())
        .flatMap(failed -> wait.causeOfEnd().filter(cause -> stillHolds(cause, failed, agent)));
  }

  private static boolean stillHolds(RootCause cause, End failed, MissingAgent agent) {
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
        .filter(
            time ->
                run.isPresent()
                    || !time.isBefore(agent.waitBegan())
                    || hasLeftItsPartners(agent, end, time))
        .filter(time -> agent.lastSeen().filter(it -> it.at().isAfter(time)).isEmpty())
        .map(time -> end);
  }

  /**
   * Outside runs, an exception from before a wait may belong to other work, unless its partners are
   * the same.
   */
  private static boolean hasLeftItsPartners(MissingAgent agent, AgentEnd end, Instant threw) {
    if (agent.at().gather().isPresent() || end.thrown().orElseThrow().passedOn().isPresent()) {
      return false;
    }
    return agent.at().registry().isPhase(Scope.NONE, agent.here().syncId())
        || agent.here().arrived().stream()
            .map(agent::other)
            .anyMatch(it -> it.registered().isPresent() && !it.startedAfter(threw));
  }

  private static RootCause cause(MissingAgent agent, AgentEnd end) {
    return cause(
        agent.id(), end.thrown().orElseThrow(), end.departed().orElseThrow(), end.action());
  }
}
