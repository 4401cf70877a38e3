package io.agentsync.admin;

import io.agentsync.internal.agent.StartedCommands;
import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.engine.WriteObstacles;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.JobCache;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.OperatorRepairs;
import io.agentsync.internal.inspect.StoreCheck;
import io.agentsync.internal.inspect.StoreInspector;
import io.agentsync.internal.inspect.SurveyFiles;
import io.agentsync.internal.inspect.cleanup.StoreCleanup;
import io.agentsync.internal.inspect.health.StoreSurveyor;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.synchronizer.RememberedResults;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.synchronizer.StoredGathers;
import io.agentsync.internal.syncpoint.FanOutStages;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.BoundedRead;
import io.agentsync.internal.view.CombinedStore;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.journal.StoreCheckup;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.RepairReport;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.SyncStory;
import io.agentsync.model.TimeSource;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.UnreadableSyncPointException;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.CleanupResult;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.PlainAdvice;
import io.agentsync.model.report.Progress;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Tally;
import io.agentsync.model.report.UnusedDeclaration;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Inspects, repairs and cleans up the sync points of a store, on behalf of operators and tools.
 *
 * <p>This is the facade over {@code internal.inspect} that both {@code AgentSynchronizer} and
 * {@code sync-diag} use. It validates arguments and adds the store's location to suggested
 * commands. It never participates in a sync point, which is left to {@link ScriptWaits}. Inspection
 * writes nothing, so a read-only client can use it.
 *
 * <p>An instance covers the run or job of its synchronizer, or the whole store if neither is set.
 * This class is thread-safe.
 */
public final class StoreAdmin {

  /** Keeps {@link #remove} from blocking indefinitely on a busy store. */
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(5);

  /** One thread reads the store for all of these, so more of them would gain little. */
  private static final int MOST_THREADS = 4;

  private final ScopeContext context;
  private final StartedCommands commands;
  private final JournalStore store;

  /** What readers see: the gathers among the sync points. */
  final StoreView combined;

  private final Space space;
  private final TimeSource clock;
  final TimeSource time;
  private final Audience audience;
  private final StoreHandle handle;
  private final AgentReader agents;
  private final StoreInspector inspector;
  private final JobCache cache;
  private final Reports reports;

  private volatile Progress progress = Progress.NONE;

  /** Creates the operations on the job or run of a context, or else on the whole store. */
  @SuppressWarnings("exports")
  public StoreAdmin(ScopeContext context) {
    this(context, new StartedCommands(context.store(), context.handle(), context.time()));
  }

  /** Like the other constructor, for a synchronizer that starts commands too. */
  @SuppressWarnings("exports")
  public StoreAdmin(ScopeContext context, StartedCommands commands) {
    this.context = context;
    this.commands = commands;
    this.store = context.store();
    this.combined = StoreView.of(new CombinedStore(store));
    this.space = SyncSpaces.syncPoints(context.scope());
    this.clock = context.time();
    this.time = context.timeForReaders();
    this.audience = context.audience();
    this.handle = context.handle();
    this.agents = new AgentReader(store, this.time, scope());
    this.inspector = new StoreInspector(combined, this.time, audience);
    OperatorRepairs repairs =
        new OperatorRepairs(store, inspector, handle, this.time, context.settings().operator());
    this.cache = new JobCache(store, audience, new JobSettler(this.time, audience));
    this.reports =
        new Reports(
            space,
            inspector,
            new StoreSurveyor(this.time, audience, inspector, this::writeObstacle),
            repairs,
            this.time,
            covered -> new JobIndex(combined, covered, Optional.of(cache)));
  }

  /** Returns what keeps all agents from writing to the store, as far as its engine can tell. */
  public Optional<String> writeObstacle() {
    return store instanceof WriteObstacles engine ? engine.writeObstacle() : Optional.empty();
  }

  /** Returns the verdict on one wait, given the {@link #writeObstacle}. */
  public Tally verdictOn(WaitDiagnosis wait, Optional<String> obstacle) {
    if (obstacle.isEmpty()) {
      return wait.tally();
    }
    StoreReport alone =
        StoreReport.ofWaits(List.of(wait.point()), List.of(wait), wait.explanations(), List.of())
            .with(
                List.of(
                    HealthProblem.ofStore(
                        HealthProblem.Type.UNWRITABLE_STORE, store.location(), obstacle.get())));
    return HealthCheck.ofDiagnosis(time.now().wall()).judge(alone, any -> List.of()).tally();
  }

