package io.agentsync.model.report;

import io.agentsync.model.SyncState;
import io.agentsync.model.report.WaitStatus.Standing;
import java.util.List;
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

  /** What the agents of a job show beyond its waits. */
  public enum Agents {
    ENDED,
    WORKING,
    /** An agent has failed or died, and no wait has continued without it. */
    FAILED
  }

  /** Judges a job by the newest generation of each of its waits, and by its agents. */
  public static JobOutcome of(List<WaitStatus> waits, boolean canceled, Agents agents) {
    if (canceled || any(waits, Standing.CANCELED)) {
      return CANCELED;
    }
    if (any(waits, SyncState.SYNCING)) {
      return RUNNING;
    }
    if (any(waits, SyncState.ERROR) || agents == Agents.FAILED) {
      return FAILED;
    }
    if (any(waits, Standing.ABANDONED)) {
      return ABANDONED;
    }

    if (agents == Agents.WORKING || any(waits, SyncState.READY)) {
      return RUNNING;
    }
    return waits.stream().anyMatch(WaitStatus::partial) ? PARTIAL : GOOD;
  }

  private static boolean any(List<WaitStatus> waits, SyncState state) {
    return waits.stream().anyMatch(it -> it.countsAs(state));
  }

  private static boolean any(List<WaitStatus> waits, Standing standing) {
    return waits.stream().anyMatch(it -> it.standing() == standing);
  }

  /** Returns the word for people, such as {@code partial}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
