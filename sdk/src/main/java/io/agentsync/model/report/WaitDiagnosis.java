package io.agentsync.model.report;

import io.agentsync.model.Cause;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Finding;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Participant;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The diagnosis of a barrier or a gather.
 *
 * @param explanations the causes, the worst first
 * @param unexplained the findings that say something that the causes do not
 * @param missed the previous generation, if waiting agents came too late for it
 */
public record WaitDiagnosis(
    WaitStatus point,
    List<Participant> participants,
    List<Explanation> explanations,
    List<Finding> findings,
    List<Finding> unexplained,
    List<Problem> problems,
    Optional<MissedGeneration> missed,
    Map<String, ErrorDetail> errorDetails) {
  public WaitDiagnosis(
      WaitStatus point,
      List<Participant> participants,
      List<Explanation> explanations,
      List<Finding> findings,
      List<Finding> unexplained,
      List<Problem> problems,
      Optional<MissedGeneration> missed) {
    this(point, participants, explanations, findings, unexplained, problems, missed, Map.of());
  }

  public SyncStatus status() {
    return point.status();
  }

  public List<Cause> causes() {
    return Explanation.causes(explanations);
  }

  public SyncDiagnosis toSyncDiagnosis() {
    return new SyncDiagnosis(status(), participants, causes(), findings, problems);
  }

  public boolean healthy() {
    return toSyncDiagnosis().healthy();
  }

  /** Returns this diagnosis with a fuller description of its gather. */
  public WaitDiagnosis withGather(GatherStatus gather) {
    return new WaitDiagnosis(
        point.with(status(), Optional.of(gather)),
        participants,
        explanations,
        findings,
        unexplained,
        problems,
        missed,
        errorDetails);
  }

  WaitDiagnosis withExplanations(List<Explanation> others) {
    return new WaitDiagnosis(
        point, participants, others, findings, unexplained, problems, missed, errorDetails);
  }

  /** Returns this diagnosis with one problem for each event. */
  public WaitDiagnosis forPeople() {
    return new WaitDiagnosis(
        point,
        participants,
        Explanation.forPeople(explanations, List.of(point)),
        findings,
        ManyWorkers.besidesCauses(this),
        problems,
        missed,
        errorDetails);
  }
}
