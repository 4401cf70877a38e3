package io.agentsync.internal.session.watch;

import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Replays;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.text.ReplayPhrases;
import io.agentsync.model.text.Scope;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns this process's agents at one sync point, once, that they have replayed a completed
 * generation. This class is not thread-safe.
 */
public final class ReplayWarnings {

  /** Applications configure one logger for all warnings about a wait. */
  private static final Logger LOG = LoggerFactory.getLogger(WaitCauses.class);

  private final JournalName point;
  private final CauseListeners listeners;
  private boolean replayLogged;

  ReplayWarnings(JournalName point, CauseListeners listeners) {
    this.point = point;
    this.listeners = listeners;
  }

  /**
   * Warns if an arrival that does not wait has replayed a generation. Such a call names its
   * generation, and is safe to repeat (SP-18), so only a new payload shows that it is new work.
   */
  public void warnOfReplay(JoinRequest call, long generation, SyncPoint state) {
    Scope scope = SyncSpaces.scopeOf(point.space());
    if (scope.run().isEmpty() || isReplayKnown()) {
      return;
    }
    Generation ended = state.oldOutcomes().whole(generation).orElse(null);
    if (ended != null && ended.completed() && Replays.losesPayload(call, ended)) {
      replayLogged = true;
      LOG.warn(
          "{}", ReplayPhrases.ofLostPayload(scope, call.agent(), point.id() + "#" + generation));
    }
  }

  boolean isReplayKnown() {
    return replayLogged || listeners.expectsReplays(SyncSpaces.scopeOf(point.space()));
  }

  void noteLoggedReplay() {
    replayLogged = true;
  }
}
