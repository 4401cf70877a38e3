package io.agentsync.internal.inspect;

import io.agentsync.internal.diagnosis.CanceledJob;
import io.agentsync.internal.evidence.RelatedSyncPoints;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.JobCopy;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of a store as one report, or the reports of one command, see them. Reads each thing when
 * it is first needed, and only once. This class is not thread-safe.
 */
public final class JobIndex {

  private final StoreView store;
  private final Scope covered;
  private final Optional<JobCache> cache;
  private final List<Problem> damagedMoves = new ArrayList<>();

  /** The jobs that the reports have asked for so far, whether or not they were looked up yet. */
  private final Set<String> included = new HashSet<>();

  private final Set<String> lookedUp = new HashSet<>();
  private final Map<String, Optional<SettledJob>> withVersion = new HashMap<>();
  private boolean withHistory;
  private boolean wasComplete;
  private boolean oneSpace;
  private @Nullable Collection<String> current;
  private @Nullable Map<String, Instant> moves;
  private @Nullable List<Space> runs;
  private @Nullable Map<String, Cancellation> cancellations;

  /** Creates the index for a report on one run or job, or on the whole store, without a cache. */
  public JobIndex(StoreView store, Scope covered) {
    this(store, covered, Optional.empty());
  }

  public JobIndex(StoreView store, Scope covered, Optional<JobCache> cache) {
    this.store = store;
    this.covered = covered;
    this.cache = cache;
  }

  /** Returns the index for a report on a copy, whose job counts as current. */
  public static JobIndex of(JobCopy copy, Optional<Cancellation> cancellation) {
    JobIndex index = new JobIndex(copy.view(), Scope.ofJob(copy.job()));
    index.withHistory = true;
    index.current = List.of(copy.job());
    index.moves = Map.of();
    index.runs = List.of();
    index.cancellations = cancellation.map(it -> Map.of(copy.job(), it)).orElse(Map.of());
    return index;
  }

  public Scope covered() {
    return covered;
  }

  /** Also covers the cancellations of the jobs in the history. */
  public JobIndex withHistory() {
    if (!withHistory && covered.run().isEmpty()) {
      cancellations = null;
    }
    withHistory = true;
    return this;
  }

  /** Covers only the waits of its own scope, even if that is neither a run nor a job. */
  JobIndex ofOneSpace() {
    oneSpace = true;
    return this;
  }

  /** Returns what may explain the waits that the report covers. */
  RelatedSyncPoints related(StoreView view, TimeSource time) {
    return oneSpace || covered.run().isPresent()
        ? RelatedSyncPoints.ofOneSpace(view, time)
        : new RelatedSyncPoints(view, time, this::current);
  }

  public Collection<String> current() {
    if (current == null) {
      current = new LinkedHashSet<>(JobJournals.current(store));
    }
    return current;
  }

  /** Returns when each job was last moved to the history, even if it is current again. */
  public Map<String, Instant> moves(Consumer<Problem> damage) {
    if (moves == null) {
      moves = JobJournals.moves(store, damagedMoves::add);
    }
    damagedMoves.forEach(damage);
    return moves;
  }

  /**
   * Returns the jobs that cleanups have moved to the history since a time, if the report covers the
   * whole store.
   */
  public List<String> movedSince(Instant since) {
    return covered.run().isPresent()
        ? List.of()
        : moves(damage -> {}).entrySet().stream()
            .filter(it -> !it.getValue().isBefore(since))
            .map(Map.Entry::getKey)
            .toList();
  }

  /** Returns whether a scope is a job that is no longer current. */
  public boolean isCleanedUp(Scope scope) {
    return scope
        .job()
        .filter(id -> !(current == null ? JobJournals.isCurrent(store, id) : current.contains(id)))
        .isPresent();
  }

  /** Finds out which of some jobs are {@link #settled}, if the report covers the whole store. */
  public void include(Collection<String> jobs) {
    include(jobs, false);
  }

