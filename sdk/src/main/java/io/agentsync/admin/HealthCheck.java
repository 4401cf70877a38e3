package io.agentsync.admin;

import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Finding;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.CauseTraits.Trait;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Decides what a monitoring system should be told about a store.
 *
 * @param warnAfter how long a wait may last before it is a warning, even if all seems well
 * @param failAfter how long a wait may last before it is an error
 */
public record HealthCheck(Optional<Duration> warnAfter, Optional<Duration> failAfter, Instant now) {

  /** How long a failure counts by default, if a later run has succeeded. */
  public static final Duration FORGET_AFTER = Duration.ofDays(1);

  /**
   * Finds urgent causes, other findings, and agents that failed or stopped responding, of any age.
   */
  public List<HealthProblem> problems(Diagnoses found, List<AgentEntry> agents) {
    List<HealthProblem> problems = new ArrayList<>();
    Map<ScopedName, Instant> accountedFor = new HashMap<>(found.accountedFor());
    for (Explanation each : Explanation.stillRelevant(found.explanations(), found.waits())) {
      Cause cause = each.cause();
      if (severity(cause) != Severity.INFO) {
        problems.add(ofCause(each, severity(cause)));
        // An agent may have ended since a wait for it failed.
        if (!cause.over() || CauseTraits.of(cause.kind()).is(Trait.ABOUT_THE_AGENT)) {
          // A later run may have used the name again.
          Instant until = cause.since().filter(any -> cause.over()).orElse(Instant.MAX);
          for (String id : cause.agents()) {
            accountedFor.merge(
                ScopedName.ofAgent(id, each.scope()),
                until,
                BinaryOperator.maxBy(Comparator.naturalOrder()));
          }
        }
      }
    }
    for (WaitDiagnosis point : found.points()) {
      for (Finding finding : point.unexplained()) {
        if (finding.severity() != Severity.INFO) {
          problems.add(ofFinding(point.point(), finding));
        }
      }
    }
    for (AgentEntry agent : agents) {
      Instant covered = accountedFor.getOrDefault(agent.name(), Instant.MIN);
      if (isUnhealthy(agent) && agent.info().registeredAt().isAfter(covered)) {

        problems.add(ofAgent(agent.info(), agent.scope()));
      }
    }
    return problems;
  }

  /** Returns whether an agent has failed or stopped responding. */
  public static boolean isUnhealthy(AgentEntry entry) {
    AgentInfo agent = entry.info();
    return !entry.canceled()
        && (agent.status() == AgentStatus.ERROR
            || agent.liveness() == Liveness.DEAD
            || agent.liveness() == Liveness.SUSPECT);
  }

  private Severity severity(Cause cause) {
    if (cause.over()) {
      return cause.severity();
    }
    if (cause.severity() == Severity.ERROR || exceeds(cause, failAfter)) {
      return Severity.ERROR;
    }
    return exceeds(cause, warnAfter) ? Severity.WARNING : cause.severity();
  }

  private boolean exceeds(Cause cause, Optional<Duration> limit) {
    return limit.isPresent()
        && cause.since().isPresent()
        && Duration.between(cause.since().get(), now).compareTo(limit.get()) >= 0;
  }

  static HealthProblem ofCause(Explanation found, Severity severity) {
    Cause cause = found.cause();
    String topic = cause.kind() == CauseKind.DAMAGED ? "damaged" : "";
    return new HealthProblem(
        Kind.SYNC_POINT,
        cause.syncId(),
        found.scope(),
        severity,
        cause.message(),
        topic,
        cause.agents(),
        Optional.of(cause),
        SameReason.of(found));
  }

  private static HealthProblem ofFinding(WaitStatus point, Finding finding) {
    return new HealthProblem(
        Kind.SYNC_POINT,
        point.status().syncId(),
        point.scope(),
        finding.severity(),
        finding.message(),
        finding.code(),
        finding.agents(),
        Optional.empty(),
        finding.code());
  }

  private static HealthProblem ofAgent(AgentInfo agent, Scope scope) {
    boolean failed = agent.status() == AgentStatus.ERROR;
    String message =
        failed
            ? "reported status ERROR" + agent.lastAction().map(action -> ": " + action).orElse("")
            : agent.liveness() + ": " + agent.evidence();
    Severity severity =
        failed || agent.liveness() == Liveness.DEAD ? Severity.ERROR : Severity.WARNING;
    return new HealthProblem(
        Kind.AGENT,
        agent.agentId(),
        scope,
        severity,
        message,
        "",
        Set.of(),
        Optional.empty(),
        failed
            ? SameReason.ofError(agent.lastAction().orElse(""), scope)
            : agent.liveness().name());
  }
}
