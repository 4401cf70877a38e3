package io.agentsync.testkit;

/**
 * A clock that tests advance by hand. It is {@link io.agentsync.model.ManualTime} under the name
 * that the contracts use.
 */
public final class ManualTime extends io.agentsync.model.ManualTime {

  /** Creates a clock that starts on the morning of January 1, 2025, in the machine's first boot. */
  public ManualTime() {}
}
