package io.agentsync;

import io.agentsync.model.Cause;
import io.agentsync.model.SyncResult;

/**
 * Receives results and causes, for example to record metrics or alert a supervisor. Add a listener
 * with {@link SynchronizerBuilder#listener}.
 *
 * <p>All listeners of a synchronizer are called on one background thread, so they should return
 * quickly. An exception thrown by a listener is logged and otherwise ignored.
 */
public interface SyncListener {

  /** Called for each result that an agent receives through this synchronizer. */
  default void onResult(String agent, SyncResult result) {}

  /**
   * Called once for each new {@linkplain Cause#urgent urgent} cause of a blocked or failed wait.
   * This covers the synchronizer's run, or the whole store if no run is set. Causes are found by
   * polling, so they are reported after a few seconds, or later in a store with thousands of jobs.
   * A new synchronizer also reports the causes that already exist.
   */
  default void onCause(Cause cause) {}
}
