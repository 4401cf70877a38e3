package io.agentsync.model.report;

import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentTrouble.Concern;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.HealthProblem.Status;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Marks the problems that do not count, because another one describes or explains them. Nothing
 * else does, so every format counts the same problems.
 *
 * <ul>
 *   <li>A failed program stands for the waits that it has left behind (JOB-9).
 *   <li>The cause of a wait stands for the agents that it names.
 *   <li>An agent is reported once, by the first of its most severe problems.
 *   <li>An agent that has failed after a wait is a problem of its own, which names that wait.
 * </ul>
 */
public final class Marking {
  private Marking() {}

  /**
   * Sets the status of each problem, given its severity.
   *
   * @param rated the problems of waits, then the troubled agents, and then the most informative
   *     first
   */
  public static List<HealthProblem> mark(List<HealthProblem> rated, StoreReport report) {
    List<HealthProblem> problems = new ArrayList<>(rated);
    BiPredicate<Scope, Set<String>> leftBehind =
        Grouping.waitsLeftBehind(report.grouped().agents());
    markParts(
        problems,
        it ->
            (it.type() == HealthProblem.Type.CAUSE || it.type() == HealthProblem.Type.FINDING)
                && leftBehind.test(it.scope(), it.ids()));
    markParts(problems, isReadyAgain(report.points()));
    markParts(problems, describedAgents(problems));
    joinBlocks(problems);

    Map<ScopedName, Severity> named = new HashMap<>();
    // Only the problems that are found without a wait or a failure can be redundant here.
    markParts(
        problems,
        it ->
            it.counts()
                && it.type() != HealthProblem.Type.APPLICANT
                && it.type() != HealthProblem.Type.CAPABILITY
                && !it.isEvent()
                && !namesAnAgentFirst(it, named)
                && it.trouble().isEmpty()
                && (it.kind() == Kind.AGENT || it.isQuiet()));

    List<HealthProblem> others =
        problems.stream()
            .filter(it -> it.counts() && it.type() != HealthProblem.Type.APPLICANT)
            .toList();
    problems.replaceAll(it ->
        it.type() == HealthProblem.Type.APPLICANT
                && others.stream().anyMatch(other -> isAboutTeamOf(it, other))
            ? it.as(Status.MUTED)
            : it);
    if (report.unwritable().isPresent()) {
      problems.replaceAll(Marking::inUnwritableStore);
    }
    markHeldUp(problems, report);
    return problems;
  }

  /** An agent that cannot write can neither arrive nor report. Crashes and failures still count. */
  static HealthProblem inUnwritableStore(HealthProblem problem) {
    return problem.counts() && problem.kind() != Kind.STORE && problem.isStandstill()
        ? problem.as(Status.MUTED)
        : problem;
  }

  private static void markParts(List<HealthProblem> problems, Predicate<HealthProblem> isPart) {
    problems.replaceAll(it -> isPart.test(it) ? it.as(Status.PART) : it);
  }

  /**
   * After {@code executeAll} has failed, a declared wait is ready again, so only the agent counts.
   */
  private static Predicate<HealthProblem> isReadyAgain(List<WaitStatus> points) {
    Map<ScopedName, WaitStatus> open = new HashMap<>();
    points.stream().filter(it -> it.status().open()).forEach(it -> open.put(it.name(), it));
    return problem -> {
      WaitStatus wait = open.get(problem.scopedName());
      return wait != null && problem.cause().filter(it -> it.hasWithdrawnFrom(wait)).isPresent();
    };
  }

