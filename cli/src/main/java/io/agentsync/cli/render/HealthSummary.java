package io.agentsync.cli.render;

import io.agentsync.cli.render.HealthProblem.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The problems of a health check, shortened for people if there are many. Every problem of an open
 * sync point has a row. Past failures share one row for each sync point ID, whatever their run.
 *
 * @param rows the problems to show, each of which may stand for several
 * @param hidden the number of problems that no row stands for
 */
public record HealthSummary(List<HealthProblem> rows, int hidden) {

  /** A table of this many problems, with their wrapped reasons, is about two screens long. */
  private static final int MOST_LISTED = 20;

  /** Summarizes the problems. */
  static HealthSummary of(List<HealthProblem> problems) {
    return of(problems, Integer.MAX_VALUE);
  }

  /** Summarizes the problems in a limited number of rows, as an email needs. */
  public static HealthSummary of(List<HealthProblem> problems, int mostRows) {
    List<List<HealthProblem>> groups =
        (problems.size() <= MOST_LISTED ? each(problems) : groups(problems))
            .limit(mostRows)
            .toList();
    return new HealthSummary(
        groups.stream().map(HealthSummary::row).toList(),
        problems.size() - groups.stream().mapToInt(List::size).sum());
  }

  private static Stream<List<HealthProblem>> each(List<HealthProblem> problems) {
    return problems.stream().map(List::of);
  }

  private static Stream<List<HealthProblem>> groups(List<HealthProblem> problems) {
    List<HealthProblem> current = new ArrayList<>();
    List<HealthProblem> agents = new ArrayList<>();
    List<HealthProblem> failures = new ArrayList<>();
    for (HealthProblem each : problems) {
      boolean failed = each.origin().failedAt().isPresent();
      (each.kind() == Kind.AGENT ? agents : failed ? failures : current).add(each);
    }
    return Stream.of(
            each(current),
            byId(failures).stream().limit(BusyStore.EXAMPLES),
            each(agents).limit(BusyStore.EXAMPLES))
        .flatMap(groups -> groups);
  }

  /** Groups failures by sync point ID. The groups and their members are sorted newest first. */
  private static List<List<HealthProblem>> byId(List<HealthProblem> failures) {
    Comparator<HealthProblem> byEnd =
        Comparator.comparing(each -> each.origin().failedAt().orElse(Instant.MIN));
    Map<String, List<HealthProblem>> groups = new LinkedHashMap<>();
    for (HealthProblem each : failures.stream().sorted(byEnd.reversed()).toList()) {
      groups.computeIfAbsent(each.idWithoutRun(), id -> new ArrayList<>()).add(each);
    }
    return List.copyOf(groups.values());
  }

  private static HealthProblem row(List<HealthProblem> group) {
    HealthProblem latest = group.get(0);
    long runs = group.stream().map(HealthProblem::id).distinct().count();
    if (group.size() == 1) {
      return latest;
    }
    return new HealthProblem(
        latest.kind(),
        latest.severity(),
        runs == 1 ? latest.id() : "%s (%d runs)".formatted(latest.idWithoutRun(), runs),
        "%d problems, most recently at %s: %s"
            .formatted(group.size(), latest.id(), latest.reason()),
        latest.origin());
  }
}
