package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Canceled;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.Participant;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The diagnosis of a canceled job, in which only damage to the store is a problem (JOB-5). */
public record CanceledJob(Cancellation by) {

  /** Returns the cancellation that has ended a wait, if one has. */
  public static Optional<CanceledJob> thatEnded(Generation wait, Scope scope) {
    End end = wait.end().orElse(null);
    if (scope.isJob()
        && end != null
        && end.cause().isPresent()
        && StoredReasons.read(end.cause().get()).reason() instanceof Canceled it) {
      return Optional.of(
          new CanceledJob(new Cancellation(scope.id(), it.actor(), it.note(), end.due())));
    }
    return Optional.empty();
  }

  /**
   * Returns whether anyone still needs the agents that a wait is missing.
   *
   * @param canceled whether its job is known to be canceled
   */
  public static Standing standingOf(Generation wait, Scope scope, boolean canceled) {
    if (!wait.completed() && (canceled || thatEnded(wait, scope).isPresent())) {
      return Standing.CANCELED;
    }
    if (!(wait instanceof Gather gather)) {
      return Standing.ORDINARY;
    }
    if (gather.isUnused()
        || gather.queries().wasCutShortByRedo()
        || (!gather.completed() && gather.queries().abandoned())) {
      return Standing.ABANDONED;
    }
    return gather.queries().endedEarly() ? Standing.ENDED_EARLY : Standing.ORDINARY;
  }

  /** Returns the one cause of the job's waits that have not succeeded. */
  public Explanation explain(List<String> syncIds) {
    Explanation own =
        FailedWaits.explainCancellation(syncIds.get(0), by.job(), by.actor(), by.reason(), by.at());
    return own.toBuilder()
        .syncIds(Set.copyOf(syncIds))
        .key("canceled " + by.job())
        .gist("")
        .build();
  }

  /** Diagnoses one of the job's sync points, given the causes that concern it. */
  public WaitDiagnosis diagnose(
      Facts facts, WaitStatus point, List<Explanation> causes, Audience audience) {
    Explanation own = explain(List.of(point.status().syncId()));
    List<Participant> participants = facts.participants();
    List<HealthProblem> damage =
        Remarks.on(facts, point, audience).filter(AbandonedGathers::isAboutTheStore).toList();
    List<HealthProblem> findings = new ArrayList<>(damage);
    findings.add(
        HealthProblem.finding(
            "canceled",
            Severity.INFO,
            own.message(),
            own.evidence(),
            audience.text(own.advice()),
            Set.of()));
    List<Explanation> shown =
        Stream.concat(causes.stream().filter(it -> !it.over()), Stream.of(own))
            .map(it -> it.to(audience))
            .toList();
    List<Problem> problems = new ArrayList<>(facts.problems());
    problems.addAll(facts.registry().problems());
    return new WaitDiagnosis(
        point,
        participants,
        shown,
        findings,
        shown.size() > 1 ? List.of() : damage,
        problems,
        Optional.empty(),
        Map.of());
  }
}
