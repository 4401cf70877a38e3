package io.agentsync.internal.registry;

import io.agentsync.model.ErrorDetail;
import io.agentsync.model.report.FailureOrigin;
import java.time.Instant;
import java.util.Optional;

/** How one {@link Start} of an agent has ended, or that it has not. {@link Endings} decides. */
public sealed interface Ending {

  /** Returns the last time at which the start is known to have been running. */
  Instant at();

  /** Returns whether it counts as a crash, as in the table in {@code docs/reference/health.md}. */
  default boolean isCrash() {
    return switch (this) {
      case Died it -> !it.idle();
      case Failed it ->
          !it.mayBeStop() && !it.hasPassedOn() && !GuestDroppedException.isIn(it.detail());
      case Exited it -> !it.inRun();
      case Removed it -> it.failure().filter(Ending::isCrash).isPresent();
      case Running _, Finished _, Stopped _, PassedOn _, Replaced _ -> false;
    };
  }

  /** Returns whether the agent is down, because it has failed or died. */
  default boolean isFailure() {
    return this instanceof Failed || this instanceof Died;
  }

  /** Returns whether the agent has left before its code had returned, without an error. */
  default boolean isStop() {
    return this instanceof Stopped || this instanceof Exited;
  }

  /** Returns whether the start is over, and has left neither a failure nor a stop to deal with. */
  default boolean isDone() {
    return this instanceof Finished || this instanceof Removed || this instanceof Replaced;
  }

  /** Returns whether the start is over, and has left no failure to deal with. */
  default boolean isClean() {
    return isDone() || isStop();
  }

  /** Returns whether the agent has failed, or may be about to. */
  default boolean needsAttention() {
    return isFailure() || (this instanceof Running it && (it.reportsError() || it.silent()));
  }

  /**
   * The agent is still registered, and is not known to have ended.
   *
   * @param reportsError whether it has the status {@code ERROR}, from which it may recover
   * @param silent whether it has stopped sending heartbeats
   */
  record Running(Instant at, boolean reportsError, boolean silent) implements Ending {}

  /** The agent has left by itself, without an error. */
  record Finished(Instant at) implements Ending {}

  /** The agent was told to stop. */
  record Stopped(Instant at) implements Ending {}

  /**
   * The agent's own thread has called {@code System.exit}, with a code that Java does not reveal.
   *
   * @param inRun whether that was in a job or run, where it may stand for an ordinary stop
   */
  record Exited(Instant at, boolean inRun) implements Ending {}

  /** The agent has thrown only because its own wait had failed, and has left the registry. */
  record PassedOn(Instant at, AgentFailure thrown) implements Ending {}

  /**
   * The agent has thrown an exception, or has reported an error as its last act.
   *
   * @param thrown the exception, if the agent was deregistered with one
   * @param action what the agent has reported otherwise, such as {@code exit code 3}
   * @param mayBeStop whether that is the exit code of a stop, which {@code exec} records like a
   *     failure in a job or run
   */
  record Failed(
      Instant at,
      Optional<AgentFailure> thrown,
      Optional<String> action,
      ErrorDetail detail,
      boolean mayBeStop)
      implements Ending {

    /** Returns whether the failure is an exception, as opposed to an exit code or a status. */
    public boolean isException() {
      return thrown.isPresent() || detail.rootException().isPresent();
    }

    /** An execution outside a job stays registered, even if it has only passed on a failed wait. */
    boolean hasPassedOn() {
      return thrown.isEmpty() && FailureOrigin.of(detail) == FailureOrigin.FAILED_WAIT;
    }

    public Optional<Long> exitCode() {
      return action.flatMap(AgentFailure::exitCode);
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

  /**
   * The agent's process has ended without recording anything.
   *
   * @param action what the agent was doing
   * @param idle whether it was not working: it was a queued worker, or a program that had returned
   */
  record Died(Instant at, Optional<String> action, boolean idle) implements Ending {}

  /**
   * The agent was deregistered by another process, or after it had failed. That dismisses its
   * problems.
   *
   * @param failure the exception or the exit code with which it had stayed registered
   */
  record Removed(Instant at, Optional<Failed> failure) implements Ending {}

  /**
   * The agent has moved on to another run, or has lost its name without proof of a death.
   *
   * @param gone whether its process has ended by now, perhaps after a handover or with the code 0
   */
  record Replaced(Instant at, boolean gone) implements Ending {}
}
