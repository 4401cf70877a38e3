package io.agentsync.model.report;

import io.agentsync.model.Cause;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Finding;
import io.agentsync.model.Participant;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The diagnosis of a barrier or a gather.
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
    List<Remark> remarks,
    List<Remark> unexplained,
    List<Problem> problems,
    Optional<MissedGeneration> missed,
    Map<String, ErrorDetail> errorDetails) {

  public WaitDiagnosis {
    unexplained = unexplained.stream().map(it -> it.in(point.scope())).toList();
  }

  public WaitDiagnosis(
      WaitStatus point,
      List<Participant> participants,
      List<Explanation> explanations,
      List<Remark> remarks,
      List<Remark> unexplained,
      List<Problem> problems,
      Optional<MissedGeneration> missed) {
    this(point, participants, explanations, remarks, unexplained, problems, missed, Map.of());
  }

  public SyncStatus status() {
    return point.status();
  }

  public List<Cause> causes() {
    return Explanation.causes(explanations);
  }

  public List<Finding> findings() {
    return remarks.stream().map(Remark::toFinding).toList();
  }

  public SyncDiagnosis toSyncDiagnosis() {
    return new SyncDiagnosis(status(), participants, causes(), findings(), problems);
  }

  /** Returns whether a finding needs attention that none of the causes covers. */
  public boolean hasFurtherWarning() {
    return unexplained.stream().anyMatch(it -> it.severity() != Severity.INFO);
  }

  public boolean healthy() {
    return toSyncDiagnosis().healthy();
  }

  /** Returns this diagnosis with a fuller description of its gather. */
  public WaitDiagnosis withGather(ExplainedGather gather) {
    return new WaitDiagnosis(
        point.with(status(), Optional.of(gather.status()), gather.words()),
        participants,
        explanations,
        remarks,
        unexplained,
        problems,
        missed,
        errorDetails);
  }

  /** Returns this diagnosis of a phase with a fuller description of its team. */
  public WaitDiagnosis withTeam(Team team) {
    return new WaitDiagnosis(
        point.in(team, point.phase().orElseThrow()),
        participants,
        explanations,
        remarks,
        unexplained,
        problems,
        missed,
        errorDetails);
  }

  WaitDiagnosis withExplanations(List<Explanation> others) {
    return new WaitDiagnosis(
        point, participants, others, remarks, unexplained, problems, missed, errorDetails);
  }

  /** Returns this diagnosis with one problem for each event. */
  public WaitDiagnosis forPeople() {
    return new WaitDiagnosis(
        point,
        participants,
        Explanation.forPeople(explanations, List.of(point)),
        remarks,
        ManyWorkers.besidesCauses(this),
        problems,
        missed,
        errorDetails);
  }
}
