package io.agentsync.cli.live;

import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.KnownProblems;
import io.agentsync.admin.KnownProblems.Delays;
import io.agentsync.admin.ProblemPlaces;
import io.agentsync.admin.ProblemTracker;
import io.agentsync.admin.ProblemTracker.Alarm;
import io.agentsync.admin.ProblemTracker.Changes;
import io.agentsync.admin.ProblemTracker.Reading;
import io.agentsync.admin.ProblemTracker.Standing;
import io.agentsync.admin.ReportedReasons.State;
import io.agentsync.cli.stats.HealthRow;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Problem;
import io.agentsync.model.Remedy;
import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Survey;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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

  /**
   * A problem that comes back within this time is not reported again, unless it then lasts as long.
   */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  /** Each check looks back a little beyond the previous one, because clocks differ. */
  private static final Duration OVERLAP = Duration.ofSeconds(10);

  private static final int MOST_ERRORS = 3;

  private final KnownProblems known =
      new KnownProblems(new Delays(Duration.ZERO, PAUSE, PAUSE, PAUSE), Map.of());
  private final ProblemTracker tracker = new ProblemTracker(known, OVERLAP);
  private @Nullable State last;

  /** Takes the verdict of one poll, and returns what no earlier call has returned. */
  List<Notice> check(Reading read) {
    Instant now = read.check().now();
    ShownNames names = ShownNames.of(read.found().points());
    Changes changes = tracker.compare(read, last == null ? State.startingAt(now) : last, true);
    List<Notice> notices = new ArrayList<>();
    for (Alarm alarm : changes.alarms()) {
      if (alarm.standing() == Standing.COUNTS) {
        String place = ProblemPlaces.current(alarm.incident(), names).place();
        notices.add(of(alarm.incident(), read.found(), names, place, now));
      } else if (alarm.standing() == Standing.VANISHED && last != null) {
        notices.add(of(alarm.incident(), read.found(), names, "", now));
      }
    }
    changes.unreadable().forEach(it -> notices.add(of(it, it.path())));
    // A file that stays unreadable must not make each poll look back further.
    last = new State(now, changes.reasons().finish(changes.complete()).counted(), Map.of());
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

    // The place and the reason can change from one attempt to the next.
    boolean isNew = tracker.nothingIsReadable("store", problem.reason(), now);
    return isNew ? List.of(of(problem, "store")) : List.of();
  }

  private static Notice of(Problem problem, String place) {
    String message = problem.path() + ": " + problem.reason();
    return new Notice(Scope.NONE, message, Optional.empty(), Set.of(), Set.of(), "", place);
  }

  private static String errors(Incident incident) {
    return incident.errors().values().stream()
        .distinct()
        .limit(MOST_ERRORS)
        .map("; "::concat)
        .collect(Collectors.joining());
  }

  private static Notice of(
      Incident incident, Survey survey, ShownNames names, String place, Instant now) {
    Explanation found = incident.problem().explanation().orElse(null);
    if (found == null) {
      return withoutCause(incident, survey, names, place, now);
    }
    Cause cause = found.cause();
    return new Notice(
        found.scope(),
        names.show(found.words().message()) + errors(incident),
        Optional.of(cause.kind()),
        cause.agents(),
        cause.syncIds(),
        found.fix().map(found::remedy).map(Remedy::line).orElse(""),
        place);
  }

  private static Notice withoutCause(
      Incident incident, Survey found, ShownNames names, String place, Instant now) {
    HealthProblem problem = incident.problem();
    String message = HealthRow.of(problem, now).sentence(names) + errors(incident);
    if (problem.kind() != HealthProblem.Kind.AGENT) {
      Set<String> ids = problem.kind() == HealthProblem.Kind.STORE ? Set.of() : problem.ids();
      return new Notice(
          incident.run(), message, Optional.empty(), problem.agents(), ids, "", place);
    }
    Optional<CauseKind> kind =
        problem.type() != HealthProblem.Type.STUCK && !problem.isQuiet()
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
