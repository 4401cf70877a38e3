package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds jobs and runs by name, including those in the history, without reading their waits. */
public final class RunNames {
  private final StoreView store;

  public RunNames(StoreView store) {
    this.store = store;
  }

  /** Returns whether a job is known, or a run has a wait. This costs the same in any store. */
  public boolean exists(Scope scope) {
    if (scope.isJob()) {
      return JobJournals.isKnown(store, scope.id());
    }
    return !store.list(SyncSpaces.syncPoints(scope)).isEmpty() || hasArchivedWaits(scope);
  }

  public boolean hasArchivedWaits(Scope scope) {
    return !store.archived(SyncSpaces.syncPoints(scope)).isEmpty();
  }

  /** Returns all jobs or all runs, sorted. Of a run, only tombstones may be left. */
  public List<Scope> all(boolean jobs) {
    if (!jobs) {
      return store.spaces(SyncSpaces.SYNC_POINTS).stream()
          .filter(it -> it.run().isPresent())
          .map(SyncSpaces::scopeOf)
          .toList();
    }
    Set<String> ids = new TreeSet<>(JobJournals.current(store));
    ids.addAll(JobJournals.past(store));
    store.list(JobJournals.CANCELED).forEach(it -> ids.add(it.id()));
    return ids.stream().map(Scope::ofJob).toList();
  }
}