  private void include(Collection<String> jobs, boolean complete) {
    included.addAll(jobs);
    if (cache.isEmpty() || covered.run().isPresent() || !JobCache.isWorthUsing(included.size())) {
      return;
    }
    Set<String> wanted = new HashSet<>(included);
    wanted.removeAll(lookedUp);
    if (!wanted.isEmpty() || (complete && !wasComplete)) {
      wasComplete |= complete;
      withVersion.putAll(cache.get().find(wanted, included, complete, cancellations()));
      lookedUp.addAll(wanted);
    }
  }

  /** Returns what the reports say about a job that has been included, if it need not be read. */
  public Optional<SettledJob> settled(Scope scope) {
    return scope.job().flatMap(id -> withVersion.getOrDefault(id, Optional.empty()));
  }

  public Optional<SettledJob> settled(Space space) {
    return settled(SyncSpaces.scopeOf(space));
  }

  /** Returns the spaces that have to be read. */
  public List<Space> unsettled(List<Space> spaces) {
    return spaces.stream().filter(it -> settled(it).isEmpty()).toList();
  }

  /** Returns a view for reading the jobs that have been included and are not settled. */
  public StoreView view() {
    if (covered.isJob()) {
      return store.focusedOn(Set.of(covered.id()));
    }
    Set<String> rest = new HashSet<>(included);
    rest.removeIf(id -> settled(Scope.ofJob(id)).isPresent());

    return store.focusedOn(rest);
  }

  /** Returns the spaces of the sync points outside jobs. Include the jobs first. */
  public List<Space> runs() {
    if (runs == null) {
      runs = store.spaces(SyncSpaces.SYNC_POINTS, withVersion.keySet());
    }
    return runs;
  }

  /** Returns the spaces of the sync points that the report covers, the jobs last. */
  public List<Space> spaces() {
    return covered.run().isPresent()
        ? List.of(SyncSpaces.syncPoints(covered))
        : spacesOf(current(), false);
  }

  /** Returns the same with the jobs in the history. */
  public List<Space> spacesWithHistory() {
    withHistory();
    if (covered.run().isPresent()) {
      return spaces();
    }
    Set<String> jobs = new HashSet<>(current());
    jobs.addAll(moves(damage -> {}).keySet());
    return spacesOf(jobs, true);
  }

  private List<Space> spacesOf(Collection<String> jobs, boolean complete) {
    include(jobs, complete);
    return Stream.concat(
            runs().stream(),
            jobs.stream().sorted().map(id -> SyncSpaces.syncPoints(Scope.ofJob(id))))
        .toList();
  }

  /** Returns the registries that the report covers. No agent is registered in a settled job. */
  List<Scope> registries() {
    List<Scope> registries = new ArrayList<>(List.of(ScopedName.registryOf(covered)));
    if (covered.run().isEmpty()) {
      include(current());
      current().stream()
          .sorted()
          .map(Scope::ofJob)
          .filter(it -> settled(it).isEmpty())
          .forEach(registries::add);
    }
    return registries;
  }

  public Optional<CanceledJob> cancellation(Scope scope) {
    return scope.job().map(id -> cancellations().get(id)).map(CanceledJob::new);
  }

  boolean isCanceled(Scope scope) {
    return cancellation(scope).isPresent();
  }

  Standing standingOf(JournalName point, Generation wait) {
    Scope scope = SyncSpaces.scopeOf(point.space());
    return CanceledJob.standingOf(wait, scope, isCanceled(scope));
  }

  private Map<String, Cancellation> cancellations() {
    if (cancellations == null) {
      String id = covered.job().orElse(null);
      cancellations =
          id == null
              ? JobJournals.cancellations(store, withHistory ? any -> true : current()::contains)
              : JobJournals.cancellation(store, id).map(it -> Map.of(id, it)).orElse(Map.of());
    }
    return cancellations;
  }

  /** Returns all jobs or all runs, sorted. Of a run, only tombstones may be left. */
  public static List<Scope> allScopes(StoreView store, boolean jobs) {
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
