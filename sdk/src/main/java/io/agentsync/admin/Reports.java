package io.agentsync.admin;

import io.agentsync.internal.inspect.OperatorRepairs;
import io.agentsync.internal.inspect.StoreInspector;
import io.agentsync.internal.inspect.health.StoreSurveyor;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.Arguments;
import io.agentsync.model.Names;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Story;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitRepair;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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

  Reports(Space space, StoreInspector inspector, StoreSurveyor surveyor, OperatorRepairs repairs) {

    this.space = space;
    this.scope = SyncSpaces.scopeOf(space);
    this.inspector = inspector;
    this.surveyor = surveyor;
    this.repairs = repairs;
  }

  public Survey survey() {
    return surveyor.survey(scope);
  }

  Survey surveyWithAgents() {
    return surveyor.surveyWithAgents(scope);
  }

  public Diagnoses diagnoseAll() {
    return surveyor.diagnoseAll(scope);
  }

  /**
   * Returns the registered agents. Without a run or job, that includes the agents of all current
   * jobs.
   */
  public Roster agents() {
    return inspector.agents().roster(scope);
  }

  /** Returns the activities of agents in any jobs. */
  public Map<ScopedName, AgentActivity> activities(Collection<ScopedName> agents) {
    return inspector.agents().activities(agents);
  }

  /** Returns where the agents of some jobs are blocked. {@link Scope#NONE} stands for all runs. */
  public Map<ScopedName, String> waitingAgents(Set<Scope> registries) {
    return inspector.waitingAgents(registries);
  }

  public List<WaitStatus> findInAllRuns(String syncId) {
    return inspector.everywhere(point(syncId).id());
  }

  public WaitHistory statistics() {
    return inspector.statistics(scope).take();
  }

  public WaitHistory timeline(Optional<String> syncId) {
    return inspector.statistics(scope).timeline(syncId);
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
    return repairs.repair(point(syncId), generation, Arguments.require("how", how));
  }

  public WaitRepair previewRepair(String syncId, long generation, SyncRepair how) {
    return repairs.preview(point(syncId), generation, Arguments.require("how", how));
  }

  private JournalName point(String syncId) {
    return space.journal(Names.require("sync point ID", syncId));
  }
}
