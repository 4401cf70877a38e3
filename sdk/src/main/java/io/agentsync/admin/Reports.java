package io.agentsync.admin;

import io.agentsync.internal.alert.CheckResult;
import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.engine.WriteObstacles;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.JobCache;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.OperatorRepairs;
import io.agentsync.internal.inspect.StoreInspector;
import io.agentsync.internal.inspect.SurveyFiles;
import io.agentsync.internal.inspect.health.LaterSuccesses;
import io.agentsync.internal.inspect.health.RequiredAgents;
import io.agentsync.internal.inspect.health.StoreSurveyor;
import io.agentsync.internal.inspect.health.VanishedFailures;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.synchronizer.StoredGathers;
import io.agentsync.internal.syncpoint.FanOutStages;
import io.agentsync.internal.view.CombinedStore;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.InternalModel;
import io.agentsync.model.Names;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.CheckIns;
import io.agentsync.model.report.Crashes;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.StoreSnapshot;
import io.agentsync.model.report.Story;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitRepair;
import io.agentsync.model.report.WaitReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.Whereabouts;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads the reports on a run, a job or a whole store, and repairs single waits. Each cause has its
 * actions, and each gather its state. {@code AgentSynchronizer} returns the public views of these
 * results, and its methods describe the arguments and exceptions.
 *
 * <p>Only a repair writes, so a read-only client can use all else. This class is thread-safe.
 */
public final class Reports {

  /** One thread reads the store for all of these, so more of them would gain little. */
  private static final int MOST_THREADS = 4;

  /** What readers see: the gathers among the sync points. */
  final StoreView view;

  final StoreInspector inspector;
  final AgentReader agents;
  final JobCache cache;
  final TimeSource time;

  private final ScopeContext context;
  private final Function<Scope, JobIndex> indexes;

  /** Creates the reports on the job or run of a context, or else on the whole store. */
  @SuppressWarnings("exports")
  public Reports(ScopeContext context) {
    this.context = context;
    this.time = context.timeForReaders();
    this.view = StoreView.of(new CombinedStore(context.store()));
    this.inspector = new StoreInspector(view, time, context.audience());
    this.agents = new AgentReader(context.store(), time, context.scope());
    this.cache =
        new JobCache(context.store(), context.audience(), new JobSettler(time, context.audience()));
    this.indexes = covered -> new JobIndex(view, covered, Optional.of(cache));
  }

  private Reports(Reports all, Function<Scope, JobIndex> indexes) {
    this.context = all.context;
    this.time = all.time;
    this.view = all.view;
    this.inspector = all.inspector;
    this.agents = all.agents;
    this.cache = all.cache;
    this.indexes = indexes;
  }

  /**
   * Returns the reports for one command. They list the jobs, and check the finished ones for
   * changes, only once between them. That object is not thread-safe.
   */
  public Reports inOnePass() {
    Map<Scope, JobIndex> known = new HashMap<>();
    return new Reports(this, it -> known.computeIfAbsent(it, indexes));
  }

  /**
   * Saves what reports have found out about many sync points or jobs, so that the next process only
   * has to read what has changed. Only the same build may be given these bytes again.
   *
   * @param load returns the bytes saved under a name; content that is not recognized is ignored
   * @param save saves bytes under a name
   */
  public void saveSurveys(Function<String, byte[]> load, BiConsumer<String, byte[]> save) {
    SurveyFiles files = new SurveyFiles(context.location(), load, save);
    inspector.saveSurveys(files);
    cache.saveTo(files);
  }

  /** Lets the first report on many jobs use up to four threads, as far as there are processors. */
  public void reportInParallel() {
    cache.settleOn(Math.min(MOST_THREADS, Runtime.getRuntime().availableProcessors()));
  }

  /** Lists and finds jobs and runs, and reads their stories. */
  public JobReports jobs() {
    return new JobReports(view, this::index, time, context.audience());
  }

