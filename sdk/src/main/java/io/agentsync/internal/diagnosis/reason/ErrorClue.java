package io.agentsync.internal.diagnosis.reason;

import io.agentsync.model.ErrorDetail;
import java.util.Optional;

/**
 * The part of an {@link ErrorDetail} that fits into a cause.
 *
 * @param frame the first frame of the application's code
 */
public record ErrorClue(Optional<String> frame, Stderr stderr) {
  public static final ErrorClue NONE = new ErrorClue(Optional.empty(), Stderr.NONE);

  /** What became of a command's standard error. */
  public enum Stderr {
    NONE,
    KEPT,
    NOT_KEPT
  }

  public static ErrorClue of(ErrorDetail detail) {
    Stderr missing = detail.stderrNotKept() ? Stderr.NOT_KEPT : Stderr.NONE;
    return new ErrorClue(
        detail.frames().stream().findFirst(), detail.stderr().isPresent() ? Stderr.KEPT : missing);
  }
}
