package io.agentsync.cli.render.stats;

import io.agentsync.cli.render.BusyStore;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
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
public record HealthSummary(List<HealthRow> rows, int hidden) {

  /** A table of this many problems, with their wrapped reasons, is about two screens long. */
  private static final int MOST_LISTED = 20;

  /** Summarizes the problems in a limited number of rows, as an email needs. */
  public static HealthSummary of(List<HealthProblem> problems, int mostRows, Instant now) {
    // From here on, the first problem of a line stands for that line.
    List<HealthProblem> firsts = new ArrayList<>();
    IdentityHashMap<HealthProblem, List<HealthProblem>> lines = new IdentityHashMap<>();
    for (List<HealthProblem> line : ProblemLines.of(byName(problems))) {
      firsts.add(line.get(0));
      lines.put(line.get(0), line);
    }
    List<List<HealthProblem>> groups =
        new ArrayList<>(
            (firsts.size() <= MOST_LISTED ? each(firsts) : groups(firsts))
                .limit(mostRows)
                .toList());
    ProblemLines.worstUnless(firsts, it -> groups.stream().anyMatch(group -> group.contains(it)))
        .ifPresent(it -> groups.addFirst(List.of(it)));
    List<HealthRow> rows = new ArrayList<>();
    int hidden = problems.size();
    for (List<HealthProblem> group : groups.stream().limit(mostRows).toList()) {
      List<List<HealthProblem>> shown = group.stream().map(lines::get).toList();
      rows.add(row(group, HealthRow.ofLine(shown.get(0), now)));
      hidden -= shown.stream().mapToInt(List::size).sum();
    }
    return new HealthSummary(rows, hidden);
  }

  /** Sorts the agents that are listed together. Every other problem keeps its rank. */
  private static List<HealthProblem> byName(List<HealthProblem> problems) {
    return NameOrder.within(
        problems, it -> it.kind() == Kind.AGENT ? it.scope() : it, HealthProblem::id);
  }

  /** Gives each problem a row, but the jobs that have failed for one reason share theirs. */
  private static Stream<List<HealthProblem>> each(List<HealthProblem> problems) {
    Map<Object, List<HealthProblem>> rows = new LinkedHashMap<>();
    for (HealthProblem each : problems) {
      boolean shared = each.scope().isJob() && each.failedAt().isPresent();
      rows.computeIfAbsent(
              shared ? List.of(each.id(), each.code()) : each, any -> new ArrayList<>())
          .add(each);
    }
    return rows.values().stream().map(same -> same.size() == 1 ? same : byId(same).get(0));
  }

  private static Stream<List<HealthProblem>> groups(List<HealthProblem> problems) {
    List<HealthProblem> current = new ArrayList<>();
    List<HealthProblem> agents = new ArrayList<>();
    List<HealthProblem> failures = new ArrayList<>();
    for (HealthProblem each : problems) {
      boolean failed = each.failedAt().isPresent();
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
        Comparator.comparing(each -> each.failedAt().orElse(Instant.MIN));
    Map<String, List<HealthProblem>> groups = new LinkedHashMap<>();
    for (HealthProblem each : failures.stream().sorted(byEnd.reversed()).toList()) {
      groups.computeIfAbsent(each.id(), id -> new ArrayList<>()).add(each);
    }
    return List.copyOf(groups.values());
  }

  private static HealthRow row(List<HealthProblem> group, HealthRow latest) {
    if (group.size() == 1) {
      return latest;
    }
    List<Scope> scopes = group.stream().map(HealthProblem::scope).distinct().toList();
    return new HealthRow(
        latest.problem(),
        scopes.size() == 1 ? latest.id() : Text.of(ScopedName.label(group.get(0).id(), scopes)),
        Text.format(
            "%d problems, most recently at %s: %s", group.size(), latest.id(), latest.reason()),
        false);
  }
}
