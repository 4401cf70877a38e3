package io.agentsync.cli.render.list;

import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.render.WaitingFor;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.WaitStatus;
import java.time.Instant;

/** The words that screens show for the state of a sync point, and what each one selects. */
public enum StateFilter {
  READY,
  SYNCING,
  COMPLETED,
  ERROR,
  OPEN,
  BLOCKED,
  DEADLOCK,
  OVERDUE,
  PARTIAL,
  FORCED,
  FAILED,
  TIMED_OUT,
  ABORTED,
  AGENT_LOST,
  CANCELED,
  ABANDONED,
  UNCOLLECTED,
  REOPENED;

  /** Returns whether the word applies to a wait, given why agents are waiting. */
  public boolean selects(WaitStatus wait, WaitingFor waits, Instant now) {
    return switch (this) {
      case READY, SYNCING, COMPLETED, ERROR -> wait.status().state() == SyncState.valueOf(name());
      case OPEN -> wait.status().open() && !wait.calledOff();
      case OVERDUE -> SyncPointMark.overdue(wait, now);
      case FAILED -> wait.countsAs(SyncState.ERROR) || waits.failed(wait);
      case UNCOLLECTED -> wait.uncollected();
      case REOPENED -> wait.reopened() && !wait.calledOff();
      case BLOCKED,
          DEADLOCK,
          PARTIAL,
          FORCED,
          TIMED_OUT,
          ABORTED,
          AGENT_LOST,
          CANCELED,
          ABANDONED ->
          SyncPointMark.of(wait, waits, now).word(wait.status()).equals(name());
    };
  }
}
