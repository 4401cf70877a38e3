package io.agentsync.model.report;

import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Participant;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The diagnosis of a barrier or a gather. Its {@link WaitReport} has the verdict.
 *
 * @param explanations the causes, the worst first
 * @param remarks all findings
 * @param unexplained the findings that say something that the causes do not
 * @param missed the previous generation, if waiting agents came too late for it
 */
public record WaitDiagnosis(
    WaitStatus point,
    List<Participant> participants,
    List<Explanation> explanations,
    List<HealthProblem> remarks,
    List<HealthProblem> unexplained,
    List<Problem> problems,
    Optional<MissedGeneration> missed,
    Map<String, ErrorDetail> errorDetails) {

  public WaitDiagnosis {
    unexplained = unexplained.stream().map(it -> it.toBuilder().at(point.name()).build()).toList();
  }

  public SyncStatus status() {
    return point.status();
  }

  /** Returns whether a finding needs attention that none of the causes covers. */
  public boolean hasFurtherWarning() {
    return unexplained.stream().anyMatch(it -> it.severity() != Severity.INFO);
  }

  /** Returns this diagnosis with a fuller description of its wait. */
  public WaitDiagnosis with(WaitStatus fuller) {
    return new WaitDiagnosis(
        fuller, participants, explanations, remarks, unexplained, problems, missed, errorDetails);
  }

  WaitDiagnosis with(List<Explanation> causes, List<HealthProblem> besides) {
    return new WaitDiagnosis(
        point, participants, causes, remarks, besides, problems, missed, errorDetails);
  }
}
