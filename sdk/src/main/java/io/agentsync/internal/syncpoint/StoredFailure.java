package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.OversizedResult;
import io.agentsync.model.text.FreeText;
import java.util.Optional;

/**
 * A worker's failure as a gather's journal has it.
 *
 * @param limit the limit because of which its result was refused, or the worker was not started
 * @param ownWords the part of the message that the library has written, and that is fit for an
 *     alarm
 * @param stop whether the worker did not run because its stage has stopped (JOB-16)
 */
public record StoredFailure(
    WorkerFailure failure, Optional<Limit> limit, Optional<String> ownWords, boolean stop) {

  private static final int LONGEST_OWN_WORDS = 1000;

  public StoredFailure(WorkerFailure failure, Optional<Limit> limit) {
    this(failure, limit, Optional.empty(), false);
  }

  /** Returns a failure whose message quotes neither an input nor what a worker has said. */
  public static StoredFailure own(WorkerFailure failure) {
    return of(failure).withOwnWords(failure.message());
  }

  /** Returns the failure of a worker whose stage has stopped. */
  public static StoredFailure ofStop(WorkerFailure failure) {
    return new StoredFailure(failure, Optional.empty(), own(failure).ownWords, true);
  }

  /** Returns a failure that is not due to a limit, whatever its message says. */
  public static StoredFailure of(WorkerFailure failure) {
    return new StoredFailure(failure, Optional.empty());
  }

  public static StoredFailure at(Limit limit, WorkerFailure failure) {
    return new StoredFailure(failure, Optional.of(limit));
  }

  /** Returns the failure that stands for an exception. */
  public static StoredFailure after(Throwable thrown, WorkerFailure failure) {
    return OversizedResult.isReasonFor(thrown) ? at(Limit.RESULT, failure) : of(failure);
  }

  public StoredFailure withOwnWords(String words) {
    return new StoredFailure(
        failure, limit, Optional.of(FreeText.truncate(words, LONGEST_OWN_WORDS)), stop);
  }

  public StoredFailure with(WorkerFailure other) {
    return new StoredFailure(other, limit, ownWords, stop);
  }

  /** Returns the reason in the library's words, unless only the worker has given one. */
  public Optional<String> ownReason() {
    return ownWords.or(() -> limit.map(Limit::words));
  }

  public String message() {
    return failure.message();
  }
}
