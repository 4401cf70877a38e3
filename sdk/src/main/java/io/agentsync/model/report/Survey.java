package io.agentsync.model.report;

import io.agentsync.model.Blocker;
import io.agentsync.model.Cause;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The barriers and gathers of a run or a store.
 *
 * @param explanations the causes, the worst first
 * @param agents the agents that are in trouble, if the survey has looked for them
 * @param withWarnings the diagnoses that have a warning besides their causes, if it has looked for
 *     those
 * @param lastFailedRuns by job, the latest time at which a run of its program may have failed
 */
public record Survey(
    Optional<String> run,
    List<WaitStatus> points,
    List<Explanation> explanations,
    List<Problem> problems,
    List<AgentTrouble> agents,
    List<WaitDiagnosis> withWarnings,
    Standstill standstill,
    Map<String, Instant> lastFailedRuns) {

  public Survey(
      Optional<String> run,
      List<WaitStatus> points,
      List<Explanation> explanations,
      List<Problem> problems) {
    this(run, points, explanations, problems, List.of(), List.of(), Standstill.NONE, Map.of());
  }

  public List<Cause> causes() {
    return Explanation.causes(explanations);
  }

  /**
   * Includes the running teams whose phases a cleanup has removed, if the survey has looked for
   * them.
   */
  public List<Team> teams() {
    return Stream.concat(Team.among(points).stream(), standstill.cleanedUp().stream()).toList();
  }

  public StoreSurvey toStoreSurvey() {
    List<SyncStatus> statuses = points.stream().map(WaitStatus::status).toList();
    return new StoreSurvey(run, statuses, Blocker.among(causes()), problems, causes());
  }

  /** Returns this survey with one problem for each event. */
  public Survey forPeople() {
    return new Survey(
        run,
        points.stream().map(it -> it.withFailures(agents)).toList(),
        Explanation.forPeople(explanations, points),
        problems,
        new DeadPrograms(points).inAgents(agents),
        withWarnings.stream().map(it -> it.explanations().isEmpty() ? it : it.forPeople()).toList(),
        standstill,
        lastFailedRuns);
  }
}
