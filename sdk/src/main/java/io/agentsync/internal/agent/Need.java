package io.agentsync.internal.agent;

/** Says whether an agent's work is still needed (JOB-6). Any thread may use it. */
public interface Need {

  boolean isNeeded();

  /** Returns whether the agent has been told to stop. This does not read the store. */
  default boolean wasStopped() {
    return !isNeeded();
  }

  /** Ends any watch of the store. */
  default void close() {}
}
