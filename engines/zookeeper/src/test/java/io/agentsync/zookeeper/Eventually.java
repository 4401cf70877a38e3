package io.agentsync.zookeeper;

import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition, but not forever. */
final class Eventually {

  /** Long enough for several calls, each of which may wait ten seconds for a lost server. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  private Eventually() {}

  /** Returns true as soon as the condition holds; false if that takes too long. */
  static boolean so(BooleanSupplier condition) {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    while (!holds(condition)) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      LockSupport.parkNanos(5_000_000);
    }
    return true;
  }

  private static boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (StoreException e) {
      // The store may be unreachable for a while.
      return false;
    }
  }
}
