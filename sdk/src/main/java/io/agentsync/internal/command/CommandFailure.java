package io.agentsync.internal.command;

import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.model.Durations;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.UnusableOutput;
import java.time.Duration;
import java.util.Optional;

/**
 * A failure that is already in words, such as that of a command in a {@link CommandBatch}. It is
 * recorded as it is, and not logged.
 */
public final class CommandFailure extends Exception {
  private static final long serialVersionUID = 1;

  private final transient StoredFailure failure;
  private final transient ErrorDetail detail;
  private final transient Optional<String> reasonToGiveUp;
  private final transient Optional<UnusableOutput> unusable;

  /** Creates the failure of a command that has printed nothing, in words that quote no input. */
  public CommandFailure(String message) {
    this(StoredFailure.own(WorkerFailure.reported(message)));
  }

  /**
   * Returns the failure of a command that has run out of time.
   *
   * @param where the words that say what it was waiting for, which may name its input
   */
  public static CommandFailure timedOut(Duration limit, String where, ErrorDetail detail) {
    String late = "timed out after " + Durations.format(limit);
    return new CommandFailure(
        StoredFailure.of(WorkerFailure.reported(late + where)).withOwnWords(late),
        detail,
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Creates a failure.
   *
   * @param reasonToGiveUp why no further command is to start, if that is so
   */
  public CommandFailure(
      WorkerFailure failure, ErrorDetail detail, Optional<String> reasonToGiveUp) {
    this(StoredFailure.of(failure), detail, reasonToGiveUp, Optional.empty());
  }

  /**
   * Creates the failure of a command whose work is paid for, but cannot be used. Its message quotes
   * no input.
   */
  public CommandFailure(WorkerFailure failure, UnusableOutput why) {
    this(StoredFailure.own(failure), ErrorDetail.NONE, Optional.empty(), Optional.of(why));
  }

  /** Like the other form, with the exception by which its output was refused. */
  public CommandFailure(WorkerFailure failure, UnusableOutput why, Throwable refusal) {
    this(
        StoredFailure.after(refusal, failure)
            .withOwnWords(
                switch (why) {
                  case TOO_LARGE -> "its output was too large";
                  case NOT_TEXT -> "its output was not UTF-8 text";
                  case INPUT_EDITED -> "its file was changed while its command was running";
                }),
        ErrorDetail.NONE,
        Optional.empty(),
        Optional.of(why));
  }

  /** Repeats a failure of an earlier attempt. */
  @SuppressWarnings("exports")
  public CommandFailure(StoredFailure failure) {
    this(failure, ErrorDetail.NONE, Optional.empty(), Optional.empty());
  }

  private CommandFailure(
      StoredFailure failure,
      ErrorDetail detail,
      Optional<String> reasonToGiveUp,
      Optional<UnusableOutput> unusable) {
    super(failure.message(), null, true, false);
    this.unusable = unusable;
    this.failure = failure;
    this.detail = detail;
    this.reasonToGiveUp = reasonToGiveUp;
  }

  public WorkerFailure failure() {
    return failure.failure();
  }

  @SuppressWarnings("exports")
  public StoredFailure stored() {
    return failure;
  }

  public ErrorDetail detail() {
    return detail;
  }

  public Optional<UnusableOutput> unusable() {
    return unusable;
  }

  public Optional<String> reasonToGiveUp() {
    return reasonToGiveUp;
  }
}
