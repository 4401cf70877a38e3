package io.agentsync.internal.sampling;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * The threads that are blocked on a future that is derived from a wait. Their stacks look the same
 * while the wait lasts, and while a stage that follows it is running on another thread.
 */
public final class DerivedWaits {
  private static final Map<Thread, BooleanSupplier> BLOCKED = new ConcurrentHashMap<>();

  private DerivedWaits() {}

  /** Notes that the calling thread is about to block, until it calls {@link #end}. */
  public static void begin(BooleanSupplier isWaitOver) {
    BLOCKED.put(Thread.currentThread(), isWaitOver);
  }

  public static void end() {
    BLOCKED.remove(Thread.currentThread());
  }

  /** Returns whether a thread is held up only by the stages that follow a wait. */
  static boolean awaitsStages(Thread thread) {
    BooleanSupplier isWaitOver = BLOCKED.get(thread);
    return isWaitOver != null && isWaitOver.getAsBoolean();
  }
}
