package io.agentsync.model.report;

import io.agentsync.model.Cause;
import io.agentsync.model.Finding;
import io.agentsync.model.Participant;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncStatus;
import java.util.List;

/**
 * The diagnosis of a barrier or a gather.
 *
 * @param explanations the causes, the worst first
 * @param unexplained the findings that say something that the causes do not
 */
public record WaitDiagnosis(
    WaitStatus point,
    List<Participant> participants,
    List<Explanation> explanations,
    List<Finding> findings,
    List<Finding> unexplained,
    List<Problem> problems) {

  public SyncStatus status() {
    return point.status();
  }

  public List<Cause> causes() {
    return Explanation.causes(explanations);
  }

  public SyncDiagnosis toSyncDiagnosis() {
    return new SyncDiagnosis(status(), participants, causes(), findings, problems);
  }
}
