package io.agentsync.internal.registry;

import io.agentsync.model.ErrorDetail;
import java.time.Instant;
import java.util.Optional;

/**
 * How one registration of an agent has ended, or that it has not. {@link RegistrationPeriod}
 * decides this, and {@code EndingKind} whether it counts as a stop or a crash.
 */
public sealed interface Ending {

  /** Returns whether the agent has failed or died. Passing on the failure of a wait is neither. */
  default boolean isFailure() {
    return this instanceof Failed || this instanceof Died;
  }

  /** Returns whether a program has ended without reaching its end, or an error of its own. */
  default boolean isCutShort() {
    return this instanceof Stopped || this instanceof Died;
  }

  /** Returns whether the agent has failed, or may be about to. */
  default boolean needsAttention() {
    return isFailure();
  }

  /**
   * The agent is still registered, and is not known to have ended.
   *
   * @param reportsError whether it has the status {@code ERROR}, from which it may recover
   * @param silent whether it has stopped sending heartbeats
   */
  record Running(boolean reportsError, boolean silent) implements Ending {

    @Override
    public boolean needsAttention() {
      return reportsError || silent;
    }
  }

  /** The agent has left without an error, which includes an ordinary agent that was stopped. */
  record Finished() implements Ending {}

  /**
   * A job's program was stopped before its end. Only {@link RegistrationPeriod#endingOfProgram} can
   * tell.
   */
  record Stopped(Instant at) implements Ending {}

  /**
   * The agent has thrown an exception, or has reported an error as its last act.
   *
   * @param thrown the exception, if the agent was deregistered with one
   * @param action what the agent has reported otherwise, such as {@code exit code 3}
   */
  record Failed(
      Instant at, Optional<AgentFailure> thrown, Optional<String> action, ErrorDetail detail)
      implements Ending {

    /** Returns whether the failure is an exception, as opposed to an exit code or a status. */
    public boolean isException() {
      return thrown.isPresent() || detail.rootException().isPresent();
    }

    /** Returns the error that a command has printed. An exception's own text includes its root. */
    public Optional<String> printed() {
      return isException() ? Optional.empty() : detail.errorLine();
    }

    /** Returns the most telling line that is known of the error. */
    public Optional<String> error() {
      return thrown.map(AgentFailure::error).or(detail::errorLine).or(() -> action);
    }
  }

  /** The agent has thrown only because its own wait had failed. */
  record PassedOn(Instant at, AgentFailure thrown) implements Ending {}

  /**
   * The agent's process has ended without recording anything.
   *
   * @param action what the agent was doing
   */
  record Died(Optional<String> action) implements Ending {}
}
