package io.agentsync.internal.inspect;

import io.agentsync.internal.diagnosis.CanceledJob;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.evidence.Surroundings;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of a store as one report sees them. Reads each thing when it is first needed. This class
 * is not thread-safe.
 */
public final class JobIndex {

  private final StoreView store;
  private final Scope covered;
  private boolean withHistory;
  private boolean oneSpace;
  private @Nullable Collection<String> current;
  private @Nullable Map<String, Cancellation> cancellations;

  /** Creates the view for a report on one run or job, or on the whole store. */
  public JobIndex(StoreView store, Scope covered) {
    this.store = store;
    this.covered = covered;
  }

  /** Also covers the cancellations of the jobs in the history. */
  public JobIndex withHistory() {
    withHistory = true;
    return this;
  }

  /** Covers only the waits of its own scope, even if that is neither a run nor a job. */
  JobIndex ofOneSpace() {
    oneSpace = true;
    return this;
  }

  /** Returns what may explain the waits that the report covers. */
  Surroundings surroundings(StoreView view, TimeSource time) {
    return oneSpace || covered.run().isPresent()
        ? Surroundings.ofOneSpace(view, time)
        : new Surroundings(view, time, this::current);
  }

  public Collection<String> current() {
    if (current == null) {
      current = new LinkedHashSet<>(JobJournals.current(store));
    }
    return current;
  }

  /** Returns whether a scope is a job that is no longer current. */
  public boolean isCleanedUp(Scope scope) {
    return scope
        .job()
        .filter(id -> !(current == null ? JobJournals.isCurrent(store, id) : current.contains(id)))
        .isPresent();
  }

  /** Returns the spaces of the sync points that the report covers, the jobs last. */
  public List<Space> spaces() {
    return spaces(this::current);
  }

  /** Returns the same with the jobs in the history. Call this before asking about cancellations. */
  public List<Space> spacesWithHistory() {
    withHistory = true;
    return spaces(
        () -> Stream.concat(current().stream(), JobJournals.past(store).stream()).toList());
  }

  private List<Space> spaces(Supplier<Collection<String>> jobs) {
    if (covered.run().isPresent()) {
      return List.of(SyncSpaces.syncPoints(covered));
    }
    return Stream.concat(
            store.spaces(SyncSpaces.SYNC_POINTS).stream(),
            new TreeSet<>(jobs.get()).stream().map(id -> SyncSpaces.syncPoints(Scope.ofJob(id))))
        .toList();
  }

  /** Returns the agents that the report covers, from a reader that may have read them already. */
  Roster roster(Registries agents) {
    List<Scope> registries = new ArrayList<>(List.of(ScopedName.registryOf(covered)));
    if (covered.run().isEmpty()) {
      current().stream().sorted().map(Scope::ofJob).forEach(registries::add);
    }
    return agents.roster(registries, it -> cancellation(it).isPresent());
  }

  public Optional<CanceledJob> cancellation(Scope scope) {
    return scope.job().map(id -> cancellations().get(id)).map(CanceledJob::new);
  }

  Standing standingOf(JournalName point, Generation wait) {
    Scope scope = SyncSpaces.scopeOf(point.space());
    return CanceledJob.standingOf(wait, scope, cancellation(scope).isPresent());
  }

  private Map<String, Cancellation> cancellations() {
    if (cancellations == null) {
      String id = covered.job().orElse(null);
      cancellations =
          id == null
              ? JobJournals.cancellations(
                  store, withHistory ? any -> true : Set.copyOf(current())::contains)
              : JobJournals.cancellation(store, id).map(it -> Map.of(id, it)).orElse(Map.of());
    }
    return cancellations;
  }
}