  /** Returns the run or job that this instance covers. */
  public Scope scope() {
    return SyncSpaces.scopeOf(space);
  }

  /**
   * Returns the job that this instance covers.
   *
   * @throws InvalidRequestException outside a job
   */
  public JobAdmin job() {
    return new JobAdmin(context);
  }

  /** Lists and finds jobs and runs, and reads their stories, for the tool. */
  public JobReports jobs() {
    return jobs(reports);
  }

  /** Does the same in the pass of some other reports. */
  public JobReports jobs(Reports pass) {
    return new JobReports(combined, pass::index, time, audience);
  }

  public LocalAgents localAgents() {
    return new LocalAgents(context, agents);
  }

  public ScriptWaits scriptWaits() {
    return new ScriptWaits(context, agents);
  }

  @SuppressWarnings("exports")
  public StartedCommands commands() {
    return commands;
  }

  @SuppressWarnings("exports")
  public StoredGathers gathers() {
    return context.gathers();
  }

  /** Returns the surveys, diagnoses and repairs in their typed form. */
  public Reports reports() {
    return reports;
  }

  /**
   * Saves what reports have found out about many sync points or jobs, so that the next process only
   * has to read what has changed. Only the same build may be given these bytes again.
   *
   * @param load returns the bytes saved under a name; content that is not recognized is ignored
   * @param save saves bytes under a name
   */
  public void saveSurveys(Function<String, byte[]> load, BiConsumer<String, byte[]> save) {
    SurveyFiles files = new SurveyFiles(store.location(), load, save);
    inspector.saveSurveys(files);
    cache.saveTo(files);
  }

  /** Lets the first report on many jobs use up to four threads, as far as there are processors. */
  public void reportInParallel() {
    cache.settleOn(Math.min(MOST_THREADS, Runtime.getRuntime().availableProcessors()));
  }

  /** Sets who is told how far a long report or cleanup has come. */
  public void onProgress(Progress listener) {
    progress = InternalModel.require("listener", listener);
    cache.onProgress(listener);
  }

  /**
   * Returns the clock of the store's server, which the times in all results refer to; empty if the
   * store has none. Reading this clock never contacts the server, and gives the local time until
   * another call has done so.
   */
  public Optional<TimeSource> serverClock() {
    return clock instanceof StoreClock ? Optional.of(clock) : Optional.empty();
  }

  /** Updates {@link #serverClock} if necessary and possible. */
  public void refreshServerClock() {
    if (clock instanceof StoreClock shared) {
      shared.refresh(StoreClock.MAX_AGE);
    }
  }

  /** Returns whether the store's location exists, even if no store has been created there yet. */
  public boolean locationExists() {
    return store.locationExists();
  }

  /** Returns whether the store is a directory that has not been created yet. */
  public boolean isMissingDirectory() {
    return store.onOneMachine() && !store.locationExists();
  }