  /** Selects the troubled agents that another problem describes better. */
  private static Predicate<HealthProblem> describedAgents(List<HealthProblem> problems) {
    Set<ScopedName> quiet = new HashSet<>();
    Set<ScopedName> required = new HashSet<>();
    // A stop that is muted for a restart must not hide the crash loop before it.
    List<HealthProblem> counting = problems.stream().filter(HealthProblem::counts).toList();
    for (HealthProblem each : counting) {
      if (each.type() == HealthProblem.Type.QUIET_PROGRAM) {
        quiet.add(each.scopedName());
      } else if (isRequired(each)) {
        required.add(each.scopedName());
      }
    }
    Predicate<AgentTrouble> described =
        Grouping.namedBy(counting.stream().flatMap(it -> it.cause().stream()))
            // The missing heartbeats of a suspended program are the same problem.
            .or(it -> it.severity() != Severity.ERROR && quiet.contains(it.name()))
            .or(it -> it.concern() == Concern.UNHEALTHY && required.contains(it.name()));
    return it -> it.trouble().filter(described).isPresent();
  }

  private static boolean isRequired(HealthProblem problem) {
    return problem.type() == HealthProblem.Type.AGENT_DOWN && problem.trouble().isEmpty();
  }

  /** A service may run each request as a block with a new name, so equal errors are one problem. */
  private static void joinBlocks(List<HealthProblem> problems) {
    Map<String, List<Integer>> byError = new HashMap<>();
    for (int i = 0; i < problems.size(); i++) {
      HealthProblem each = problems.get(i);
      if (each.type() == HealthProblem.Type.FAILED_BLOCK && each.counts()) {
        byError
            .computeIfAbsent(each.trouble().orElseThrow().errorKey(), any -> new ArrayList<>())
            .add(i);
      }
    }
    for (List<Integer> alike : byError.values()) {
      List<String> others = new ArrayList<>();
      for (int i : alike.subList(1, alike.size())) {
        others.add(problems.get(i).id());
        problems.set(i, problems.get(i).as(Status.PART));
      }
      if (!others.isEmpty()) {
        problems.set(alike.getFirst(), Grouping.withOthers(problems.get(alike.getFirst()), others));
      }
    }
  }

  /** Notes the agents of a problem, and returns whether no problem as severe has named them all. */
  private static boolean namesAnAgentFirst(HealthProblem problem, Map<ScopedName, Severity> named) {
    boolean first = false;
    for (Culprit agent : problem.culprits()) {
      if (named.getOrDefault(agent.name(), Severity.INFO).compareTo(problem.severity()) < 0) {
        named.put(agent.name(), problem.severity());
        first = true;
      }
    }
    return first;
  }

  private static boolean isAboutTeamOf(HealthProblem applicant, HealthProblem other) {
    Team team = applicant.team().orElseThrow();
    return other.kind() == Kind.AGENT
        ? other.scope().equals(applicant.scope())
            && (team.members().contains(other.id()) || applicant.id().equals(other.id()))
        : other.scope().equals(team.scope()) && !Collections.disjoint(other.ids(), team.phases());
  }

  private static void markHeldUp(List<HealthProblem> problems, StoreReport report) {
    Map<ScopedName, AgentTrouble> unhealthy = new HashMap<>();
    report.grouped().agents(Concern.UNHEALTHY).forEach(it -> unhealthy.put(it.name(), it));
    Map<AgentTrouble, Integer> places = new LinkedHashMap<>();
    for (int i = 0; i < problems.size(); i++) {
      HealthProblem each = problems.get(i);
      AgentTrouble agent = each.trouble().orElse(unhealthy.get(each.scopedName()));
      if (each.counts() && each.type() == HealthProblem.Type.AGENT_DOWN && agent != null) {
        places.putIfAbsent(agent, i);
      }
    }
    for (HeldUpAgents group : HeldUpAgents.among(List.copyOf(places.keySet()), report)) {
      for (AgentTrouble agent : group.agents()) {
        int i = Objects.requireNonNull(places.get(agent));
        HeldUp how =
            new HeldUp(
                agent, group.point().name(), group.point().status().generation(), group.culprits());
        problems.set(i, problems.get(i).toBuilder().heldUp(how).build());
      }
    }
  }
}
