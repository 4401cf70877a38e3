package io.agentsync.model;

/** The clock that a synchronizer uses. Tests can substitute a {@link ManualTime}. */
@FunctionalInterface
public interface TimeSource {

  /**
   * Returns the current time. Implementations must be thread-safe, and {@link Moment#nanos} must
   * never decrease within one domain.
   */
  Moment now();
}
