package io.agentsync.internal.diagnosis.reason;

import io.agentsync.model.Severity;

/**
 * The reasons to raise an alarm about an agent that is running, apart from a deadline that is near.
 * A long pause alone is not one of them, because a healthy call to a model takes minutes too.
 */
public enum Alarm {
  /** The agent's own thread is deadlocked. */
  DEADLOCK,
  /** A step is taking longer than the agent said it would. */
  OVERDUE_STEP,
  /** The agent has shown no progress for much longer than ever before. */
  UNUSUAL_PAUSE;

  /** Only a deadlock is certain never to end. */
  public Severity severity() {
    return this == DEADLOCK ? Severity.ERROR : Severity.WARNING;
  }
}
