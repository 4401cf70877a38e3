package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.PassedOn;
import io.agentsync.internal.diagnosis.reason.ErrorClue;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.Start;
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

  /** Returns the exception with which the agent's block has ended in this run. */
  static Optional<Absence> thrown(MissingAgent agent) {
    Start last = agent.at().departed(agent.id()).orElse(null);
    if (last == null) {
      return Optional.empty();
    }
    return last.thrown()
        .filter(it -> it.run().equals(agent.here().run()))
        .map(it -> Absence.error(cause(agent.id(), it, last.lastSign(), last.actionBeforeError())));
  }

  /** Applies if the agent's block has thrown an exception of its own. */
  static Optional<Absence> threw(MissingAgent agent) {
    return duringThisWork(agent).filter(it -> it.reason() instanceof Failed);
  }

  /**
   * Applies if the agent's block has thrown because its own wait failed, or if its command has
   * exited right after such a wait in this run. The cause of that wait is the cause here too,
   * unless the agents that it blames have come back.
   */
  static Optional<Absence> passedOn(MissingAgent agent) {
    Optional<Absence> thrown = duringThisWork(agent);
    Reason own =
        thrown.or(() -> EndedAgentRules.failedOrDied(agent)).map(Absence::reason).orElse(null);
    // In a run, a restarted agent gets the outcome of its earlier wait without arriving again.
    return agent
        .past()
        .lastWait()
        .filter(seen ->
            own instanceof Exited exit
                ? exit.code() == FAILED_WAIT
                    && agent.here().run().isPresent()
                    && !seen.syncId().equals(agent.here().syncId())
                    && Present.follows(exit.sign(), seen)
                : own instanceof PassedOn && own.sign().point().equals(Optional.of(seen.syncId())))
        .flatMap(seen ->
            seen.endBy(agent.horizon())
                .flatMap(end ->
                    agent.causeOfEnd(seen).filter(it -> agent.present().stillHolds(it, end))))
        .map(Absence::error)
        .or(() -> thrown);
  }

  private static Optional<Absence> duringThisWork(MissingAgent agent) {
    return thrown(agent)
        .filter(it ->
            agent
                .present()
                .concernsThisWait(it.endedAt().orElseThrow(), it.reason() instanceof PassedOn));
  }
}
