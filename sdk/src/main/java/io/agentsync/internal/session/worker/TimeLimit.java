package io.agentsync.internal.session.worker;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncPoint;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link PendingOperation} tells and asks the time limit of its call. The defaults describe
 * a call without a limit. A call to a server has a {@link CallLimit}.
 */
public interface TimeLimit {

  TimeLimit NONE = new TimeLimit() {};

  /** Returns the step to take in place of an append; null if the call must not arrive anymore. */
  default <T> Step.@Nullable Append<T> admit(Step.Append<T> step, SyncPoint point) {
    return step;
  }

  /** Notes the timeout of a call that is held back, which may come from a generation. */
  default void waitsFor(Duration timeout) {}

  /** Notes whether the call waits for the history to be read. */
  default void readsHistory(boolean reads) {}

  /** Notes that the outcome is known, and only has to be put into words. */
  default void outcomeKnown() {}

  /** Claims the call for the worker's answer; returns false if it has expired. */
  default boolean answer() {
    return true;
  }

  /** Returns whether the call has expired without having written an arrival. */
  default boolean isAbandoned() {
    return false;
  }

  /** Returns whether the call is over, although its caller has not canceled it. */
  default boolean isDropped() {
    return false;
  }

  /** Notes that the call has arrived, has ended, or has met an outage. */
  default void markUnderway() {}

  /** Waits for {@link #markUnderway}, if another thread writes the arrival. */
  default void awaitUnderway(Duration maxWait) throws InterruptedException {}
}