  /** Returns what keeps all agents from writing to the store, as far as its engine can tell. */
  public Optional<String> writeObstacle() {
    return context.store() instanceof WriteObstacles engine
        ? engine.writeObstacle()
        : Optional.empty();
  }

  /** Returns only the waits and their causes. It reads no more, so it has no verdict. */
  public StoreReport survey() {
    return surveyor().survey(index());
  }

  /** Also returns the agents, and the problems for someone who is investigating. */
  public StoreReport report() {
    return report(HealthCheck.ofDiagnosis(time.now().wall()));
  }

  /** Does the same with the thresholds of a check. */
  public StoreReport report(HealthCheck check) {
    return judge(check, surveyor().surveyWithAgents(index()));
  }

  /** Returns the {@link #report()} on one of the jobs that these reports cover. */
  public StoreReport reportOn(Scope job) {
    return judge(
        HealthCheck.ofDiagnosis(time.now().wall()),
        surveyor().surveyWithAgents(indexes.apply(job)));
  }

  /** Also returns what the agents are doing, as the same pass has found it. */
  public StoreSnapshot snapshot(HealthCheck check) {
    StoreSnapshot found = surveyor().snapshot(index());
    return new StoreSnapshot(judge(check, found.report()), found.activities(), found.whereabouts());
  }

  /** Returns a report that has the diagnosis of every wait. */
  public StoreReport diagnoseAll() {
    return diagnoseAll(HealthCheck.ofDiagnosis(time.now().wall()));
  }

  public StoreReport diagnoseAll(HealthCheck check) {
    return judge(check, surveyor().diagnoseAll(index(), any -> true, it -> it));
  }

  /**
   * Returns a report on the open and unhealthy waits, for agents that need not {@link CheckIns
   * check in}.
   */
  public StoreReport diagnoseForCodingAgents() {
    return judge(
        HealthCheck.ofDiagnosis(time.now().wall()),
        surveyor()
            .diagnoseAll(
                index(),
                it -> it.status().open() || !WaitReport.of(it, Optional.empty()).tally().healthy(),
                CheckIns::optional));
  }

  /**
   * Returns what it takes to compare a verdict with the earlier ones.
   *
   * @param unreadable what the check could not read
   */
  public CheckResult checkResult(
      HealthCheck check, StoreReport found, Collection<Problem> unreadable) {
    return new CheckResult(
        check.now(),
        found,
        found.grouped().agents().stream().filter(it -> !check.hasForgotten(it)).toList(),
        unreadable,
        (since, problems) -> new VanishedFailures(index(), time, since, problems).besides(found),
        agents -> new Registries(index().view(), time).finishedAmong(agents));
  }

  /**
   * Returns the registered agents. Without a run or job, that includes the agents of all current
   * jobs.
   */
  public Roster agents() {
    return inspector.agents().roster(index());
  }

