package io.agentsync.internal.syncpoint;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Moment;

/**
 * A task at a sync point that may take several steps. The caller reads the journal, asks for the
 * next step, takes it, and reads again. In between, other processes may append any records.
 *
 * <p>Operations are immutable: each step holds the operation that continues.
 *
 * @param <T> the result
 */
public interface Operation<T> {

  /**
   * Returns the next step.
   *
   * @param point the state after all records that have been read
   * @param now the time for new records
   * @param freshOp an operation ID that has never been used, for a new record
   * @throws AgentSyncException if the request is refused
   */
  Step<T> next(SyncPoint point, Moment now, String freshOp);

  /** Returns whether it comes before the timeout of an overdue generation, to prevent it. */
  default boolean sparesOverdue() {
    return false;
  }

  /** Returns whether dead arrivals have to be withdrawn before its next step (SP-26). */
  default boolean countsArrivals() {
    return false;
  }

  /** Returns whether the journal has to be durable before the caller gets the result (W-2). */
  default boolean needsDurability() {
    return false;
  }

  /** Returns whether its caller receives the results of a gather's workers. */
  default boolean needsResults() {
    return false;
  }

  /** Returns how many of its appends were steps of a longer task, and so are not retries. */
  default int plannedAppends() {
    return 0;
  }

  /** Returns the operation that continues in the next journal after this one was archived. */
  default Operation<T> restarted() {
    return this;
  }

  /**
   * What to do next for an operation.
   *
   * @param <T> the result of the operation
   */
  sealed interface Step<T> {

    /** Append the record, read the journal at least up to it, and continue. */
    record Append<T>(SyncRecord record, Operation<T> then) implements Step<T> {}

    /** Wait until the generation ends that the operation waits for, or the journal is replaced. */
    record Wait<T>(Operation<T> then) implements Step<T> {}

    /** Add more generations of earlier journals to the state, and continue immediately. */
    record Recall<T>(Operation<T> then) implements Step<T> {}

    /** Read a generation again of which only the outline is in memory, and continue immediately. */
    record ReadAgain<T>(EndedGeneration generation, Operation<T> then) implements Step<T> {}

    /** Return the result. */
    record Done<T>(T result) implements Step<T> {}
  }

  /**
   * An operation that may wait for the end of a generation. Its caller can give up meanwhile.
   *
   * @param <T> the result
   */
  interface WaitingOperation<T> extends Operation<T> {

    /** Returns the generation that it waits for; 0 while it has steps of its own to take. */
    default long waitsFor() {
      return 0;
    }

    /** Returns the operation that remains after giving up. It may still return an outcome. */
    Operation<T> givenUp();
  }
}
