package io.agentsync.cli.live;

import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.HealthReports;
import io.agentsync.admin.KnownProblems;
import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.admin.KnownProblems.Known;
import io.agentsync.admin.KnownProblems.Patience;
import io.agentsync.admin.ProblemPlaces;
import io.agentsync.admin.ReportedReasons;
import io.agentsync.admin.ReportedReasons.State;
import io.agentsync.cli.stats.HealthRow;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Problem;
import io.agentsync.model.Remedy;
import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Health;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the health check for the monitor, and picks out the problems that are new. Unlike {@code
 * stats --changes}, it does not hold back a reason that repeats in other jobs. Not thread-safe.
 */
final class NewProblems {

  /**
   * What the command of {@code --notify} is told.
   *
   * @param kind empty if no kind of cause describes the problem
   * @param place identifies the problem while it lasts; empty for a failure that the store no
   *     longer shows
   */
  record Notice(
      Scope scope,
      String message,
      Optional<CauseKind> kind,
      Set<String> agents,
      Set<String> syncIds,
      String remedy,
      String place) {}

  /** A problem that comes back within this time is not reported again. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  /** Each check looks back a little beyond the previous one, because clocks differ. */
  private static final Duration OVERLAP = Duration.ofSeconds(10);

  private final KnownProblems known =
      new KnownProblems(new Patience(Duration.ZERO, PAUSE, PAUSE), Map.of());
  private @Nullable State last;

  /** Takes the verdict of one poll, and returns what no earlier call has returned. */
  List<Notice> check(HealthReports reports, Survey found, Health verdict, Instant now) {
    ShownNames names = ShownNames.of(found.points());
    Set<Problem> unreadable = new LinkedHashSet<>(found.standstill().unreadable());
    State before = last == null ? State.startingAt(now) : last;
    List<Incident> vanished =
        reports.vanishedSince(before.checked().minus(OVERLAP), found.points(), unreadable);
    ReportedReasons failures = new ReportedReasons(before, now);

    List<Notice> notices = new ArrayList<>();
    for (Incident each : verdict.incidents()) {
      Current problem = ProblemPlaces.current(each, names);
      boolean newHere = known.add(problem, now);
      boolean newFailure = failures.isNewFailure(each);
      if (each.endedAt().isPresent() ? newFailure : newHere) {
        Explanation cause = each.problem().explanation().orElse(null);
        notices.add(
            cause == null
                ? withoutCause(each, found, names, problem.place(), now)
                : of(cause, names, problem.place()));
      }
    }
    for (Incident each : vanished) {
      if (failures.isNewFailure(each)
          && last != null
          && !known.areKnown(ProblemPlaces.current(each, names))) {
        notices.add(of(each.problem().explanation().orElseThrow(), names, ""));
      }
    }
    unreadable.forEach(it -> notices.addAll(ifNew(it, now)));
    Set<String> undecided = new HashSet<>();
    verdict.muted().forEach(it -> undecided.addAll(ProblemPlaces.current(it, names).places()));
    // An agent in a crash loop may be running again, but the wait for it is still the same.
    Map<String, Known> told = known.all();
    for (WaitStatus wait : found.points()) {
      String place = ProblemPlaces.place(HealthProblem.Kind.SYNC_POINT, wait.name().label());
      Known earlier = told.get(place);
      if (earlier != null
          && wait.status().open()
          && wait.status().startedAt().filter(it -> !it.isAfter(earlier.told())).isPresent()) {
        undecided.add(place);
      }
    }
    known.keep(undecided::contains, now);
    failures.noteEnded(found.agents());
    // A file that stays unreadable must not make each poll look back further.
    last = new State(now, failures.finish(unreadable.isEmpty()).counted(), Map.of());
    known.finish(now);
    return notices;
  }

  /** Returns whether a problem is still there. A failure that is gone is news for a day. */
  boolean lasts(Notice notice, Instant noticed, Instant now) {
    return notice.place().isEmpty()
        ? noticed.plus(HealthCheck.FORGET_AFTER).isAfter(now)
        : known.wasSeenAt(notice.place(), now);
  }

  /** Notes that the store could not be read at all, and returns that problem if it is new. */
  List<Notice> failed(Problem problem, Instant now) {
    known.keep(place -> true, now);
    // The place and the reason can change from one attempt to the next.
    boolean isNew = known.add(ProblemPlaces.unreadable("store", problem.reason()), now);
    known.finish(now);
    return isNew ? List.of(of(problem, "store")) : List.of();
  }

  private List<Notice> ifNew(Problem problem, Instant now) {
    return known.add(ProblemPlaces.unreadable(problem.path(), problem.reason()), now)
        ? List.of(of(problem, problem.path()))
        : List.of();
  }

  private static Notice of(Problem problem, String place) {
    String message = problem.path() + ": " + problem.reason();
    return new Notice(Scope.NONE, message, Optional.empty(), Set.of(), Set.of(), "", place);
  }

  private static Notice of(Explanation found, ShownNames names, String place) {
    Cause cause = found.cause();
    return new Notice(
        found.scope(),
        names.show(found.words().message()).toString(),
        Optional.of(cause.kind()),
        cause.agents(),
        cause.syncIds(),
        found.fix().map(found::remedy).map(Remedy::line).orElse(""),
        place);
  }

  private static Notice withoutCause(
      Incident incident, Survey found, ShownNames names, String place, Instant now) {
    HealthProblem problem = incident.problem();
    String message =
        HealthRow.of(problem, now).sentence(names)
            + incident.errors().values().stream().map("; "::concat).collect(Collectors.joining());
    if (problem.kind() != HealthProblem.Kind.AGENT) {
      Set<String> ids = problem.kind() == HealthProblem.Kind.STORE ? Set.of() : problem.ids();
      return new Notice(
          incident.run(), message, Optional.empty(), problem.agents(), ids, "", place);
    }
    Optional<CauseKind> kind =
        problem.topic().isEmpty()
            ? found.agents().stream()
                .filter(it -> it.id().equals(problem.id()) && incident.marks().contains(it.mark()))
                .findFirst()
                .map(NewProblems::kind)
            : Optional.of(CauseKind.SILENT);
    return new Notice(incident.run(), message, kind, Set.of(problem.id()), Set.of(), "", place);
  }

  private static CauseKind kind(AgentTrouble agent) {
    if (agent.died()) {
      return CauseKind.DIED;
    }
    return agent.severity() == Severity.ERROR ? CauseKind.FAILED : CauseKind.SILENT;
  }
}
