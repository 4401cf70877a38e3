package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.diagnosis.rules.Present;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.CombinedStore;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.ExitCodes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows a worker's failure to the failed wait of its own that has caused it (G-11). */
public final class PassedOnFailures {

  private final StoreView view;
  private final TimeSource time;
  private final Space run;
  private final String worker;

  public PassedOnFailures(JournalStore store, TimeSource time, Space run, String worker) {
    this.view = StoreView.of(new CombinedStore(store.withShortTimeout())).around(List.of(run));
    this.time = time;
    this.run = SyncSpaces.syncPoints(run);
    this.worker = worker;
  }

  /** Returns the failed wait that an exception names. This reads only that wait. */
  public Optional<Failure> at(String syncId) {
    RelatedSyncPoints store = RelatedSyncPoints.ofWaits(view, time);
    store.readUnlessFitting(Map.of(run.journal(syncId), any -> true));
    return store.subject(run.journal(syncId)).flatMap(this::waitAt).flatMap(this::failure);
  }

  /** Searches for the last wait of a command, and returns it if it has only just failed. */
  public Optional<Failure> beforeExit(int code) {
    if (code == 0 || ExitCodes.isSignal(code)) {
      return Optional.empty();
    }
    return RelatedSyncPoints.ofWaits(view, time).in(run).stream()
        .flatMap(point -> waitAt(point).stream())
        .max(Comparator.comparing(LastSeen::at))
        .filter(wait -> Present.follows(exit(), wait))
        .flatMap(this::failure);
  }

  private LastSign exit() {
    Instant began =
        new Registries(view, time)
            .in(run)
            .agent(worker)
            .map(AgentInfo::registeredAt)
            .orElse(Instant.MIN);
    return LastSign.NONE.withStart(began).withTime(time.now().wall());
  }

  private Optional<LastSeen> waitAt(Subject point) {
    return Optional.ofNullable(point.seen().get(worker)).filter(it -> it.generation().isPresent());
  }

  private Optional<Failure> failure(LastSeen wait) {
    Generation ended = wait.generation().orElseThrow();
    return JournalCauses.of(wait.syncId(), ended)
        .filter(any -> !ended.completed())
        .map(root -> Failure.of(wait.syncId(), SyncSpaces.scopeOf(run), ended, root));
  }
}
