package io.agentsync.admin;

import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.inspect.StoreCheck;
import io.agentsync.internal.inspect.cleanup.StoreCleanup;
import io.agentsync.internal.synchronizer.RememberedResults;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.journal.StoreCheckup;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.InternalModel;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.CleanupResult;
import io.agentsync.model.report.PlainAdvice;
import io.agentsync.model.report.Progress;
import io.agentsync.model.report.UnusedDeclaration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks and cleans up a store, as {@code sync-diag doctor} and {@code cleanup} do. The methods of
 * the same names in {@code AgentSynchronizer} describe the arguments and exceptions.
 */
public final class Maintenance {

  /** Keeps {@link #remove} from blocking indefinitely on a busy store. */
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(5);

  private final ScopeContext context;
  private final JournalStore store;
  private final Space space;
  private final Reports reports;
  private final Progress progress;

  Maintenance(ScopeContext context, Reports reports, Progress progress) {
    this.context = context;
    this.store = context.store();
    this.space = SyncSpaces.syncPoints(context.scope());
    this.reports = reports;
    this.progress = progress;
  }

  public List<Check> checkUp() {
    return withStore(
        new StoreCheck(store, context.time())
            .run(reports.registry(), context.scope(), this::removableSessions));
  }

  public List<Check> checkUpPlace() {
    return withStore(new StoreCheck(store, context.time()).place());
  }

  /** Returns the script that creates the store, if its engine has one. */
  public Optional<String> setupScript() {
    return store instanceof StoreCheckup place ? place.setupScript() : Optional.empty();
  }

  /** Cleans up, including the gathers that no lead has collected if an age is given for them. */
  public CleanupReport cleanup(CleanupOptions options, Optional<Duration> uncollected) {
    Duration age = InternalModel.require("options", options).olderThan();
    return cleanup(options, uncollected, age.isZero() ? UnusedDeclaration.LISTED_AFTER : age)
        .report();
  }

  /**
   * Does the same for a caller that can tell an age of zero from none.
   *
   * @param declarationAge the age from which an unused declaration is listed as skipped
   */
  @SuppressWarnings("exports")
  public CleanupResult cleanup(
      CleanupOptions options, Optional<Duration> uncollected, Duration declarationAge) {
    if (space.inJob()
        && JobJournals.spaces(context.scope().id()).stream()
            .allMatch(it -> store.tombstones(it).isEmpty())) {
      new JobAdmin(context).requireKnown();
    }
    long began = RememberedResults.now();
    List<Space> spaces = spacesToClean();
    // A script may have written journals by hand, without a store around them.
    if (!store.exists() && spaces.stream().allMatch(it -> reports.view.list(it).isEmpty())) {
      return new CleanupResult(
          new CleanupReport(options.dryRun(), List.of(), List.of(), List.of(), List.of()),
          Set.of(),
          List.of());
    }
    StoreCleanup cleanup = prepare(spaces, options, uncollected, progress);
    CleanupReport report = cleanup.run();
    if (!options.dryRun()) {
      context
          .rememberedResults()
          .forEach(it -> it.removed(cleanup::hasRemoved, cleanup::foundAbsent, began));
    }
    return cleanup.withDeclarations(report, declarationAge, context.audience());
  }

  private List<Space> spacesToClean() {
    return space.run().isPresent() ? List.of(space) : reports.view.spaces(space.kind());
  }

  private StoreCleanup prepare(
      List<Space> spaces,
      CleanupOptions options,
      Optional<Duration> uncollected,
      Progress listener) {
    return new StoreCleanup(
        store,
        context.scope(),
        spaces,
        options,
        uncollected,
        context::session,
        context.timeForReaders(),
        listener);
  }

  /** Returns the sessions that a cleanup with the default options would remove now. */
  private Set<String> removableSessions() {
    try {
      CleanupOptions usual =
          new CleanupOptions(Duration.ZERO, CleanupOptions.COMPLETED.states(), true);
      StoreCleanup dryRun = prepare(spacesToClean(), usual, Optional.empty(), Progress.NONE);
      dryRun.run();
      return dryRun.removedSessions();
    } catch (StoreException e) {
      // A real cleanup would fail too, and the other checks report what cannot be read.
      return Set.of();
    }
  }

  /**
   * Removes a sync point that has ended or a gather that has been collected, and returns whether
   * this call removed it. A gather in a job stays, so that it can be reopened.
   */
  public boolean remove(String syncId) {
    JournalName point = context.point(syncId);
    Predicate<Generation> finished =
        it ->
            !it.open()
                && it.asGather()
                    .map(gather -> gather.queries().collected() && !space.inJob())
                    .orElse(true);
    long began = RememberedResults.now();
    Optional<Generation> newest = reports.inspector.newest(point);
    boolean removed = false;
    if (newest.filter(finished).isPresent()) {
      JournalName name = newest.get() instanceof Gather ? SyncSpaces.gather(point) : point;
      removed = context.session().remove(name, finished, REMOVAL_TIMEOUT);
      // Another process may have been faster.
      newest = removed ? newest : reports.inspector.newest(point);
    }
    for (RememberedResults agent : context.rememberedResults()) {
      if (removed) {
        agent.removed(point, began);
      } else if (newest.isEmpty()) {
        agent.absent(point, began);
      }
    }
    return removed;
  }

  private List<Check> withStore(List<Check> checks) {
    return checks.stream()
        .map(it ->
            new Check(
                it.name(),
                it.grade(),
                it.found(),
                it.remedy()
                    .map(
                        advice -> context.audience().withStore(PlainAdvice.of(advice)).toString())))
        .toList();
  }
}
