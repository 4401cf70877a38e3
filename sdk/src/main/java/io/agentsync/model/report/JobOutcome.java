package io.agentsync.model.report;

import java.util.Locale;

/** How a job or a run stands as a whole. No record ends a job, so its next call can change this. */
public enum JobOutcome {
  /** A wait is open, or an agent is still working. */
  RUNNING,
  GOOD,
  /** Nothing has failed, but a gather has met only its minimum. */
  PARTIAL,
  FAILED,
  CANCELED,
  /** The leads of a gather have left it on purpose (G-14). */
  ABANDONED;

  /** Returns the word for people, such as {@code partial}. */
  @Override
  public String toString() {
    return this == GOOD ? "completed" : name().toLowerCase(Locale.ROOT);
  }
}
