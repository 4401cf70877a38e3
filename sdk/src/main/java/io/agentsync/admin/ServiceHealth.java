package io.agentsync.admin;

import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Journal;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What an application's health endpoint and gauges show.
 *
 * @param causes what is wrong now
 * @param failures the first few failures that still count
 * @param survey all sync points and causes, from the same pass over the store
 */
public record ServiceHealth(List<String> causes, List<String> failures, StoreSurvey survey) {

  private static final int MOST_FAILURES = 10;

  /**
   * Makes one small read, whose cost does not depend on the size of the store. It looks up a
   * journal, which need not exist, because an engine may remember whether the store exists, and
   * answer that without its server.
   *
   * @throws StoreException if the read fails
   */
  public static void requireReachable(StoreAdmin admin) {
    admin
        .reports()
        .view
        .open(SyncSpaces.syncPoints(admin.scope()).journal("health-probe"))
        .ifPresent(Journal::close);
  }

  /**
   * Reads what is wrong now, and the failures that still count.
   *
   * @throws StoreException if part of the store cannot be read
   */
  public static ServiceHealth read(StoreAdmin admin, Duration forgetAfter) {
    List<String> causes = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    Reports reports = admin.reports().inOnePass();
    StoreReport report =
        reports.report(
            HealthCheck.withoutLimits(
                Optional.of(forgetAfter), /* allowsRestarts= */ true, reports.time.now().wall()));
    Reports.requireReadable(report.unreadableOrDamaged());
    ShownNames names = ShownNames.of(report.points());
    for (HealthProblem problem : report.counting()) {
      Explanation found = problem.cause().orElse(null);
      if (found != null && found.over()) {
        failures.add(names.show(Text.join(" ", found.summary())).toString());
      } else if (found != null) {
        causes.add(names.show(problem.message()).toString());
      } else {
        String errors =
            problem.errors().values().stream().map(it -> "; " + it).collect(Collectors.joining());
        (problem.fails().isPresent() ? failures : causes)
            .add(
                names.show(Text.of(problem.subject(), ": ", problem.message(), errors)).toString());
      }
    }
    return new ServiceHealth(
        List.copyOf(causes),
        failures.stream().limit(MOST_FAILURES).toList(),
        report.toStoreSurvey());
  }
}
