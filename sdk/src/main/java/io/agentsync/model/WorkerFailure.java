package io.agentsync.model;

import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Throwables;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Says why a gather has no result from one of its workers.
 *
 * @param kind what happened to the worker
 * @param message a description for people, truncated after 16,000 characters
 * @param exception the class name of the exception, if the worker threw one
 * @param exitCode the exit code, if the worker is a command that failed under {@code exec}
 * @param cause the evidence about a lost or missing worker, if any was recorded
 */
public record WorkerFailure(
    Kind kind,
    String message,
    Optional<String> exception,
    Optional<Integer> exitCode,
    Optional<Cause> cause) {

  private static final int LONGEST_MESSAGE = 16_000;

  /** What happened to a worker. */
  public enum Kind {
    /** The worker threw an exception, exited with an error, or reported a failure. */
    FAILED,
    /** The worker died or was deregistered without delivering anything. */
    LOST,
    /** The worker had not delivered anything when the gather ended. */
    MISSING,
    /** An operator excused the worker. */
    EXCUSED,
    /** The worker's result is absent or not of the type that the lead asked for. */
    UNREADABLE
  }

  public WorkerFailure {
    message = FreeText.truncate(message, LONGEST_MESSAGE);
  }

  /** Returns a failure with nothing but a description. */
  public static WorkerFailure of(Kind kind, String message) {
    return new WorkerFailure(kind, message, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns the failure of a worker that reports a problem. The reason may be null. */
  public static WorkerFailure reported(@Nullable String reason) {
    return of(
        Kind.FAILED,
        reason == null || reason.isBlank() ? "no reason given" : FreeText.reason(reason));
  }

  /** Returns the failure of a worker that has thrown an exception. */
  public static WorkerFailure threw(Throwable thrown) {
    String type = thrown.getClass().getName();
    // The message of a failed wait explains itself, and may list several workers.
    String error =
        thrown instanceof SyncFailedException
            ? Throwables.describe(thrown)
            : Throwables.withRoot(thrown);
    String message = FreeText.reason("threw " + error);
    return new WorkerFailure(
        Kind.FAILED, message, Optional.of(type), Optional.empty(), Optional.empty());
  }

  /** Returns the failure of a command that has ended with the given exit code. */
  public static WorkerFailure exited(int exitCode, String message) {
    return new WorkerFailure(
        Kind.FAILED,
        FreeText.reason(message),
        Optional.empty(),
        Optional.of(exitCode),
        Optional.empty());
  }

  /** Returns a copy with the evidence about the worker, which also becomes its message. */
  public WorkerFailure withCause(Cause why) {
    String text = why.evidence().isEmpty() ? why.message() : why.message() + ": " + why.evidence();
    return new WorkerFailure(kind, text, exception, exitCode, Optional.of(why));
  }

  @Override
  public String toString() {
    return kind + ": " + message;
  }

  /**
   * Returns failures in the order in which to read them: workers that have failed or were lost,
   * then the ones that were still running, and last the ones that had not started or were excused.
   */
  public static Map<String, WorkerFailure> worstFirst(Map<String, WorkerFailure> failures) {
    Map<String, WorkerFailure> sorted = new LinkedHashMap<>();
    failures.entrySet().stream()
        .sorted(Comparator.comparingInt(it -> it.getValue().rank()))
        .forEach(it -> sorted.put(it.getKey(), it.getValue()));
    return sorted;
  }

  private int rank() {
    return switch (kind) {
      case FAILED, LOST, UNREADABLE -> 0;
      case MISSING -> cause.filter(it -> it.kind() != CauseKind.NEVER_STARTED).isPresent() ? 1 : 2;
      case EXCUSED -> 3;
    };
  }
}
