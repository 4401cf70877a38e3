package io.agentsync.internal.session;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.Operation.WaitingOperation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An operation that is not done yet, and the sink for its result.
 *
 * @param <T> the result of the operation
 */
final class PendingOperation<T> implements Runnable {

  /** Takes one result or failure, outside of the worker's lock. */
  interface Sink<T> {
    void done(T result);

    void failed(AgentSyncException failure);

    /** Returns whether the {@link GroupCommit} should expect the caller back after a result. */
    default boolean mayReturn(T result) {
      return false;
    }
  }

  private final Sink<T> sink;
  private final @Nullable Duration lossGrace;
  private final boolean failFast;
  private Operation<T> operation;
  private @Nullable AgentSyncException appendFailure;
  private int appends;
  private @Nullable T result;
  private @Nullable AgentSyncException failure;

  PendingOperation(Operation<T> operation, Sink<T> sink) {
    this(operation, sink, null, false);
  }

  /**
   * Creates the operation of an agent that waits for others.
   *
   * @param lossGrace how long a missing agent has to be gone before the wait ends; null: no limit
   * @param failFast whether a deadlock ends the wait
   */
  PendingOperation(
      Operation<T> operation, Sink<T> sink, @Nullable Duration lossGrace, boolean failFast) {
    this.operation = operation;
    this.sink = sink;
    this.lossGrace = lossGrace;
    this.failFast = failFast;
  }

  @Nullable Duration lossGrace() {
    return lossGrace;
  }

  boolean failFast() {
    return failFast;
  }

  boolean mayReturn(T value) {
    return sink.mayReturn(value);
  }

  /** Notes the result; {@link #run} passes it on. */
  void complete(T value) {
    result = value;
  }

  /** Notes that the operation has failed; {@link #run} passes that on. */
  void fail(AgentSyncException reason) {
    failure = reason;
  }

  /** Passes the result or the failure on. */
  @Override
  public void run() {
    if (failure != null) {
      sink.failed(failure);
    } else {
      sink.done(Objects.requireNonNull(result));
    }
  }

  Operation<T> operation() {
    return operation;
  }

  /**
   * Takes the next step if that is to append an arrival, and returns the record; else null.
   * Refusals are ignored, as the journal may have changed.
   */
  @Nullable SyncRecord stepToArrival(SyncPoint point, Moment now, String id) {
    if (!(operation instanceof FindGeneration)) {
      return null;
    }
    try {
      if (operation.next(point, now, id) instanceof Step.Append<T> append
          && append.record() instanceof Arrive) {
        operation = append.then();
        return append.record();
      }
    } catch (AgentSyncException refused) {
      // The journal is read first.
    }
    return null;
  }

  void continueWith(Operation<T> next) {
    operation = next;
  }

  /** Waits for the end of a generation. The record that it appended last is in the journal. */
  void waitWith(Operation<T> next) {
    operation = next;
    appendFailure = null;
  }

  /** Starts over in another journal. */
  void restart() {
    operation = operation.restarted();
  }

  /** Continues with what is left to do after the caller has given up. */
  void giveUp() {
    if (operation instanceof WaitingOperation<T> waiting) {
      operation = waiting.givenUp();
    }
  }

  /** Notes that an append failed. If its record is not in the journal, the operation fails. */
  void appendFailed(AgentSyncException failure) {
    appendFailure = failure;
  }

  /**
   * Notes that the operation appends a record.
   *
   * @return false if earlier appends were lost too often
   * @throws AgentSyncException if the last append failed
   */
  boolean mayAppend() {
    if (appendFailure != null) {
      throw appendFailure;
    }
    return ++appends <= JournalFollower.MOST_APPENDS;
  }

  /** Returns the generation that the operation waits for; 0 if it has steps to take. */
  long waitsFor() {
    return operation instanceof WaitingOperation<T> waiting ? waiting.waitsFor() : 0;
  }
}
