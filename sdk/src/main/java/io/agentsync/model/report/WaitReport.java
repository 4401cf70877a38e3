package io.agentsync.model.report;

import io.agentsync.model.Finding;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncDiagnosis;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The verdict on one wait, from the problems that a {@link StoreReport} would have for it. Every
 * format, the exit code and the public view use its tally.
 *
 * @param unwritable why no agent can write to the store
 */
public record WaitReport(
    WaitDiagnosis diagnosis, Optional<String> unwritable, List<HealthProblem> problems) {

  public static WaitReport of(WaitDiagnosis found, Optional<String> unwritable) {
    List<HealthProblem> problems =
        new ArrayList<>(
            WaitProblems.in(
                StoreReport.ofWaits(
                    List.of(found.point()), List.of(found), found.explanations(), List.of())));
    if (unwritable.isPresent()) {
      problems.replaceAll(Marking::inUnwritableStore);
      problems.addFirst(
          HealthProblem.ofStore(HealthProblem.Type.UNWRITABLE_STORE, "", unwritable.get()));
    }
    return new WaitReport(found, unwritable, problems);
  }

  public Tally tally() {
    return Tally.of(problems, 0);
  }

  /** Returns the public view, in which an obstacle to writing is the first finding. */
  public SyncDiagnosis toSyncDiagnosis() {
    List<Finding> findings = new ArrayList<>();
    unwritable.ifPresent(it -> findings.add(new UnwritableStore(it).toFinding()));
    // A finding is harmless if its cause is, as when a deadline nears while an agent restarts.
    boolean healthy = tally().healthy();
    for (HealthProblem each : diagnosis.remarks()) {
      findings.add((healthy ? each.toBuilder().severity(Severity.INFO).build() : each).toFinding());
    }
    return new SyncDiagnosis(
        diagnosis.status(),
        diagnosis.participants(),
        Explanation.toCauses(diagnosis.explanations()),
        findings,
        diagnosis.problems());
  }
}
