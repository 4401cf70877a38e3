package io.agentsync.internal.rerun;

import io.agentsync.internal.registry.ActivityRecord.Queued;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Shows the health check that a caller is waiting for the name of a job's program (JOB-10). This
 * class is not thread-safe.
 */
public final class QueuedRun implements AutoCloseable {

  private final StoreSession session;
  private final JournalName program;
  private final Instant registeredAt;
  private final Moment since;
  private final String caller;
  private @Nullable String recordedSession;

  /** Prepares the record, given when the program in the way was registered. */
  public QueuedRun(StoreSession session, JournalName program, Instant registeredAt) {
    this.session = session;
    this.program = program;
    this.registeredAt = registeredAt;
    this.since = session.context.time().now();
    this.caller = session.newOperationId();
  }

  /** Records the wait, unless that has been done. A lost connection renews the session's ID. */
  public void record() {
    String current = session.id();
    if (!current.equals(recordedSession) && write(current, false)) {
      recordedSession = current;
    }
  }

  @Override
  public void close() {
    if (recordedSession != null) {
      write(recordedSession, true);
    }
  }

  private boolean write(String sessionId, boolean over) {
    Instant now = session.context.time().now().wall();
    return session
        .activityLog()
        .append(program, new Queued(registeredAt, now, caller, sessionId, since, over));
  }
}
