package io.agentsync;

import io.agentsync.model.SyncResult;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Observes each wait from its beginning to its end, for example to record a span in a trace. Add an
 * observer with {@link SynchronizerBuilder#observer}.
 *
 * <p>Unlike a {@link SyncListener}, an observer is called on the thread that begins the wait, so it
 * can read that thread's context. It must be thread-safe and return quickly. An exception that it
 * throws is logged and does not affect the wait.
 */
@FunctionalInterface
public interface WaitObserver {

  /**
   * Called on the caller's thread when a blocking or asynchronous wait begins.
   *
   * @param agent the waiting agent, or empty for {@link AgentSynchronizer#awaitSyncPoint(String)}
   * @param run the run, or empty if none is set
   * @return what to call when the wait ends
   */
  Ending begin(String syncId, Optional<String> agent, Optional<String> run);

  /** Receives the end of one wait. */
  @FunctionalInterface
  interface Ending {

    /**
     * Called once: on the caller's thread for a blocking wait, and on any thread otherwise. Both
     * arguments are null if {@code awaitSyncPoint} returns without a result.
     *
     * @param result the result, even if the generation failed; null if there is none
     * @param failure the exception that ended the wait, which includes an interrupt and a
     *     cancellation; null if there is none
     */
    void end(@Nullable SyncResult result, @Nullable Throwable failure);
  }
}
