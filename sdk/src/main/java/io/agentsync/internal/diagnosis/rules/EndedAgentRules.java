package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.SessionProcess;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.EndedAgent.PassedOn;
import io.agentsync.internal.diagnosis.reason.ErrorClue;
import io.agentsync.internal.diagnosis.reason.Guess;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.diagnosis.text.OtherAgentsText;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Liveness;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.report.FailureOrigin;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Rules for an agent that has died, failed or left. */
public final class EndedAgentRules {

  private EndedAgentRules() {}

  /**
   * Returns the agent's own recorded failure or death, unless that belongs to another run, or to an
   * earlier attempt of its gather.
   */
  static Optional<Absence> failure(MissingAgent agent) {
    Optional<Absence> failure = failedOrDied(agent).or(() -> FailedBlockRules.thrown(agent));
    if (failure.isEmpty()
        || GatherRules.endedInEarlierAttempt(agent).isPresent()
        || GatherRules.endedInAnotherRun(agent).isPresent()) {
      return Optional.empty();
    }
    return failure;
  }

  /** Returns whether an agent has thrown the exception of its own wait, and none of its own. */
  static boolean hasPassedOn(MissingAgent agent, Reason failure) {
    Optional<Registration> last = agent.at().registry().registration(agent.id());
    return (failure instanceof PassedOn
            || last.filter(it -> FailureOrigin.of(it.detail()) == FailureOrigin.FAILED_WAIT)
                .isPresent())
        && Stream.of(SyncFailedException.class, GatherFailedException.class)
            .anyMatch(it -> failure.gist().contains(it.getName()));
  }

  /** Returns a note on an end that the cause does not rest on, as the agent may have continued. */
  static Optional<Text> earlierEnd(MissingAgent agent, Reason cause) {
    AgentInfo outdated = agent.past().registered().orElse(null);
    if (outdated != null
        && outdated.status() == AgentStatus.ERROR
        && outdated.lastSeen().isAfter(agent.waitBegan())
        && agent.registered().isEmpty()) {
      return Optional.of(OtherAgentsText.earlierEnd(agent.id(), outdated.lastAction()));
    }
    Optional<LastSeen> wait =
        cause.kind() == CauseKind.GONE_ON ? agent.lastWait() : Optional.empty();
    return wait.filter(it -> agent.processAt(it).state() == LastProcess.KILLED)
        .map(it -> OtherAgentsText.earlierEnd(agent.id(), Optional.empty()));
  }

  /**
   * Applies if a registered agent has reported an error, or its process is proven dead. An agent
   * that has arrived since it reported {@code ERROR}, and has thrown nothing, is {@code FAILED}
   * too. The cause then gives that arrival, and the command that clears the status.
   */
  static Optional<Absence> failedOrDied(MissingAgent agent) {
    return agent
        .registered()
        .filter(Facts::hasFailed)
        .map(info ->
            agent.error(
                info.status() == AgentStatus.ERROR ? error(agent, info) : death(agent, info)));
  }

  private static Reason error(MissingAgent agent, AgentInfo info) {
    Optional<Start> start = agent.lastStart();
    Optional<String> error = info.lastAction();
    LastSign sign =
        LastSign.of(info)
            .withStart(info.registeredAt())
            .withTime(start.flatMap(Start::failedAt).orElse(info.lastSeen()))
            .withAction(
                start
                    .flatMap(Start::actionBeforeError)
                    .filter(text -> !error.orElse("").equals(text)));
    ErrorDetail detail = agent.at().registry().errorDetail(agent.id(), Instant.MAX);
    Optional<Long> code = error.flatMap(AgentFailure::exitCode);
    Optional<String> diedAt = withdrawnAsDead(agent).map(LastSeen::syncId);
    if (code.isPresent()) {
      return new Exited(
          code.get(),
          sign.withStall(LastStall.ofExit(agent, code.get())).withPoint(diedAt),
          leftRunning(agent),
          detail);
    }
    return info.liveness() == Liveness.DEAD
        ? new Died(error, sign.withPoint(diedAt), leftRunning(agent), ErrorClue.of(detail), false)
        : new Failed(error, sign, ErrorClue.of(detail), arrivalSinceError(agent, detail));
  }

