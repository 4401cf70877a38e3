package io.agentsync.cli.render.stats;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.ShortScopes;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The opening of the statistics: the problems that the health check has found, and the agents that
 * others are waiting for now.
 *
 * @param causes why agents are waiting, or why their waits failed, the worst first
 */
record CurrentProblems(StoreReport report, List<Explanation> causes, Instant now) {

  /** Leaves room for the figures on the first screen. */
  private static final int MOST_PROBLEMS = 5;

  private static final int MOST_WAITS = 3;

  /** Lists every problem, for the check. */
  List<String> all(TextStyle style) {
    return table(report.counting(), Integer.MAX_VALUE, "-o plain", style);
  }

  /**
   * Lists the first few problems, with the failed waits last, unless they have held up a listed
   * agent.
   *
   * @param besidesFailedJobs whether the failures of jobs are only named, because the figures of
   *     the jobs describe them
   */
  List<String> first(boolean besidesFailedJobs, TextStyle style) {
    List<HealthProblem> shown =
        report.counting().stream()
            .filter(it -> !besidesFailedJobs || !isFailureOfJob(it))
            .sorted(Comparator.comparing(it -> it.failedAt().isPresent()))
            .toList();
    List<String> lines = new ArrayList<>(table(shown, MOST_PROBLEMS, "--check", style));
    if (!report.tally().healthy()) {
      List<String> jobs =
          report.counting().stream()
              .filter(it -> besidesFailedJobs && isFailureOfJob(it))
              .map(it -> it.scope().id())
              .distinct()
              .toList();
      String named =
          jobs.isEmpty()
              ? ""
              : "; failed %s: %s".formatted(jobs.size() == 1 ? "job" : "jobs", Phrases.some(jobs));
      lines.addAll(style.wrap(verdict(style) + style.plain(named)));
    }
    return lines;
  }

  /** Lists the first few problems that a list of the sync points does not show. */
  List<String> besidesWaits(TextStyle style) {
    return table(
        report.besidesCauses().stream().filter(it -> !it.isRecurring()).toList(),
        MOST_PROBLEMS,
        "stats --check",
        style);
  }

  /** Names the agents that others are waiting for, although that is not a problem yet. */
  List<String> normalWaits(TextStyle style) {
    Set<Explanation> problems =
        report.counting().stream().flatMap(it -> it.cause().stream()).collect(Collectors.toSet());
    List<Explanation> waits =
        causes.stream()
            .filter(it -> holdsUpAgents(it) && !it.urgent())
            .filter(it -> !problems.contains(it))
            .toList();
    List<String> lines = new ArrayList<>();
    for (Explanation each : waits.stream().limit(MOST_WAITS).toList()) {
      lines.addAll(style.wrap(CauseLines.headline(each, ShortScopes.NONE, now, style), 2));
    }
    if (waits.size() > MOST_WAITS) {
      String note = "and %d more (use list to see each wait)".formatted(waits.size() - MOST_WAITS);
      lines.addAll(style.wrap(style.paint(Tone.MUTED, note)));
    }
    return lines;
  }

  String verdict(TextStyle style) {
    if (report.tally().healthy()) {
      return style.paint(Tone.GOOD, "HEALTHY");
    }

    return style.paint(
        Tone.BAD,
        "UNHEALTHY: "
            + (report.counting().isEmpty()
                ? "part of the store cannot be read"
                : Phrases.count(report.tally().problems(), "problem")));
  }

  /**
   * Returns the most that one cause of an open gather can have cost so far. The statistics count a
   * gather only once it has ended.
   */
  Duration highestCostAt(List<WaitStatus> gathers) {
    Set<ScopedName> names = gathers.stream().map(WaitStatus::name).collect(Collectors.toSet());
    return causes.stream()
        .filter(CurrentProblems::holdsUpAgents)
        .filter(it -> names.contains(it.place()))
        .map(it -> Duration.between(it.countsFrom().orElse(now), now).multipliedBy(it.waiting()))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  private static boolean holdsUpAgents(Explanation found) {
    return !found.over() && found.waiting() > 0;
  }

  private static boolean isFailureOfJob(HealthProblem problem) {
    return problem.scope().isJob()
        && (problem.failedAt().isPresent()
            || (problem.type() == HealthProblem.Type.AGENT_DOWN
                && Programs.standsForProgram(problem.id())));
  }

  private List<String> table(
      List<HealthProblem> problems, int mostRows, String forAll, TextStyle style) {
    if (problems.isEmpty()) {
      return List.of();
    }
    Table table = new Table("UNHEALTHY", "ID", "REASON");
    HealthSummary summary = HealthSummary.of(problems, mostRows, now);
    for (HealthRow each : summary.rows()) {
      table.row(
          Table.cell(Tone.BAD, each.shownNoun()),
          Table.cell(Tone.STRONG, each.shownId()),
          Table.cell(each.shownReason()));
    }
    List<String> lines = new ArrayList<>(table.wrapped(style));
    if (summary.hidden() > 0) {
      String note = "and %d more (use %s to see each problem)".formatted(summary.hidden(), forAll);
      lines.addAll(style.wrap(style.paint(Tone.MUTED, note)));
    } else if (summary.rows().size() < problems.size()) {
      String note = "Use stats --check -o plain to see each problem.";
      lines.addAll(style.wrap(style.paint(Tone.MUTED, note)));
    }
    return lines;
  }
}
