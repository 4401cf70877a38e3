package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.OversizedResult;
import java.util.Optional;

/**
 * A worker's failure as a gather's journal has it.
 *
 * @param limit the limit because of which its result was refused, or the worker was not started
 */
public record StoredFailure(WorkerFailure failure, Optional<Limit> limit) {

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

  public String message() {
    return failure.message();
  }
}