  /** Returns only the agents of this job, or those outside jobs, as their journals have them. */
  public RegistrySurvey registry() {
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

  /** Returns the activities of agents in any jobs. */
  public Activities activities(Collection<ScopedName> agents) {
    return inspector.agents().activities(agents);
  }

  /**
   * Returns the crashes of the members of some teams at or after a time, the latest first.
   *
   * @param history names the members that have since been removed from these teams
   */
  public List<Crashes> crashes(List<Team> teams, WaitHistory history, Instant since) {
    return inspector.agents().crashes(teams, history, since);
  }

  /** Returns which of the given agents are known to be suspended. */
  public Set<ScopedName> suspended(Collection<AgentEntry> agents) {
    return inspector.agents().suspended(agents);
  }

  /** Returns where the agents of some jobs are blocked. {@link Scope#NONE} stands for all runs. */
  public Whereabouts waitingAgents(Set<Scope> registries) {
    return inspector.waitingAgents(registries, index());
  }

  /** Returns the first generation of a sync point that has not been archived. */
  public Optional<Long> firstGeneration(ScopedName point) {
    return inspector.firstGeneration(point);
  }

  public List<String> syncPointIds() {
    return new SyncPointReader(view)
        .list(SyncSpaces.syncPoints(context.scope())).stream().map(JournalName::id).toList();
  }

  public List<WaitStatus> findInAllRuns(String syncId) {
    return inspector.everywhere(context.point(syncId).id(), indexes.apply(Scope.NONE));
  }

  public WaitHistory statistics() {
    return inspector.statistics(index()).take();
  }

  /** Also says where the time has gone, and leaves out the waits that have ended before a time. */
  public WaitHistory statisticsWithCosts(Instant since) {
    return inspector.statistics(index()).takeWithCosts(since);
  }

  public WaitHistory timeline(Optional<String> syncId) {
    return inspector.statistics(index()).timeline(syncId);
  }

  public WaitStatus status(String syncId) {
    return inspector.status(context.point(syncId));
  }

  public WaitDiagnosis diagnose(String syncId) {
    return inspector.diagnose(context.point(syncId));
  }

  public WaitDiagnosis diagnose(String syncId, long generation) {
    return inspector.diagnose(context.point(syncId), generation);
  }

  /** Returns the step or fan-out with the given ID; empty for any other wait. */
  public Optional<FanOutStage> stage(String gatherId) {
    return context
        .gathers()
        .reader()
        .read(SyncSpaces.gather(context.point(gatherId)), it -> FanOutStages.of(gatherId, it))
        .flatMap(stage -> stage);
  }

  /** Returns what people call the lead and the workers of a wait in this job. */
  public ShownNames names(String syncId) {
    return ShownNames.of(context.scope(), stage(syncId));
  }

  /** Explains one attempt of a gather to people; empty if there is no such attempt. */
  public Optional<WaitDiagnosis> explain(String gatherId, long attempt) {
    StoredGathers gathers = context.gathers();
    return gathers
        .read(gatherId)
        .filter(it -> it.status().point().generation() == attempt)
        .or(() -> gathers.read(gatherId, attempt))
        .map(gathers::explain)
        .map(GatherOutcomes::diagnosis);
  }

  /** Adds the verdict to a diagnosis, which also depends on whether agents can write. */
  public WaitReport judge(WaitDiagnosis wait) {
    return WaitReport.of(wait, writeObstacle());
  }

  public Story story(String syncId) {
    return inspector.story(context.point(syncId));
  }

  public WaitRepair repair(String syncId, long generation, SyncRepair how) {
    return repairs().repair(context.point(syncId), generation, InternalModel.require("how", how));
  }

  public WaitRepair previewRepair(String syncId, long generation, SyncRepair how) {
    return repairs().preview(context.point(syncId), generation, InternalModel.require("how", how));
  }

  /** Returns the round of a generation, if it is at a phase and the store still has it. */
  public Optional<Long> round(String syncId, long generation) {
    return inspector.round(context.point(syncId), generation);
  }

  /** Throws a {@link StoreException} for the first problem that may be hiding data, if any. */
  public static void requireReadable(List<Problem> problems) {
    for (Problem problem : problems) {
      if (!problem.unused()) {
        throw new StoreException(problem.path(), problem.reason(), null);
      }
    }
  }

  /** Adds the verdict to what a pass has found. In one run or job, no failure is forgotten. */
  private StoreReport judge(HealthCheck check, StoreReport found) {
    Scope scope = context.scope();
    StoreReport judged = check.judge(found, new RequiredAgents(index().view(), time, scope));
    Predicate<HealthProblem> isOld = it -> it.counts() && check.isOld(it.endedAt());
    return scope.run().isEmpty() && judged.problems().stream().anyMatch(isOld)
        ? new LaterSuccesses(index(), found.points()).forget(judged, isOld)
        : judged;
  }

  private JobIndex index() {
    return indexes.apply(context.scope());
  }

  private StoreSurveyor surveyor() {
    return new StoreSurveyor(time, context.audience(), inspector, this::writeObstacle);
  }

  private OperatorRepairs repairs() {
    return new OperatorRepairs(
        context.store(), inspector, context.handle(), time, context.settings().operator());
  }
}
