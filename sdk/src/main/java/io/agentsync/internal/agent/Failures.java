package io.agentsync.internal.agent;

import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.sampling.UserFrames;
import io.agentsync.internal.session.WaitTimeouts;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.FailureOrigin;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Throwables;
import java.util.Objects;
import java.util.Optional;

/** Classifies and describes the exceptions that an agent's own code throws. */
public final class Failures {

  /** Keeps a long exception message from flooding the registry and its reports. */
  public static final int LONGEST_TEXT = 1000;

  private Failures() {}

  public interface Step {
    void run() throws Exception;
  }

  /** What it means for an agent if code other than the library interrupts it. */
  public enum Interrupt {
    /** Its launcher is stopping it, and may start it again. */
    STOPS,
    /** No launcher would start it again, so its lead has to be told. */
    FAILS
  }

  /**
   * Decides whether an agent that has thrown an exception was stopped, or has failed (R-6, JOB-6).
   * Call it on the agent's thread.
   *
   * @param toldToStop whether the library had stopped the agent
   */
  static boolean isStop(Throwable thrown, boolean toldToStop, Scope scope, Interrupt interrupt) {
    return toldToStop
        || isCancellation(thrown, scope)
        || (interrupt == Interrupt.STOPS && isInterrupt(thrown));
  }

  /** Returns whether the current thread, which has thrown the exception, was interrupted. */
  public static boolean isInterrupt(Throwable thrown) {
    return Thread.currentThread().isInterrupted() || wrapsInterrupt(thrown);
  }

  /** Ignores the causes of a future's wrapper, because another thread has thrown them. */
  static boolean wrapsInterrupt(Throwable thrown) {
    return Throwables.chain(thrown).stream()
        .takeWhile(it -> !FutureResults.isWrapper(it))
        .anyMatch(InterruptedException.class::isInstance);
  }

  /** Returns whether a wait has ended because the agent's own job was canceled. */
  private static boolean isCancellation(Throwable thrown, Scope scope) {
    return scope.isJob()
        && find(SyncFailedException.class, thrown)
            .map(SyncFailedException::result)
            .filter(SyncResult::canceled)
            .flatMap(SyncResult::cause)
            .filter(cause -> cause.run().equals(scope.run()))
            .isPresent();
  }

  /** Returns the wait whose failure an exception passes on. */
  static Optional<SyncResult> failedWait(Throwable thrown) {
    return find(SyncFailedException.class, thrown).map(SyncFailedException::result);
  }

  /** Describes the exception of a block. */
  public static AgentFailure ofBlock(Throwable thrown, Optional<String> run) {
    if (thrown instanceof CommandFailure command && command.failure().exitCode().isPresent()) {
      String exit = AgentFailure.exitAction(command.failure().exitCode().get());
      return new AgentFailure(exit, run, Optional.empty(), command.detail(), true);
    }
    Optional<SyncFailedException> failed = find(SyncFailedException.class, thrown);
    Optional<SyncResult> wait = failed.map(SyncFailedException::result);
    // The message of a failed wait includes advice, which would pile up along a chain of agents.
    String error =
        failed
            .map(it -> ownPart(thrown, it) + summary(it.result()))
            .orElseGet(() -> Throwables.withRoot(thrown));
    return new AgentFailure(
        FreeText.toStore(error, LONGEST_TEXT), run, wait.map(SyncResult::syncId), ofAgent(thrown));
  }

  /** Returns the root exception and its place. A failed wait has its own cause instead. */
  public static ErrorDetail detail(Throwable thrown) {
    return failedWait(thrown).isPresent()
        ? ErrorDetail.NONE
        : ErrorDetail.ofException(thrown, UserFrames.of(thrown));
  }

  /**
   * Like {@link #detail}, but always has the class, which tells a cleanup that the execution is
   * over.
   */
  static ErrorDetail ofExecution(Throwable thrown) {
    ErrorDetail detail = ofAgent(thrown);
    return detail.isEmpty() ? FailureOrigin.failedWait() : detail;
  }

  private static ErrorDetail ofAgent(Throwable thrown) {
    ErrorDetail detail = detail(thrown);
    return hasGivenUp(thrown) ? FailureOrigin.gaveUp(detail.frames()) : detail;
  }

  /** Returns whether an exception only says that a wait took too long for its caller. */
  static boolean hasGivenUp(Throwable thrown) {
    return WaitTimeouts.includes(Throwables.root(thrown));
  }

  /** Returns the class of an exception, and its message unless that repeats the wait's. */
  private static String ownPart(Throwable thrown, SyncFailedException wait) {
    String message = Objects.toString(thrown.getMessage(), "");
    boolean own = !message.isBlank() && !message.contains(Objects.toString(wait.getMessage(), ""));
    return thrown.getClass().getName() + ": " + (own ? message + "; " : "");
  }

  private static String summary(SyncResult failed) {
    return "its wait at %s ended with %s%s"
        .formatted(
            failed.syncId(),
            failed.outcome(),
            failed.cause().map(cause -> ": " + cause.message()).orElse(""));
  }

  /** Takes a step after a failure. If the step fails too, the first failure still prevails. */
  @SuppressWarnings("ReferenceEquality") // Only the same instance will do.
  public static void inSpiteOf(Throwable failure, Step step) {
    try {
      step.run();
    } catch (Throwable further) {
      if (further != failure) {
        failure.addSuppressed(further);
      }
    }
  }

  private static <T> Optional<T> find(Class<T> type, Throwable thrown) {
    return Throwables.chain(thrown).stream().filter(type::isInstance).map(type::cast).findFirst();
  }
}
