package io.agentsync;

import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.LeadOperation.Request;
import io.agentsync.model.SyncResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The agent or fan-out on whose behalf a {@link Gathering} waits. */
interface GatherOwner {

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

  /** Returns the order in which to present the workers, or nothing to sort them. */
  default List<String> order() {
    return List.of();
  }

  /** Returns the executor for the callback and the end of an asynchronous wait. */
  default Executor steps() {
    return new CompletableFuture<>().defaultExecutor();
  }

  /** Returns the answer with any mismatch in the owner's terms. */
  default Answer reworded(Answer answer) {
    return answer;
  }

  /** Returns a warning about an outcome that only the owner can give. */
  default Optional<String> warning(GatherSnapshot gather) {
    return Optional.empty();
  }
}
