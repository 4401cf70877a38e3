package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.text.ExitCodes;
import java.util.Optional;

/**
 * Whether an agent's ending was a stop, a crash or a passed-on failure. An {@link Ending} says what
 * has happened, and this class says what that counts as, for the health check, the diagnosis, the
 * statistics and the outcome of a job alike.
 */
public enum EndingKind {
  /** The agent is running, was handed to another process, or has died while it was idle. */
  NONE,
  /** The agent has left by itself, without an error. */
  SUCCESS,
  /** The agent was told to stop. */
  STOP,
  /**
   * The agent has thrown only because its own wait had failed. A command never ends this way,
   * because its exit code does not say why it has failed.
   */
  PASSED_ON,
  /**
   * Outside a job or run, the agent's own thread has called {@code System.exit}. The code is
   * unknown, so this is a crash only if it keeps happening.
   */
  EXIT,
  /** The agent has failed with an error of its own, or has died. */
  CRASH;

  /**
   * Classifies the end of a registration.
   *
   * @param info the agent as it is now, if it is registered
   */
  public static EndingKind of(RegistrationPeriod period, Optional<AgentInfo> info) {
    Ending ending = period.ending(info);
    Registration last = period.last();
    Change end = period.end().orElse(null);
    if (last.stopped()) {
      return STOP;
    }
    if (end != null) {
      return end.registration().isPresent() ? NONE : ofDeregistration(last, end);
    }
    if (ending instanceof Ending.Finished) {
      return SUCCESS;
    }
    boolean wasIdle = last.status() == AgentStatus.INACTIVE;
    return ending.isFailure() && !wasIdle ? ofLastStatus(last) : NONE;
  }

  /** Classifies the record with which an agent has left the registry. */
  public static EndingKind ofDeregistration(Registration last, Change end) {
    if (end.failure().isPresent()) {
      return of(end.failure().get());
    }
    if (end.stop().isEmpty()) {
      return SUCCESS;
    }
    return end.stop().get().exited() && last.run().isEmpty() ? EXIT : STOP;
  }

  /** Classifies the exception with which an agent has left the registry. */
  public static EndingKind of(AgentFailure thrown) {
    return thrown.passedOn().isPresent() ? PASSED_ON : CRASH;
  }

  /** Classifies an agent that is known to have ended, but has stayed registered. */
  public static EndingKind ofLastStatus(Registration last) {
    if (last.stopped() || mayBeUnrecordedStop(last)) {
      return STOP;
    }
    return last.hasPassedOn() ? PASSED_ON : CRASH;
  }

  /**
   * In a job or run, {@code exec} records a stop like a failure, so only the exit code can
   * tell. A member of {@code phases}, which its session holds, records every stop as one.
   */
  private static boolean mayBeUnrecordedStop(Registration last) {
    return last.run().isPresent()
        && last.session().isEmpty()
        && last.status() == AgentStatus.ERROR
        && last.action()
            .flatMap(StoredReasons::exitCode)
            .filter(ExitCodes::isRequestToStop)
            .isPresent();
  }
}
