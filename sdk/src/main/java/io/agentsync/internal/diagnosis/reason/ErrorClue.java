package io.agentsync.internal.diagnosis.reason;

import io.agentsync.model.ErrorDetail;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.FailureOrigin;
import io.agentsync.model.text.ExitCodes;
import java.util.Optional;

/**
 * The part of an {@link ErrorDetail} that fits into a cause.
 *
 * @param frame the first frame of the application's code
 * @param signal the signal that asked a worker's command to stop; derived from its delivery, and
 *     not stored
 * @param rateLimited whether this is one of several workers that have hit a rate limit; derived
 *     from their deliveries, and not stored
 * @param ownReason the library's own words for a worker's failure; from its delivery, and not
 *     stored
 * @param gaveUp whether the exception is only the timeout with which the agent gave up a wait
 */
public record ErrorClue(
    Optional<String> frame,
    Stderr stderr,
    Optional<String> signal,
    boolean rateLimited,
    Optional<String> ownReason,
    boolean gaveUp) {
  public static final ErrorClue NONE = new ErrorClue(Optional.empty(), Stderr.NONE);

  /** What became of a command's standard error. */
  public enum Stderr {
    NONE,
    KEPT,
    NOT_KEPT
  }

  public ErrorClue(Optional<String> frame, Stderr stderr) {
    this(frame, stderr, false);
  }

  public ErrorClue(Optional<String> frame, Stderr stderr, boolean gaveUp) {
    this(frame, stderr, Optional.empty(), false, Optional.empty(), gaveUp);
  }

  /** Returns SIGINT or SIGTERM, if that signal has ended a worker's command. */
  public static Optional<String> stopSignal(WorkerFailure failure) {
    return failure.exitCode().filter(ExitCodes::isRequestToStop).flatMap(ExitCodes::signalName);
  }

  public static ErrorClue of(
      WorkerFailure failure, ErrorDetail detail, boolean rateLimited, Optional<String> ownReason) {
    ErrorClue clue = of(detail);
    return new ErrorClue(
        clue.frame, clue.stderr, stopSignal(failure), rateLimited, ownReason, clue.gaveUp);
  }

  public static ErrorClue of(ErrorDetail detail) {
    Stderr missing = detail.stderrNotKept() ? Stderr.NOT_KEPT : Stderr.NONE;
    return new ErrorClue(
        detail.frames().stream().findFirst(),
        detail.stderr().isPresent() ? Stderr.KEPT : missing,
        FailureOrigin.of(detail) == FailureOrigin.GAVE_UP);
  }
}
