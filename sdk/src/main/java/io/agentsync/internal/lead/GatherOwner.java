package io.agentsync.internal.lead;

import io.agentsync.internal.session.CallFuture;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.InputUpdate;
import io.agentsync.internal.syncpoint.LeadOperation.Request;
import io.agentsync.internal.thread.LimitedPool;
import io.agentsync.internal.thread.StagePool;
import io.agentsync.model.SyncResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** The agent or fan-out on whose behalf a {@code Gathering} waits. */
public interface GatherOwner {
  /**
   * Does the library's brief work for all leads. The common pool may be full of workers or leads.
   */
  Executor CHORES = new LimitedPool("agent-sync-leads", 16);

  /**
   * Called before each wait, once its options have been checked. Returns the request to make, or
   * refuses it.
   */
  default Request prepare(Request request) {
    return request;
  }

  /** Called on the lead's thread once the wait has begun. Canceling the future withdraws it. */
  void begun(CompletableFuture<?> wait);

  /** Called when the outcome is known, before the last results are passed to the callback. */
  default void ended() {}

  /** Called just before the lead gets the outcome. */
  default void collected(SyncResult result) {}

  /** Returns the order and the names of the owner's inputs, if it has any. */
  default InputUpdate inputs() {
    return InputUpdate.NONE;
  }

  /**
   * Returns the executor for the steps of an asynchronous wait.
   *
   * @param withCallback whether they pass results to the application's code, which may block
   */
  default Executor steps(boolean withCallback) {
    return withCallback ? StagePool.SHARED : CHORES;
  }

  /** Has the stages of such a wait run, once it is settled. */
  default void publish(CallFuture<?> wait) {
    wait.publishInPool(UnaryOperator.identity());
  }

  /** Explains a mismatch in the owner's terms, if it has its own. */
  default Optional<String> mismatch(GatherSnapshot gather) {
    return Optional.empty();
  }

  /** Returns whether the owner is a step or a fan-out. */
  default boolean isFanOut() {
    return false;
  }

  /** Returns whether other inputs would get a new attempt, so that a replay is never outdated. */
  default boolean followsInputs() {
    return isFanOut();
  }

  /** Returns a warning about an outcome that only the owner can give. */
  default Optional<String> warning(GatherSnapshot gather) {
    return Optional.empty();
  }
}
