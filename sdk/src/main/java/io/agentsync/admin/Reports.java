package io.agentsync.admin;

import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.OperatorRepairs;
import io.agentsync.internal.inspect.StoreInspector;
import io.agentsync.internal.inspect.health.StoreSurveyor;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.InternalModel;
import io.agentsync.model.Names;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.CheckIns;
import io.agentsync.model.report.Crashes;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.StoreSnapshot;
import io.agentsync.model.report.Story;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitRepair;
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
import java.util.function.Function;

/**
 * The results of {@link StoreAdmin} in the form that the tool presents: each cause has its actions,
 * and each gather its state. The methods of the same names in {@code StoreAdmin} describe the
 * arguments and exceptions. This class is thread-safe.
 */
public final class Reports {

  private final Space space;
  private final Scope scope;
  private final StoreInspector inspector;
  private final StoreSurveyor surveyor;
  private final OperatorRepairs repairs;
  private final TimeSource time;
  private final Function<Scope, JobIndex> indexes;

  Reports(
      Space space,
      StoreInspector inspector,
      StoreSurveyor surveyor,
      OperatorRepairs repairs,
      TimeSource time,
      Function<Scope, JobIndex> indexes) {
    this.space = space;
    this.scope = SyncSpaces.scopeOf(space);
    this.inspector = inspector;
    this.surveyor = surveyor;
    this.repairs = repairs;
    this.time = time;
    this.indexes = indexes;
  }

  /**
   * Returns the reports for one command. They list the jobs, and check the finished ones for
   * changes, only once between them. That object is not thread-safe.
   */
  public Reports inOnePass() {
    Map<Scope, JobIndex> known = new HashMap<>();
    return new Reports(
        space, inspector, surveyor, repairs, time, it -> known.computeIfAbsent(it, indexes));
  }

  JobIndex index() {
    return indexes.apply(scope);
  }

  public HealthReports health() {
    return new HealthReports(this::index, time, scope);
  }

  /** Returns only the waits and their causes. It reads no more, so it has no verdict. */
  public StoreReport survey() {
    return surveyor.survey(index());
  }

  /** Also returns the agents, and the problems for someone who is investigating. */
  public StoreReport report() {
    return report(HealthCheck.ofDiagnosis(time.now().wall()));
  }

  /** Does the same with the thresholds of a check. */
  public StoreReport report(HealthCheck check) {
    return health().judge(check, surveyor.surveyWithAgents(index()));
  }

  /** Also returns what the agents are doing, as the same pass has found it. */
  public StoreSnapshot snapshot(HealthCheck check) {
    StoreSnapshot found = surveyor.snapshot(index());
    return new StoreSnapshot(
        health().judge(check, found.report()), found.activities(), found.whereabouts());
  }

  /** Returns a report that has the diagnosis of every wait. */
  public StoreReport diagnoseAll() {
    return diagnoseAll(HealthCheck.ofDiagnosis(time.now().wall()));
  }

  public StoreReport diagnoseAll(HealthCheck check) {
    return health().judge(check, surveyor.diagnoseAll(index(), any -> true, it -> it));
  }

  /**
   * Returns a report on the open and unhealthy waits, for agents that need not {@link CheckIns
   * check in}.
   */
  public StoreReport diagnoseForCodingAgents() {
    return health()
        .judge(
            HealthCheck.ofDiagnosis(time.now().wall()),
            surveyor.diagnoseAll(
                index(), it -> it.status().open() || !it.healthy(), CheckIns::optional));
  }

  /**
   * Returns the registered agents. Without a run or job, that includes the agents of all current
   * jobs.
   */
  public Roster agents() {
    return inspector.agents().roster(index());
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

  public List<WaitStatus> findInAllRuns(String syncId) {
    return inspector.everywhere(point(syncId).id(), indexes.apply(Scope.NONE));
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
    return inspector.status(point(syncId));
  }

  public WaitDiagnosis diagnose(String syncId) {
    return inspector.diagnose(point(syncId));
  }

  public WaitDiagnosis diagnose(String syncId, long generation) {
    return inspector.diagnose(point(syncId), generation);
  }

  public Story story(String syncId) {
    return inspector.story(point(syncId));
  }

  public WaitRepair repair(String syncId, long generation, SyncRepair how) {
    return repairs.repair(point(syncId), generation, InternalModel.require("how", how));
  }

  public WaitRepair previewRepair(String syncId, long generation, SyncRepair how) {
    return repairs.preview(point(syncId), generation, InternalModel.require("how", how));
  }

  /** Returns the round of a generation, if it is at a phase and the store still has it. */
  public Optional<Long> round(String syncId, long generation) {
    return inspector.round(point(syncId), generation);
  }

  private JournalName point(String syncId) {
    return space.journal(Names.require("sync point ID", syncId));
  }
}
