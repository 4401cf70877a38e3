package io.agentsync.cli.render.stats;

import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HeldUp;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Arranges problems for people: a cause comes before the agents that it has {@link HeldUp}. */
public final class ProblemLines {
  private ProblemLines() {}

  /**
   * Lets the cause of each wait change places with the agents that it has held up, if they come
   * before it. A limit then cuts those agents instead of their cause.
   */
  public static <T> List<T> causesFirst(List<T> items, Function<T, HealthProblem> problemOf) {
    List<HealthProblem> problems = items.stream().map(problemOf).toList();
    Map<Object, List<Integer>> groups = new LinkedHashMap<>();
    for (int i = 0; i < problems.size(); i++) {
      HeldUp found = problems.get(i).heldUp().orElse(null);
      if (found != null) {
        groups
            .computeIfAbsent(List.of(found.point(), found.generation()), any -> new ArrayList<>())
            .add(i);
      }
    }
    int[] places = IntStream.range(0, items.size()).toArray();
    for (List<Integer> agents : groups.values()) {
      int first = agents.get(0);
      HeldUp group = problems.get(first).heldUp().orElseThrow();
      for (int i = first; i < problems.size(); i++) {
        if (isCause(problems.get(i), group)) {
          places[i] = Math.min(places[i], first);
          for (int agent : agents) {
            places[agent] = Math.max(agent, i);
          }
        }
      }
    }
    return IntStream.range(0, items.size())
        .boxed()
        .sorted(Comparator.comparingInt(it -> places[it]))
        .map(items::get)
        .toList();
  }

  /** Returns the problem that a screen names if it has room for only one. */
  public static Optional<HealthProblem> worst(List<HealthProblem> problems) {
    return causesFirst(problems, it -> it).stream()
        .min(Comparator.comparing(HealthProblem::severity).reversed());
  }

  /** Returns the worst problem, unless one that is as severe is shown already. */
  public static Optional<HealthProblem> worstUnless(
      List<HealthProblem> problems, Predicate<HealthProblem> isShown) {
    return worst(problems)
        .filter(worst ->
            problems.stream()
                .noneMatch(it -> it.severity() == worst.severity() && isShown.test(it)));
  }

  /** A wait that was given up is no problem itself, so only its culprits can be listed. */
  private static boolean isCause(HealthProblem problem, HeldUp group) {
    Scope scope = group.point().scope();
    if (problem.kind() != HealthProblem.Kind.AGENT) {
      return problem.cause().isPresent()
          && problem.scope().equals(scope)
          && problem.ids().contains(group.point().id());
    }
    return group.culprits().contains(problem.id())
        && problem.scope().equals(ScopedName.registryOf(scope))
        && problem.heldUp().isEmpty();
  }

  /** Puts the causes first, and gives one line to the agents with the same wait and error. */
  public static List<List<HealthProblem>> of(List<HealthProblem> problems) {
    return of(problems, it -> it, any -> "");
  }

  /**
   * Does the same for reports about problems.
   *
   * @param remark what else the reports that share a line must have in common
   */
  public static <T> List<List<T>> of(
      List<T> items, Function<T, HealthProblem> problemOf, Function<T, Object> remark) {
    Map<Object, List<T>> lines = new LinkedHashMap<>();
    for (T each : causesFirst(items, problemOf)) {
      HealthProblem problem = problemOf.apply(each);
      HeldUp found = problem.heldUp().orElse(null);
      Object key =
          found == null
              ? new Object()
              : List.of(
                  found.point(),
                  found.generation(),
                  problem.code(),
                  errorOf(found.agent()),
                  remark.apply(each));
      lines.computeIfAbsent(key, any -> new ArrayList<>()).add(each);
    }
    return List.copyOf(lines.values());
  }

  /** Unlike {@link AgentTrouble#errorKey}, this includes an exception around a timeout. */
  private static List<String> errorOf(AgentTrouble agent) {
    return List.of(agent.reason(), SameReason.ofError(agent.clue().orElse(""), agent.worksIn()));
  }
}
