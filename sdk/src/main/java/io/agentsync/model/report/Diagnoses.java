package io.agentsync.model.report;

import io.agentsync.model.Blocker;
import io.agentsync.model.Cause;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.SyncDiagnosis;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The diagnoses of all barriers and gathers of a run or a store.
 *
 * @param explanations the causes, the worst first
 * @param agents the agents that have failed, died or stopped responding
 * @param roster all registered agents
 * @param lastFailedRuns as in a {@link Survey}
 */
public record Diagnoses(
    List<WaitDiagnosis> points,
    List<Explanation> explanations,
    List<Problem> problems,
    List<AgentTrouble> agents,
    Roster roster,
    Standstill standstill,
    Map<String, Instant> lastFailedRuns) {

  public List<Cause> causes() {
    return Explanation.causes(explanations);
  }

  public List<WaitStatus> waits() {
    return points.stream().map(WaitDiagnosis::point).toList();
  }

  /** Returns the part that the health check judges. */
  public Survey toSurvey() {
    return new Survey(
        Optional.empty(),
        waits(),
        explanations,
        problems,
        agents,
        points.stream().filter(WaitDiagnosis::hasFurtherWarning).toList(),
        standstill,
        lastFailedRuns);
  }

  public StoreDiagnosis toStoreDiagnosis() {
    List<SyncDiagnosis> each = points.stream().map(WaitDiagnosis::toSyncDiagnosis).toList();
    return new StoreDiagnosis(each, Blocker.among(causes()), problems, causes());
  }

  /** Returns these diagnoses with one problem for each event. */
  public Diagnoses forPeople() {
    List<WaitStatus> waits = waits();
    return new Diagnoses(
        points.stream().map(it -> it.explanations().isEmpty() ? it : it.forPeople()).toList(),
        Explanation.forPeople(explanations, waits),
        problems,
        new DeadPrograms(waits).inAgents(agents),
        roster,
        standstill,
        lastFailedRuns);
  }
}
