package io.agentsync.internal.inspect.health;

import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Culprit;
import io.agentsync.model.report.Culprit.Condition;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ProblemBuilder;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.ErrorSummary;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the problems that troubled agents amount to, and adds their errors to other problems. */
public final class AgentProblems {
  private AgentProblems() {}

  /** Returns the worst trouble of each agent. */
  public static Map<ScopedName, AgentTrouble> byName(List<AgentTrouble> agents) {
    Map<ScopedName, AgentTrouble> troubled = new HashMap<>();
    agents.stream()
        .sorted(Comparator.comparing(AgentTrouble::severity))
        .forEach(it -> troubled.put(it.name(), it));
    return troubled;
  }

  public static HealthProblem of(AgentTrouble agent) {
    // Unlike the name of a job's agent, the name of a shared agent does not say where it failed.
    boolean failsRun =
        agent.concern() == AgentTrouble.Concern.FAILS_ITS_JOB && !agent.worksIn().isJob();
    String run =
        agent.worksIn().run().filter(any -> failsRun).map(" (in run %s)"::formatted).orElse("");
    // An agent outside runs is a problem until it is restarted or removed.
    Optional<Instant> endedAt = agent.endedAt().filter(any -> agent.worksIn().run().isPresent());
    // Runs share their agents, and a program fails once in each of its runs.
    boolean lasts =
        endedAt.isEmpty() || (agent.worksIn().isJob() && !Programs.standsForProgram(agent.id()));
    return new ProblemBuilder(
            agent.type(),
            agent.name(),
            agent.severity(),
            Text.of(Text.quote(agent.message(), agent.summary()), run))
        .trouble(agent)
        .run(agent.worksIn())
        .code(agent.reason())
        .marks(Set.of(agent.mark()))
        .blamed(Set.of(agent.id()))
        .endedAt(endedAt)
        .errors(
            agent
                .clueBesidesMessage()
                .map(it -> Map.of(agent.id(), ErrorSummary.quote(it)))
                .orElse(Map.of()))
        .culprits(lasts ? List.of(Culprit.of(agent)) : List.of())
        .build();
  }

  /**
   * Adds the errors of a problem's agents, so that it shows them, and is recognized by them whether
   * or not anyone is waiting.
   */
  public static HealthProblem withErrors(
      HealthProblem problem, Map<ScopedName, AgentTrouble> troubled) {
    Map<String, Text.Quote> errors = new TreeMap<>(problem.errors());
    // The headline of a death quotes the error only if a command has printed it and then exited.
    boolean died = problem.cause().filter(it -> it.kind() == CauseKind.DIED).isPresent();
    if (died && !problem.message().hasQuote()) {
      for (String id : problem.agents()) {
        AgentTrouble agent = troubled.get(ScopedName.ofAgent(id, problem.scope()));
        if (agent != null && agent.since().isBefore(problem.failedAt().orElse(Instant.MAX))) {
          agent.clue().ifPresent(it -> errors.put(id, ErrorSummary.quote(it)));
        }
      }
    }
    List<Culprit> culprits = new ArrayList<>();
    for (Culprit each : problem.culprits()) {
      AgentTrouble agent = troubled.get(each.name());
      if (problem.endedAt().isPresent()) {
        if (agent != null && isUnchanged(agent, each, problem.endedAt().get())) {
          culprits.add(Culprit.of(agent));
        }
      } else if (agent != null
          && agent.severity() == Severity.ERROR
          && (agent.endedAt().isPresent() || each.condition() == Condition.CRASHED)) {
        culprits.add(Culprit.of(agent).quotedAs(each));
      } else {
        culprits.add(each);
      }
    }
    return problem.toBuilder().errors(errors).culprits(culprits).build();
  }

  /** Returns whether an agent is still as the wait that has failed because of it found it. */
  private static boolean isUnchanged(AgentTrouble agent, Culprit blamed, Instant failedAt) {
    return !agent.since().isAfter(failedAt)
        && Culprit.of(agent).condition() == blamed.condition()
        && (agent.concern() == AgentTrouble.Concern.UNHEALTHY || agent.worksIn().isJob());
  }
}
