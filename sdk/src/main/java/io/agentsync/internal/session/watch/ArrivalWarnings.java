package io.agentsync.internal.session.watch;

import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.text.OldArrivals;
import io.agentsync.internal.evidence.WaitExplainer.Answer;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Replays;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.ReplayPhrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns this process's agents at one sync point, once, that they have met dead arrivals, or a
 * completed generation that an earlier start has left.
 *
 * <p>Only {@link #warnOfDeaths} may be called by another thread than the worker's.
 */
public final class ArrivalWarnings {

  /** Applications configure one logger for all warnings about a wait. */
  private static final Logger LOG = LoggerFactory.getLogger(WaitCauses.class);

  /** Keeps the loss of a machine with many agents from flooding the log. */
  private static final int MOST_DEATHS = 3;

  private final JournalName point;
  private final RestartMonitor restarts;
  private final CauseListeners listeners;
  private final Supplier<Audience> audience;

  /** The dead arrivals that this process has last warned of, by the nonce of their generation. */
  private volatile Map<String, OldArrivals> warnedOf = Map.of();

  /** The agents that {@link #warnOfDeaths} has last warned of, by the nonce of their generation. */
  private Map<String, Set<String>> deaths = Map.of();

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

  /** Warns of each dead agent that fills a minimum or a quorum, unless it was named before. */
  synchronized void warnOfDeaths(Answer answer) {
    if (answer.deaths().isEmpty()) {
      return;
    }
    String nonce = answer.about().nonce();
    Set<String> named = deaths.getOrDefault(nonce, new HashSet<>());
    deaths = Map.of(nonce, named);
    OldArrivals old = warnedOf.get(nonce);
    List<Explanation> found =
        answer.deaths().stream()
            .filter(it -> old == null || !old.agents().containsAll(it.cause().agents()))
            .limit(MOST_DEATHS)
            .toList();
    for (Explanation death : found) {
      if (named.addAll(death.cause().agents())) {
        Explanation warning = death.to(audience.get());
        WaitCauses.logStillWaiting(
            point, ShownNames.of(warning.scope(), Optional.empty()), warning);
        listeners.at(point).forEach(each -> each.tell(warning));
      }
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
