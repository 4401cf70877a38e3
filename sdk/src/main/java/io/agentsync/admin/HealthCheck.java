package io.agentsync.admin;

import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.diagnosis.text.EndedAgentText;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.AgentTrouble.Concern;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.LeftBehind;
import io.agentsync.model.report.QuietProgram;
import io.agentsync.model.report.Remark;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.CauseTraits.Trait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Decides what a monitoring system should be told about a store.
 *
 * @param warnAfter how long a wait may last, or a program be quiet between its stages, before that
 *     is a warning, even if all seems well
 * @param failAfter the same for an error
 */
public record HealthCheck(Optional<Duration> warnAfter, Optional<Duration> failAfter, Instant now) {

  /** How long a failure counts by default, if a later run has succeeded. */
  public static final Duration FORGET_AFTER = Duration.ofDays(1);

  /** Finds urgent causes, other findings, and agents that need attention, of any age. */
  public List<Incident> incidents(Diagnoses found) {
    List<HealthProblem> findings = new ArrayList<>();
    for (WaitDiagnosis point : found.points()) {
      for (Remark finding : point.unexplained()) {
        if (finding.severity() != Severity.INFO) {
          findings.add(ofFinding(point.point(), finding));
        }
      }
    }
    List<Incident> ofQuiet = new ArrayList<>();
    List<AgentTrouble> agents = new ArrayList<>(found.agents());
    for (QuietProgram program : found.quiet()) {
      Severity severity = severity(program);
      if (severity != Severity.INFO) {
        ofQuiet.add(Incidents.ofQuiet(program, severity, now));
        // The missing heartbeats of a suspended program are the same problem.
        agents.removeIf(it -> it.name().equals(program.name()) && it.severity() != Severity.ERROR);
      }
    }
    return Stream.concat(
            incidents(found.waits(), found.explanations(), findings, agents).stream(),
            ofQuiet.stream())
        .toList();
  }

  /** Finds the same without the findings, which a survey does not have. */
  List<Incident> incidents(Survey found) {
    return incidents(found.points(), found.explanations(), List.of(), found.agents());
  }

  private List<Incident> incidents(
      List<WaitStatus> waits,
      List<Explanation> causes,
      List<HealthProblem> findings,
      List<AgentTrouble> agents) {
    LeftBehind leftBehind = new LeftBehind(agents);
    List<Explanation> alarms =
        leftBehind.others(Explanation.stillRelevant(causes, waits)).stream()
            .filter(it -> severity(it.cause()) != Severity.INFO)
            .toList();
    Map<ScopedName, WaitStatus> byName = new HashMap<>();
    waits.forEach(it -> byName.put(it.name(), it));
    Stream<Incident> ofWaits =
        Stream.concat(
                alarms.stream().map(it -> ofCause(it, severity(it.cause()))),
                findings.stream().filter(it -> !leftBehind.contains(it.scope(), it.ids())))
            .map(it -> Incidents.ofWaits(it, byName));
    return Stream.concat(ofWaits, unexplained(agents, alarms).map(Incidents::ofAgent)).toList();
  }

  /** Returns the agents that fail their job or run, unless an urgent cause already names them. */
  public static List<AgentTrouble> failedAgents(Diagnoses found) {
    return withoutCause(found, Concern.FAILS_ITS_JOB);
  }

  /** Returns the other agents that need attention, unless an urgent cause already names them. */
  public static List<AgentTrouble> unhealthyAgents(Diagnoses found) {
    return withoutCause(found, Concern.UNHEALTHY);
  }

  /** Returns the dead agents that still matter, unless an urgent cause already names them. */
  public static List<AgentTrouble> deadAgents(Survey found) {
    return withoutCause(found.agents(), found.explanations()).filter(AgentTrouble::died).toList();
  }

  private static List<AgentTrouble> withoutCause(Diagnoses found, Concern concern) {
    return withoutCause(found.agents(), found.explanations())
        .filter(it -> it.concern() == concern)
        .toList();
  }

  private static Stream<AgentTrouble> withoutCause(
      List<AgentTrouble> agents, List<Explanation> causes) {
    return unexplained(
        agents,
        new LeftBehind(agents).others(causes).stream().filter(it -> it.cause().urgent()).toList());
  }

  private static Stream<AgentTrouble> unexplained(
      List<AgentTrouble> agents, List<Explanation> alarms) {
    Map<ScopedName, Instant> named = new HashMap<>();
    for (Explanation each : alarms) {
      Cause cause = each.cause();
      // An agent may have ended since a wait for it failed.
      if (!cause.over() || CauseTraits.of(cause.kind()).is(Trait.ABOUT_THE_AGENT)) {
        // A later run may have used the name again.
        Instant until = cause.since().filter(any -> cause.over()).orElse(Instant.MAX);
        for (String id : cause.agents()) {
          named.merge(
              ScopedName.ofAgent(id, each.scope()),
              until,
              BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
      }
    }
    return agents.stream()
        .filter(it -> it.concern() != Concern.NONE)
        .filter(it -> it.since().isAfter(named.getOrDefault(it.name(), Instant.MIN)));
  }

  /**
   * Returns the advice for a problem of a gather in which several workers have hit a rate limit.
   */
  public static Optional<String> afterRateLimit(HealthProblem problem, List<WaitStatus> waits) {
    boolean limited =
        waits.stream()
            .filter(it -> problem.cause().isPresent() && it.scope().equals(problem.scope()))
            .flatMap(it -> it.gather().stream())
            .filter(it -> problem.ids().contains(it.point().syncId()))
            .anyMatch(it -> !Collections.disjoint(JournalCauses.rateLimited(it), problem.agents()));
    return limited
        ? Optional.of(EndedAgentText.FEWER_AT_A_TIME + ", and run the job again")
        : Optional.empty();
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

  private Severity severity(QuietProgram program) {
    if (exceeds(program.since(), failAfter)) {
      return Severity.ERROR;
    }
    return exceeds(program.since(), warnAfter) || program.holdsUpNextRun(now)
        ? Severity.WARNING
        : Severity.INFO;
  }

  private boolean exceeds(Cause cause, Optional<Duration> limit) {
    return cause.since().isPresent() && exceeds(cause.since().get(), limit);
  }

  private boolean exceeds(Instant since, Optional<Duration> limit) {
    return limit.isPresent() && Duration.between(since, now).compareTo(limit.get()) >= 0;
  }

  static HealthProblem ofCause(Explanation found, Severity severity) {
    Cause cause = found.cause();
    String topic = cause.kind() == CauseKind.DAMAGED ? "damaged" : "";
    return new HealthProblem(
        Kind.SYNC_POINT,
        cause.syncId(),
        found.scope(),
        severity,
        found.words().message(),
        topic,
        cause.agents(),
        Optional.of(found),
        SameReason.of(found),
        Optional.empty());
  }

  private static HealthProblem ofFinding(WaitStatus point, Remark finding) {
    return new HealthProblem(
        Kind.SYNC_POINT,
        point.status().syncId(),
        point.scope(),
        finding.severity(),
        finding.message(),
        finding.code(),
        finding.agents(),
        Optional.empty(),
        finding.code(),
        Optional.empty());
  }
}
