package io.agentsync.admin;

import io.agentsync.internal.alert.CheckResult;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.health.AgentProblems;
import io.agentsync.internal.inspect.health.FinishedAgents;
import io.agentsync.internal.inspect.health.LaterSuccesses;
import io.agentsync.internal.inspect.health.RequiredAgents;
import io.agentsync.internal.inspect.health.RequiredCapabilities;
import io.agentsync.internal.inspect.health.VanishedFailures;
import io.agentsync.internal.inspect.health.VanishedRuns;
import io.agentsync.internal.inspect.health.WaitProblems;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Journal;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reaches the verdict on a store, and tells what is wrong now from what is over. A failure stops
 * counting once it has reached a certain age and the same ID has succeeded in a later run. In a
 * report on one run or job, every failure counts.
 */
public final class HealthReports {
  private static final int MOST_FAILURES = 10;

  private final Supplier<JobIndex> jobs;
  private final TimeSource time;
  private final Scope scope;

  HealthReports(Supplier<JobIndex> jobs, TimeSource time, Scope scope) {
    this.jobs = jobs;
    this.time = time;
    this.scope = scope;
  }

  /**
   * What an application's health endpoint and gauges show.
   *
   * @param causes what is wrong now
   * @param failures the first few failures that still count
   * @param survey all sync points and causes, from the same pass over the store
   */
  public record Details(List<String> causes, List<String> failures, StoreSurvey survey) {}

  /**
   * Makes one small read, whose cost does not depend on the size of the store. It looks up a
   * journal, which need not exist, because an engine may remember whether the store exists, and
   * answer that without its server.
   *
   * @throws StoreException if the read fails
   */
  public static void requireReachable(StoreAdmin admin) {
    admin
        .combined
        .open(SyncSpaces.syncPoints(admin.scope()).journal("health-probe"))
        .ifPresent(Journal::close);
  }

  /**
   * Reads what is wrong now, and the failures that still count.
   *
   * @throws StoreException if part of the store cannot be read
   */
  public static Details details(StoreAdmin admin, Duration forgetAfter) {
    List<String> causes = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    StoreReport report = read(admin, forgetAfter);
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
    return new Details(
        List.copyOf(causes),
        failures.stream().limit(MOST_FAILURES).toList(),
        report.toStoreSurvey());
  }

  private static StoreReport read(StoreAdmin admin, Duration forgetAfter) {
    Reports reports = admin.reports().inOnePass();
    StoreReport report =
        reports.report(
            HealthCheck.usual(reports.health().time.now().wall()).forgettingAfter(forgetAfter));
    StoreAdmin.requireReadable(report.unreadableOrDamaged());
    return report;
  }

  /** Returns a report with the verdict on what a pass has found. */
  StoreReport judge(HealthCheck check, StoreReport found) {
    RequiredAgents required = new RequiredAgents(jobs.get().view(), time, scope);
    RequiredCapabilities capable = new RequiredCapabilities(jobs.get().view(), time, scope);
    StoreReport judged =
        check.judge(
            found,
            troubled ->
                Stream.concat(
                        required.missing(check.required(), troubled).stream(),
                        capable.missing(check.capabilities(), found).stream())
                    .toList());
    Predicate<HealthProblem> isOld =
        it -> it.counts() && scope.run().isEmpty() && check.isOld(it.endedAt());
    if (judged.problems().stream().noneMatch(isOld)) {
      return judged;
    }
    LaterSuccesses later = new LaterSuccesses(jobs.get(), found.points());
    Map<Scope, Set<String>> ids = new HashMap<>();
    found
        .points()
        .forEach(it ->
            ids.computeIfAbsent(it.scope(), any -> new HashSet<>()).add(it.status().syncId()));
    Predicate<HealthProblem> isOver =
        isOld.and(it -> isSuperseded(it, ids.getOrDefault(it.run(), Set.of()), later));
    return judged.with(
        judged.problems().stream()
            .map(it -> isOver.test(it) ? it.as(HealthProblem.Status.FORGOTTEN) : it)
            .toList());
  }

  private static boolean isSuperseded(
      HealthProblem failure, Set<String> waitsOfItsRun, LaterSuccesses later) {
    Instant at = failure.endedAt().orElseThrow();
    if (failure.kind() == Kind.SYNC_POINT) {
      return haveSucceeded(failure.ids(), failure.run(), at, later);
    }
    // Later runs may have no agent of that name.
    Set<String> waits = waitsOfItsRun.isEmpty() ? later.waitsOf(failure.run()) : waitsOfItsRun;
    return (!waits.isEmpty() && haveSucceeded(waits, failure.run(), at, later))
        || later.ofAgent(new ScopedName(failure.id(), failure.run()), at);
  }

  private static boolean haveSucceeded(
      Set<String> ids, Scope failed, Instant at, LaterSuccesses later) {
    return ids.stream().allMatch(id -> later.ofWait(new ScopedName(id, failed), at));
  }

  /**
   * Returns what it takes to compare a verdict with the earlier ones.
   *
   * @param unreadable what the check could not read
   */
  public CheckResult checkResult(
      HealthCheck check, StoreReport found, Collection<Problem> unreadable) {
    return new CheckResult(
        check.now(),
        found,
        found.grouped().agents().stream().filter(it -> !check.hasForgotten(it)).toList(),
        unreadable,
        (since, problems) -> allVanishedSince(since, found, problems),
        new FinishedAgents(jobs.get().view(), time)::among);
  }

  private List<HealthProblem> allVanishedSince(
      Instant since, StoreReport found, Collection<Problem> problems) {
    List<HealthProblem> all = new ArrayList<>(vanishedSince(since, found.points(), problems));
    Set<String> waits = all.stream().flatMap(it -> it.marks().stream()).collect(Collectors.toSet());
    for (VanishedRuns.Found run :
        new VanishedRuns(jobs.get(), time, since, problems).besides(found, waits)) {
      all.add(
          AgentProblems.of(run.program()).toBuilder()
              .vanished(run.waits(), Optional.empty())
              .build());
    }
    return all;
  }

  /**
   * Returns the failures since a time whose waits have been repeated, reopened or cleaned up, and
   * adds what cannot be read to {@code problems}.
   */
  public List<HealthProblem> vanishedSince(
      Instant since, List<WaitStatus> waits, Collection<Problem> problems) {
    return new VanishedFailures(jobs.get(), time, since)
        .besides(waits, problems).stream()
            .map(it -> WaitProblems.ofVanished(it.explanation(), it.point(), it.retry()))
            .toList();
  }
}
