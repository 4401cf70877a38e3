package io.agentsync.internal.session;

import io.agentsync.internal.session.OngoingWork.Withdrawable;
import io.agentsync.internal.session.worker.Notifications;
import io.agentsync.internal.session.worker.PendingOperation;
import io.agentsync.internal.session.worker.SyncPointWorker;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.model.AgentSyncException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A call that blocks until an operation is done, such as a repair or {@code wait}.
 *
 * @param <T> the result
 */
final class BlockingCall<T> implements Withdrawable, PendingOperation.Sink<T> {

  private final SyncPointWorker worker;
  private final PendingOperation<T> operation;
  private final CompletableFuture<T> result = new CompletableFuture<>();

  BlockingCall(SyncPointWorker worker, Operation<T> operation) {
    this.worker = worker;
    this.operation = new PendingOperation<>(operation, this);
  }

  /** Begins a call that its owner can withdraw, and {@linkplain #await waits} for it. */
  T runAndAwait(CallContext context, Object owner, Optional<Duration> maxWait) {
    context.work().begin(this, owner);
    context.notifications().beginWaiting();
    try {
      begin();
      context.notifications().ensureLeader();
      context.work().withdrawIfOver(this, owner);

      return await(maxWait);
    } finally {
      context.notifications().stopWaiting();
      context.work().end(this);
    }
  }

  /**
   * Runs an operation, and waits until it is done, even if the thread is interrupted.
   *
   * @throws AgentSyncException if it is refused, or the store fails
   */
  static <T> T run(SyncPointWorker worker, Operation<T> operation, Notifications notifications) {
    BlockingCall<T> call = new BlockingCall<>(worker, operation);
    notifications.beginWaiting();
    try {
      call.begin();
      if (!call.result.isDone()) {
        notifications.ensureLeader();
      }
      return call.outcome();
    } finally {
      notifications.stopWaiting();
    }
  }

  /** Like {@link #run}, for operations whose records share an append. */
  static <T> List<T> runAll(
      SyncPointWorker worker,
      List<? extends Operation<T>> operations,
      Notifications notifications) {
    List<BlockingCall<T>> calls =
        operations.stream().map(it -> new BlockingCall<T>(worker, it)).toList();
    notifications.beginWaiting();
    try {
      worker.submitAll(calls.stream().map(it -> it.operation).toList());
      if (!calls.stream().allMatch(it -> it.result.isDone())) {
        notifications.ensureLeader();
      }
      return calls.stream().map(BlockingCall::outcome).toList();
    } finally {
      notifications.stopWaiting();
    }
  }

  void begin() {
    worker.submit(operation);
  }

  /**
   * Waits for the result. An interrupt or the end of the maximum wait gives up.
   *
   * @param maxWait how long to wait; empty for no limit
   * @return the result; with the interrupt flag set if the thread was interrupted
   */
  T await(Optional<Duration> maxWait) {
    try {
      if (maxWait.isEmpty()) {
        return result.get();
      }
      return result.get(maxWait.get().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      withdraw();
      Thread.currentThread().interrupt();
      return outcome();
    } catch (TimeoutException e) {
      worker.endWait(operation);
      return outcome();
    } catch (ExecutionException e) {
      return outcome();
    }
  }

  @Override
  public void beginWithdrawal() {
    worker.cancel(operation);
  }

  @Override
  public void withdraw() {
    beginWithdrawal();
    result.handle((value, failure) -> null).join();
  }

  @Override
  public void done(T value) {
    result.complete(value);
  }

  @Override
  public void failed(AgentSyncException failure) {
    result.completeExceptionally(failure);
  }

  private T outcome() {
    try {
      return result.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof AgentSyncException failure) {
        throw failure;
      }
      throw e;
    }
  }
}
