package io.agentsync.model.report;

import java.util.Optional;

/** Finds out when a worker is no longer needed. Any thread may use it. */
public interface StopWatcher extends AutoCloseable {

  /** Returns the reason to stop, once there is one. This does not read the store. */
  Optional<Stop> stop();

  /** Ends the watch. A listener that has already been scheduled may still run. */
  @Override
  void close();
}
