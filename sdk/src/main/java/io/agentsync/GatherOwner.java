package io.agentsync;

import io.agentsync.internal.syncpoint.LeadOperation.Request;
import io.agentsync.model.SyncResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The agent or fan-out on whose behalf a {@link Gathering} waits. */
interface GatherOwner {

  /** Called before each wait, once its options have been checked. It may refuse the wait. */
  default void prepare(Request request) {}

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
}
