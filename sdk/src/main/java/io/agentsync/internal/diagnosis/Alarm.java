package io.agentsync.internal.diagnosis;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.Severity;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reasons to raise an alarm about an agent that is running, apart from a deadline that is near.
 * A long pause alone is not one of them, because a healthy call to a model takes minutes too.
 */
enum Alarm {
  /** The agent's own thread is deadlocked. */
  DEADLOCK,
  /** A step is taking longer than the agent said it would. */
  OVERDUE_STEP,
  /** The agent has made no progress for much longer than ever before. */
  UNUSUAL_PAUSE;

  /** Returns the alarm in a cause, which is stored as {@link Fact#ALARM}. */
  static Optional<Alarm> in(CauseFacts cause) {
    String stored = cause.get(Fact.ALARM).orElse("");
    return Stream.of(values()).filter(it -> it.word().equals(stored)).findFirst();
  }

  CauseFacts addTo(CauseFacts cause) {
    return cause.with(Fact.ALARM, word());
  }

  /** Only a deadlock is certain never to end. */
  Severity severity() {
    return this == DEADLOCK ? Severity.ERROR : Severity.WARNING;
  }

  private String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
