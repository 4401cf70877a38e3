package io.agentsync.model;

/** The kind of failure that a store's outcomes survive. It is fixed when the store is created. */
public enum Durability {
  /**
   * Once an agent has received an outcome, that outcome survives a power failure. This is the
   * default.
   */
  POWER,
  /**
   * Outcomes survive a crash of every process, but not a power failure. This is faster than {@link
   * #POWER}.
   */
  PROCESS
}
