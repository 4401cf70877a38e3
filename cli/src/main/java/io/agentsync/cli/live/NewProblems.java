package io.agentsync.cli.live;

import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.KnownProblems;
import io.agentsync.admin.KnownProblems.Patience;
import io.agentsync.admin.NewCauses;
import io.agentsync.admin.ProblemPlaces;
import io.agentsync.admin.ReportedReasons;
import io.agentsync.admin.ReportedReasons.State;
import io.agentsync.admin.Reports;
import io.agentsync.cli.stats.HealthRow;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Problem;
import io.agentsync.model.Remedy;
import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.LeftBehind;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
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
   */
  record Notice(
      Scope scope,
      String message,
      Optional<CauseKind> kind,
      Set<String> agents,
      Set<String> syncIds,
      String remedy) {}

  /** A problem that comes back within this time is not reported again. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  /** Each check looks back a little beyond the previous one, because clocks differ. */
  private static final Duration OVERLAP = Duration.ofSeconds(10);

  private final NewCauses causes = new NewCauses();
  private final KnownProblems known =
      new KnownProblems(new Patience(Duration.ZERO, PAUSE, PAUSE), Map.of());
  private @Nullable State last;

  /** Checks the store, and returns what no earlier call has returned. */
  List<Notice> check(Reports reports, Instant now) {
    Diagnoses found = reports.diagnoseAll().forPeople();
    ShownNames names = ShownNames.of(found.waits());
    Set<Problem> unreadable = new LinkedHashSet<>(found.problems());
    unreadable.addAll(found.roster().problems());
    State before = last == null ? State.startingAt(now) : last;
    List<Incident> vanished =
        reports.health().vanishedSince(before.checked().minus(OVERLAP), found, unreadable);

    ReportedReasons failures = new ReportedReasons(before, now);
    // The check ignores a change of kind, and the failure of a wait whose cause it has reported.
    Set<Cause> newCauses = Collections.newSetFromMap(new IdentityHashMap<>());
    newCauses.addAll(
        Explanation.causes(
            causes.amongExplanations(
                new LeftBehind(found.agents()).others(found.explanations()), now)));
    List<Notice> others = new ArrayList<>();
    for (Incident each :
        new HealthCheck(Optional.empty(), Optional.empty(), now).incidents(found)) {
      boolean newHere = known.add(ProblemPlaces.current(each.problem(), names), now);
      boolean newFailure = failures.isNewFailure(each);
      if (each.endedAt().isPresent() ? newFailure : newHere) {
        each.problem()
            .cause()
            .ifPresentOrElse(
                newCauses::add, () -> others.add(withoutCause(each, found, names, now)));
      }
    }
    for (Incident each : vanished) {
      if (failures.isNewFailure(each) && last != null) {
        others.add(of(each.problem().explanation().orElseThrow(), names, ""));
      }
    }
    unreadable.forEach(it -> others.addAll(ifNew(it, now)));
    failures.noteEnded(found.agents());
    // A file that stays unreadable must not make each poll look back further.
    last = new State(now, failures.finish(unreadable.isEmpty()).counted(), Map.of());
    known.finish(now);

    List<Notice> notices = new ArrayList<>();
    for (Explanation each : found.explanations()) {
      if (newCauses.contains(each.cause())) {
        String remedy = each.fix().map(each::remedy).map(Remedy::line).orElse("");
        notices.add(of(each, names, remedy));
      }
    }
    notices.addAll(others);
    return notices;
  }

  /** Notes that the store could not be read at all, and returns that problem if it is new. */
  List<Notice> failed(Problem problem, Instant now) {
    known.keep(place -> true, now);
    // The place and the reason can change from one attempt to the next.
    boolean isNew = known.add(ProblemPlaces.unreadable("store", problem.reason()), now);
    known.finish(now);
    return isNew ? List.of(of(problem)) : List.of();
  }

  private List<Notice> ifNew(Problem problem, Instant now) {
    return known.add(ProblemPlaces.unreadable(problem.path(), problem.reason()), now)
        ? List.of(of(problem))
        : List.of();
  }

  private static Notice of(Problem problem) {
    String message = problem.path() + ": " + problem.reason();
    return new Notice(Scope.NONE, message, Optional.empty(), Set.of(), Set.of(), "");
  }

  private static Notice of(Explanation found, ShownNames names, String remedy) {
    Cause cause = found.cause();
    return new Notice(
        found.scope(),
        names.show(found.words().message()).toString(),
        Optional.of(cause.kind()),
        cause.agents(),
        cause.syncIds(),
        remedy);
  }

  private static Notice withoutCause(
      Incident incident, Diagnoses found, ShownNames names, Instant now) {
    HealthProblem problem = incident.problem();
    String message =
        HealthRow.of(problem, now).sentence(names)
            + incident.errors().values().stream().map("; "::concat).collect(Collectors.joining());
    if (problem.kind() == HealthProblem.Kind.SYNC_POINT) {
      return new Notice(
          incident.run(), message, Optional.empty(), problem.agents(), problem.ids(), "");
    }
    if (problem.topic().equals(HealthProblem.QUIET)) {
      return new Notice(
          incident.run(),
          message,
          Optional.of(CauseKind.SILENT),
          Set.of(problem.id()),
          Set.of(),
          "");
    }
    Optional<CauseKind> kind =
        found.agents().stream()
            .filter(it -> it.id().equals(problem.id()) && incident.marks().contains(it.mark()))
            .findFirst()
            .map(NewProblems::kind);
    return new Notice(incident.run(), message, kind, Set.of(problem.id()), Set.of(), "");
  }

  private static CauseKind kind(AgentTrouble agent) {
    if (agent.died()) {
      return CauseKind.DIED;
    }
    return agent.severity() == Severity.ERROR ? CauseKind.FAILED : CauseKind.SILENT;
  }
}
