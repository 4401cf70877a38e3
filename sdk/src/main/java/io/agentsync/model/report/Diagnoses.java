package io.agentsync.model.report;

import io.agentsync.model.Blocker;
import io.agentsync.model.Cause;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.SyncDiagnosis;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The diagnoses of all barriers and gathers of a run or a store.
 *
 * @param explanations the causes, the worst first
 * @param accountedFor the agents for which a wait decides whether their failure matters, each with
 *     the time up to which that covers its registrations
 */
public record Diagnoses(
    List<WaitDiagnosis> points,
    List<Explanation> explanations,
    List<Problem> problems,
    Map<ScopedName, Instant> accountedFor) {

  public List<Cause> causes() {
    return Explanation.causes(explanations);
  }

  public List<WaitStatus> waits() {
    return points.stream().map(WaitDiagnosis::point).toList();
  }

  public StoreDiagnosis toStoreDiagnosis() {
    List<SyncDiagnosis> each = points.stream().map(WaitDiagnosis::toSyncDiagnosis).toList();
    return new StoreDiagnosis(each, Blocker.among(causes()), problems, causes());
  }
}
