package io.agentsync.admin;

import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.diagnosis.text.EndedAgentText;
import io.agentsync.internal.inspect.health.AgentProblems;
import io.agentsync.internal.inspect.health.RequiredAgents;
import io.agentsync.model.Names;
import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.AgentTrouble.Concern;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.HealthProblem.Status;
import io.agentsync.model.report.Marking;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitProblems;
import io.agentsync.model.report.WaitStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whether a store is healthy, from the facts about the store itself, its agents and its
 * waits. Those who show the verdict differ only in these thresholds.
 *
 * @param warnAfter how long a wait may last, a step be overdue, or a team or program be quiet,
 *     before that is a warning, even if all seems well
 * @param failAfter the same for an error
 * @param forgetAfter how long a failure counts if a later run has succeeded; empty for no limit
 * @param allowsRestarts whether an agent that has stopped cleanly gets time to come back
 * @param required the agents that should be running
 * @param capabilities how many agents with each of these capabilities should be running
 */
public record HealthCheck(
    Optional<Duration> warnAfter,
    Optional<Duration> failAfter,
    Optional<Duration> forgetAfter,
    boolean allowsRestarts,
    Set<String> required,
    Map<String, Integer> capabilities,
    Instant now) {

  /** How long a failure counts by default, if a later run has succeeded. */
  public static final Duration FORGET_AFTER = Duration.ofDays(1);

  /** Sorts the requirements, because they are part of the name of a state file. */
  public HealthCheck {
    required = Names.sorted(required);
    capabilities = Collections.unmodifiableMap(new TreeMap<>(capabilities));
  }

  /** Returns the thresholds of {@code stats --check} without further options. */
  public static HealthCheck usual(Instant now) {
    return withoutLimits(Optional.of(FORGET_AFTER), /* allowsRestarts= */ true, now);
  }

  /** Returns the thresholds for someone who is investigating: whatever has a cause counts. */
  public static HealthCheck ofDiagnosis(Instant now) {
    return withoutLimits(Optional.empty(), /* allowsRestarts= */ false, now);
  }

  static HealthCheck withoutLimits(
      Optional<Duration> forgetAfter, boolean allowsRestarts, Instant now) {
    return new HealthCheck(
        Optional.empty(), Optional.empty(), forgetAfter, allowsRestarts, Set.of(), Map.of(), now);
  }

  /** Returns whether some agents have to be running, so that even an empty store is a problem. */
  public boolean requiresAgents() {
    return !required.isEmpty() || !capabilities.isEmpty();
  }

  /**
   * Completes the list of problems, and decides which of them count. Failures of any age do,
   * because this knows nothing of later runs.
   */
  StoreReport judge(StoreReport found, RequiredAgents finder) {
    List<AgentTrouble> agents = found.grouped().agents();
    Map<ScopedName, AgentTrouble> troubled = AgentProblems.byName(agents);
    List<HealthProblem> problems = new ArrayList<>(WaitProblems.in(found));
    problems.replaceAll(it -> AgentProblems.withErrors(it, troubled));
    agents.stream()
        .filter(it -> it.concern() != Concern.NONE && !hasForgotten(it))
        .sorted(Comparator.comparing(it -> it.type() == HealthProblem.Type.FAILED_BLOCK))
        .map(AgentProblems::of)
        .forEach(problems::add);
    problems.addAll(finder.missing(required, troubled));
    problems.addAll(finder.missingCapabilities(capabilities, found));
    problems.addAll(found.problems());
    problems.sort(Comparator.comparing(it -> it.kind() != Kind.STORE));
    problems.replaceAll(this::rated);
    return found.with(Marking.mark(problems, found));
  }

  private HealthProblem rated(HealthProblem problem) {
    // Either limit of the user replaces the default rule for hangs.
    boolean hung = problem.hung() && warnAfter.isEmpty() && failAfter.isEmpty();
    Severity severity = problem.severity();
    if (exceeds(problem.since(), failAfter)) {
      severity = Severity.ERROR;
    } else if (severity == Severity.INFO && (hung || exceeds(problem.since(), warnAfter))) {
      severity = Severity.WARNING;
    }
    boolean mayRestart =
        allowsRestarts
            && problem.endedAt().isEmpty()
            && Explanation.mayBeRestarting(problem.stoppedAt(), now);
    return problem.toBuilder()
        .severity(severity)
        .status(mayRestart ? Status.MUTED : Status.OWN)
        .build();
  }

  /**
   * Returns whether a block has failed too long ago. It may never run again, so it needs no later
   * success.
   */
  boolean hasForgotten(AgentTrouble agent) {
    return agent.type() == HealthProblem.Type.FAILED_BLOCK
        && isOld(Optional.of(agent.endedAt().orElse(now)));
  }

  /** Returns whether a failure is old enough to be forgotten. */
  boolean isOld(Optional<Instant> endedAt) {
    return exceeds(endedAt, forgetAfter);
  }

  private boolean exceeds(Optional<Instant> since, Optional<Duration> limit) {
    return since.isPresent()
        && limit.isPresent()
        && Duration.between(since.get(), now).compareTo(limit.get()) >= 0;
  }

  /**
   * Returns the advice for a problem of a gather in which several workers have hit a rate limit.
   */
  public static Optional<String> afterRateLimit(HealthProblem problem, List<WaitStatus> waits) {
    return waits.stream()
        .filter(it -> problem.cause().isPresent() && it.scope().equals(problem.scope()))
        .flatMap(it -> it.gather().stream())
        .filter(it -> problem.ids().contains(it.point().syncId()))
        .filter(it -> !Collections.disjoint(JournalCauses.rateLimited(it), problem.agents()))
        .findFirst()
        .map(it ->
            EndedAgentText.fewerAtATime(JournalCauses.styleOf(it)) + ", and run the job again");
  }
}
