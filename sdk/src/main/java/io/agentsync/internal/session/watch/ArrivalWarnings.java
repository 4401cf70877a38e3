package io.agentsync.internal.session.watch;

import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.text.OldArrivals;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Replays;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.ReplayPhrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns this process's agents at one sync point, once, that they have met what an earlier start has
 * left: dead arrivals, or a completed generation.
 *
 * <p>This class is not thread-safe.
 */
public final class ArrivalWarnings {

  /** Applications configure one logger for all warnings about a wait. */
  private static final Logger LOG = LoggerFactory.getLogger(WaitCauses.class);

  private final JournalName point;
  private final RestartMonitor restarts;
  private final CauseListeners listeners;
  private final Supplier<Audience> audience;

  /** The dead arrivals that this process has last warned of, by the nonce of their generation. */
  private Map<String, OldArrivals> warnedOf = Map.of();

  private boolean replayLogged;

  ArrivalWarnings(
      JournalName point,
      RestartMonitor restarts,
      CauseListeners listeners,
      Supplier<Audience> audience) {
    this.point = point;
    this.restarts = restarts;
    this.listeners = listeners;
    this.audience = audience;
  }

  /** Warns once if a call has met arrivals that may be from an earlier start (SP-26). */
  public void warnOfOldArrivals(JoinRequest call, SyncPoint state, long number) {
    Generation generation = state.generation(number).orElse(null);
    if (generation == null || warnedOf.containsKey(generation.nonce())) {
      return;
    }
    OldArrivals dead = restarts.metBy(call, state, number).orElse(null);
    if (dead == null) {
      return;
    }
    warnedOf = Map.of(generation.nonce(), dead);
    if (generation.open() || generation.completed()) {
      Explanation warning = dead.warning(call.agent(), generation.open()).to(audience.get());
      LOG.warn("{}", Text.join(" ", warning.summary()));
      listeners.at(point).forEach(each -> each.tell(warning));
    }
  }

  /** Returns the dead arrivals in a generation that has refused a call. */
  Optional<OldArrivals> deadArrivalsMetBy(JoinRequest call, SyncPoint state, long number) {
    return restarts.metBy(call, state, number).filter(OldArrivals::dead);
  }

  /** Adds to the cause of a timeout that its deadline may belong to an earlier start. */
  Optional<RootCause> withDeadArrivals(Optional<RootCause> cause, Generation generation) {
    OldArrivals old = warnedOf.get(generation.nonce());
    return old == null || !old.dead() ? cause : cause.map(it -> it.guessing(old.guess()));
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