  /**
   * Runs a read, and gives up on it if a server takes too long. A store on this machine is read
   * without a limit.
   *
   * @return empty if the time ran out, or the thread was interrupted
   */
  public <T> Optional<T> readWithin(Duration limit, Supplier<T> read) {
    try {
      return Optional.of(new BoundedRead<>(store, "sync-diag-read", read).await(limit));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Returns the sorted IDs of all sync points, without reading their records. */
  public List<String> syncPointIds() {
    return new SyncPointReader(combined).list(space).stream().map(JournalName::id).toList();
  }

  /** Returns the status of all sync points, sorted by run and ID, along with any read errors. */
  public StoreSurvey survey() {
    return reports.survey().toStoreSurvey();
  }

  /**
   * Returns the registered agents of this job, or those outside jobs, sorted by ID, along with any
   * read errors.
   */
  public RegistrySurvey agents() {
    return agents.survey();
  }

  /**
   * Returns the most recent role of each of the given agents, sorted by ID. This includes agents
   * that have been deregistered, for as long as their history exists. Agents that have no role or
   * cannot be read are omitted.
   */
  public Map<String, String> roles(Collection<String> agentIds) {
    InternalModel.requireAll("agentIds", agentIds).forEach(id -> Names.require("agent ID", id));
    return agents.roles(agentIds);
  }

  /**
   * Returns the status of every sync point with the given ID, whether it is in a run, in a current
   * job or in neither.
   *
   * @throws StoreException if any of them cannot be read
   */
  public List<SyncStatus> findInAllRuns(String syncId) {
    return reports.findInAllRuns(syncId).stream().map(WaitStatus::status).toList();
  }

  /**
   * Returns statistics for all generations, including archived ones. This reads the entire history.
   */
  public SyncStatistics statistics() {
    return reports.statistics().statistics();
  }

  /**
   * Returns the recorded history of a sync point, even if it has been cleaned up.
   *
   * @throws UnknownSyncPointException if nothing has been recorded for it
   */
  public SyncStory story(String syncId) {
    return reports.story(syncId).story();
  }

  /** Diagnoses all sync points, reading the registry only once. */
  public StoreDiagnosis diagnoseAll() {
    return reports.diagnoseAll().toStoreDiagnosis(store.location());
  }

  /** Checks that the store's location is suitable and that all of its records can be read. */
  public List<Check> checkUp() {
    return withStore(check().run(agents(), scope(), this::removableSessions));
  }

  /** Checks only the store's location and this machine. The store does not have to exist yet. */
  public List<Check> checkUpPlace() {
    return withStore(check().place());
  }

  /** Returns the script that creates the store, if its engine has one. */
  public Optional<String> setupScript() {
    return store instanceof StoreCheckup place ? place.setupScript() : Optional.empty();
  }

  /**
   * Applies a repair to the open generation of a sync point and reports the effect. If the deadline
   * has already passed, the generation ends as {@code TIMED_OUT} instead, unless the repair is an
   * extension.
   *
   * @throws UnknownSyncPointException if there is no such sync point
   * @throws io.agentsync.model.NotRequiredException if the repair excuses an agent that the
   *     generation does not require
   */
  public RepairReport repair(String syncId, SyncRepair how) {
    return repair(syncId, 0, how);
  }

  /**
   * Like {@link #repair(String, SyncRepair)}, but fails unless {@code generation} is the newest
   * generation or 0.
   */
  public RepairReport repair(String syncId, long generation, SyncRepair how) {
    return reports.repair(syncId, generation, how).report();
  }

  /**
   * Performs a dry run of {@link #repair}: returns or throws the same thing, but changes nothing.
   */
  public RepairReport previewRepair(String syncId, long generation, SyncRepair how) {
    return reports.previewRepair(syncId, generation, how).report();
  }

  /**
   * Removes sync points that have ended, along with anything that dead processes left behind. It
   * keeps the gathers that no lead has collected, and never creates a store.
   *
   * @throws io.agentsync.model.StoreBusyException if another cleanup is running
   */
  public CleanupReport cleanup(CleanupOptions options) {
    return cleanup(options, Optional.empty());
  }

  /**
   * Like {@link #cleanup(CleanupOptions)}, but also removes the gathers that no lead has collected,
   * whatever their state. A gather stays while a lead is waiting or its deadline is running.
   *
   * @param uncollectedOlderThan how old the last record of such a gather must be
   */
  public CleanupReport cleanup(CleanupOptions options, Duration uncollectedOlderThan) {
    return cleanup(options, Optional.of(CleanupOptions.requireAge(uncollectedOlderThan)));
  }

  private CleanupReport cleanup(CleanupOptions options, Optional<Duration> uncollected) {
    Duration age = InternalModel.require("options", options).olderThan();
    return cleanup(options, uncollected, age.isZero() ? UnusedDeclaration.LISTED_AFTER : age)
        .report();
  }

  /**
   * Like the other forms, for a caller that can tell an age of zero from none.
   *
   * @param declarationAge the age from which an unused declaration is listed as skipped
   */
  @SuppressWarnings("exports")
  public CleanupResult cleanup(
      CleanupOptions options, Optional<Duration> uncollected, Duration declarationAge) {
    if (space.inJob()
        && JobJournals.spaces(job().id()).stream().allMatch(it -> store.tombstones(it).isEmpty())) {
      job().requireKnown();
    }
    long began = RememberedResults.now();
    List<Space> spaces = spacesToClean();
    // A script may have written journals by hand, without a store around them.
    if (!store.exists() && spaces.stream().allMatch(it -> combined.list(it).isEmpty())) {
      return new CleanupResult(
          new CleanupReport(options.dryRun(), List.of(), List.of(), List.of(), List.of()),
          Set.of(),
          List.of());
    }
    StoreCleanup cleanup =
        new StoreCleanup(
            store, scope(), spaces, options, uncollected, handle::session, time, progress);
    CleanupReport report = cleanup.run();
    if (!options.dryRun()) {
      context
          .rememberedResults()
          .forEach(it -> it.removed(cleanup::hasRemoved, cleanup::foundAbsent, began));
    }
    return cleanup.withDeclarations(report, declarationAge, audience);
  }

  private List<Space> spacesToClean() {
    return space.run().isPresent() ? List.of(space) : combined.spaces(space.kind());
  }

  /** Returns the sessions that a cleanup with the default options would remove now. */
  private Set<String> removableSessions() {
    try {
      StoreCleanup dryRun =
          new StoreCleanup(
              store,
              scope(),
              spacesToClean(),
              new CleanupOptions(Duration.ZERO, CleanupOptions.COMPLETED.states(), true),
              Optional.empty(),
              handle::session,
              time,
              Progress.NONE);
      dryRun.run();
      return dryRun.removedSessions();
    } catch (StoreException e) {
      // A real cleanup would fail too, and the other checks report what cannot be read.
      return Set.of();
    }
  }

  /**
   * Returns the status of a sync point's newest generation.
   *
   * @throws UnknownSyncPointException if there is no such sync point
   * @throws UnreadableSyncPointException if all of its records are damaged
   */
  public SyncStatus status(String syncId) {
    return reports.status(syncId).status();
  }

  /** Returns the step or fan-out with the given ID; empty for any other wait. */
  public Optional<FanOutStage> stage(String gatherId) {
    return context
        .gathers()
        .reader()
        .read(SyncSpaces.gather(point(gatherId)), it -> FanOutStages.of(gatherId, it))
        .flatMap(stage -> stage);
  }

  /** Returns what people call the lead and the workers of a wait in this job. */
  @SuppressWarnings("exports")
  public ShownNames names(String syncId) {
    return ShownNames.of(scope(), stage(syncId));
  }

  /** Explains one attempt of a gather to people; empty if there is no such attempt. */
  @SuppressWarnings("exports")
  public Optional<WaitDiagnosis> explain(String gatherId, long attempt) {
    StoredGathers gathers = context.gathers();
    return gathers
        .read(gatherId)
        .filter(it -> it.status().point().generation() == attempt)
        .or(() -> gathers.read(gatherId, attempt))
        .map(gathers::explain)
        .map(GatherOutcomes::diagnosis);
  }

  /** Diagnoses a sync point. One that has been cleaned up is diagnosed from its history. */
  public SyncDiagnosis diagnose(String syncId) {
    return reports.diagnose(syncId).toSyncDiagnosis(writeObstacle());
  }

  /**
   * Diagnoses any generation that is still in the journal or the history.
   *
   * @param generation the number of the generation, or 0 for the newest
   * @throws UnknownSyncPointException if there is no such generation
   */
  public SyncDiagnosis diagnose(String syncId, long generation) {
    return reports.diagnose(syncId, generation).toSyncDiagnosis(writeObstacle());
  }

  /** Like {@link #survey}, but throws the first read error as a {@link StoreException}. */
  public StoreSurvey readableSurvey() {
    StoreSurvey survey = survey();
    requireReadable(survey.problems());
    return survey;
  }

  /** Throws a {@link StoreException} for the first problem that may be hiding data, if any. */
  public static void requireReadable(List<Problem> problems) {
    for (Problem problem : problems) {
      if (!problem.unused()) {
        throw new StoreException(problem.path(), problem.reason(), null);
      }
    }
  }

  /**
   * Removes a sync point that has ended or a gather that has been collected, and returns whether
   * this call removed it. A gather in a job stays, so that it can be reopened.
   */
  public boolean remove(String syncId) {
    JournalName point = point(syncId);
    Predicate<Generation> finished =
        it ->
            !it.open()
                && it.asGather()
                    .map(gather -> gather.queries().collected() && !space.inJob())
                    .orElse(true);
    long began = RememberedResults.now();
    Optional<Generation> newest = inspector.newest(point);
    boolean removed = false;
    if (newest.filter(finished).isPresent()) {
      JournalName name = newest.get() instanceof Gather ? SyncSpaces.gather(point) : point;
      removed = handle.session().remove(name, finished, REMOVAL_TIMEOUT);
      // Another process may have been faster.
      newest = removed ? newest : inspector.newest(point);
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
                it.remedy().map(advice -> audience.withStore(PlainAdvice.of(advice)).toString())))
        .toList();
  }

  private StoreCheck check() {
    return new StoreCheck(store, SyncSpaces.SYNC_POINTS, clock);
  }

  private JournalName point(String syncId) {
    return context.point(syncId);
  }
}