  /** An execution that has thrown cannot recover, although its cleanup may still arrive. */
  private static Optional<String> arrivalSinceError(MissingAgent agent, ErrorDetail detail) {
    if (detail.rootException().isPresent()) {
      return Optional.empty();
    }
    return agent.lastStart().map(Start::lastStatus).stream()
        .flatMap(agent::arrivalsAfter)
        .filter(seen -> seen.workerOf().isEmpty())
        .findFirst()
        .filter(seen -> !seen.reportsFailureOf(agent.id()))
        .map(LastSeen::syncId);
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

  private static Reason death(MissingAgent agent, AgentInfo info) {
    Facts.Registry registry = agent.at().registry();
    Optional<String> session = registry.registration(agent.id()).flatMap(Registration::session);
    return new Died(
        registry.printed(agent.id(), Instant.MAX).errorLine(),
        agent
            .sign(info)
            .withStall(LastStall.ofDeath(agent))
            .withPoint(withdrawnAsDead(agent).map(LastSeen::syncId)),
        Optional.empty(),
        ErrorClue.NONE,
        session.filter(it -> registry.processOf(it).hasEndedItsSession()).isPresent());
  }

  /** Applies to a death that was found only after the wait had ended. */
  static Optional<Guess> mayHaveDiedLater(MissingAgent agent, Reason own) {
    return own instanceof Died && agent.at().registry().mayHaveDiedLater(agent.id())
        ? Optional.of(Guess.Kind.DIED_LATER.about(""))
        : Optional.empty();
  }

  /** Returns the agent's last arrival, if another process has withdrawn it as dead (SP-26). */
  private static Optional<LastSeen> withdrawnAsDead(MissingAgent agent) {
    return agent
        .lastSeen()
        .filter(seen -> seen.isDeathOf(agent.id()))
        .filter(seen -> agent.present().mayHaveDiedInThisStart(seen));
  }

  /** Applies if an unregistered agent was killed while it was waiting, here or elsewhere. */
  static Optional<Absence> diedWaiting(MissingAgent agent) {
    return placeOfDeath(agent)
        .or(() -> withdrawnAsDead(agent))
        .filter(seen -> agent.registered().isEmpty())
        .map(seen -> agent.error(Died.silently(seen.sign())));
  }

  /** Returns the agent's last arrival, if its process has died and no other has registered. */
  static Optional<LastSeen> placeOfDeath(MissingAgent agent) {
    return agent
        .lastSeen()
        .filter(seen ->
            Optional.ofNullable(agent.points().get(seen.syncId()))
                .filter(there -> there.died().contains(agent.id()))
                .isPresent());
  }

  /** Applies if the agent was deregistered, and has not arrived since. */
  static Optional<Absence> left(MissingAgent agent) {
    Start start = agent.at().departed(agent.id()).orElse(null);
    if (start == null) {
      return Optional.empty();
    }
    Instant left = start.leftAt().orElseThrow();
    LastSign sign =
        LastSign.NONE
            .withTime(left)
            .withAction(start.actionBeforeError())
            .withStall(LastStall.ofDeparture(agent));
    boolean removed = start.end().filter(Change::byAnother).isPresent();
    Optional<Reason> failure = removed ? failureBeforeRemoval(agent, start) : Optional.empty();
    if (failure.isPresent()) {
      return Optional.of(
          agent.present().ranEarlier(left)
              ? agent.warning(new Left(sign, Left.How.FINISHED, 0))
              : agent.error(failure.get()));
    }

    Optional<Generation> arrived =
        agent.seenHere().flatMap(LastSeen::generation).filter(it -> !it.open());
    boolean normally = start.thrown().isEmpty() && start.failedAt().isEmpty();
    Left reason = new Left(sign);
    if (LastStall.isStop(start, agent.here().syncId())) {
      reason = new Left(sign, Left.How.STOPPED, 0);
    } else if (normally && sign.stall().isEmpty() && agent.present().ranEarlier(left)) {
      reason = new Left(sign, Left.How.FINISHED, 0);
    } else if (start.ending() instanceof Ending.Stopped) {
      reason = new Left(sign, Left.How.INTERRUPTED, 0);
    } else if (removed && start.last().session().isPresent()) {
      // A Java agent that has finished deregisters itself.
      reason = new Left(sign);
    } else if (arrived.isPresent()) {
      reason =
          new Left(
              sign, Left.How.AFTER_ARRIVING, agent.at().isPhase() ? 0 : arrived.get().number());
    } else if (agent
        .seenHere()
        .flatMap(LastSeen::generation)
        .flatMap(it -> it.left(agent.id()))
        .isPresent()) {
      reason = new Left(sign, Left.How.AFTER_WITHDRAWING, 0);
    }
    return Optional.of(agent.warning(reason));
  }

  /** Returns the reason for a failure that is an exit code or a status. */
  public static Reason reported(Ending.Failed failed, LastSign sign) {
    return failed.exitCode().isPresent()
        ? new Exited(failed.exitCode().get(), sign, Optional.empty(), failed.detail())
        : new Failed(failed.action(), sign, ErrorClue.of(failed.detail()));
  }

  /** Returns how an agent had died or failed, before an operator or a cleanup deregistered it. */
  private static Optional<Reason> failureBeforeRemoval(MissingAgent agent, Start start) {
    Registration last = start.last();
    SessionProcess process =
        last.evidenceSession().map(agent.at().registry()::processOf).orElse(SessionProcess.UNKNOWN);
    LastSign sign =
        LastSign.NONE
            .withProcess(last.process().map(AgentProcess::label).or(process::label))
            .withAction(start.actionBeforeError());
    Ending.Failed failed = start.reportedError().orElse(null);
    if (failed != null) {
      return Optional.of(reported(failed, sign.withTime(start.failedAt().orElseThrow())));
    }
    return agent.at().registry().wasKilled(last)
        ? Optional.of(Died.silently(sign))
        : Optional.empty();
  }
}
