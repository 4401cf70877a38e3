package io.agentsync.admin;

import io.agentsync.admin.KnownProblems.Change;
import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.admin.ReportedReasons.State;
import io.agentsync.model.Problem;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Health;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Survey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a problem is new, has become worse, has paused or is over. Cron's {@code --changes}
 * and the monitor's {@code --notify} both ask this class, and differ only in their delays. It is
 * not thread-safe.
 */
public final class ProblemTracker {
  /** Whether an incident counts for the verdict. */
  public enum Standing {
    COUNTS,
    /** A later run has succeeded. */
    FORGOTTEN,
    /** Its wait has been retried or cleaned up. */
    VANISHED
  }

  /**
   * An incident that has not been reported in this form.
   *
   * @param worse whether it was reported as a warning before
   * @param countable whether it is enough to count it, if its reason has been reported
   */
  public record Alarm(Incident incident, Standing standing, boolean worse, boolean countable) {}

  /**
   * A reported problem that is over.
   *
   * @param gone whether its sync point or agent is no longer in the store
   */
  public record End(String place, String message, boolean gone) {}

  /**
   * What one check has found.
   *
   * @param unreadable the parts of the store that have become unreadable
   * @param complete whether the whole store could be read
   * @param reasons the failures that have been counted, for the next check
   */
  public record Changes(
      List<Alarm> alarms,
      List<Problem> unreadable,
      List<End> ends,
      boolean complete,
      ReportedReasons reasons) {}

  private final KnownProblems known;
  private final Duration overlap;

  /**
   * Creates a tracker.
   *
   * @param overlap how far each check looks back beyond the previous one, because clocks differ
   */
  public ProblemTracker(KnownProblems known, Duration overlap) {
    this.known = known;
    this.overlap = overlap;
  }

  /** The facts and the verdict of one check. */
  public record Reading(
      HealthReports reports,
      HealthCheck check,
      Survey found,
      List<AgentEntry> agents,
      Collection<Problem> problems,
      Health verdict) {}

  /**
   * Compares a check with the earlier ones.
   *
   * @param last what the previous check has counted
   * @param counted false if there has been none, or if an older version has saved only places
   */
  public Changes compare(Reading read, State last, boolean counted) {
    Instant now = read.check().now();
    Map<String, KnownProblem> before = known.all();
    // Only what an earlier check has reported can have become worse.
    KnownProblems earlier = known.copy();
    ShownNames names = ShownNames.of(read.found().points());
    ReportedReasons reasons = new ReportedReasons(last, now);
    Set<Problem> problems = new LinkedHashSet<>(read.problems());
    List<Alarm> alarms = new ArrayList<>();

    // An error makes a warning about the same agent redundant, so the errors come first.
    List<Incident> incidents = new ArrayList<>(read.verdict().incidents());
    incidents.sort(Comparator.comparing((Incident it) -> it.problem().severity()).reversed());
    for (Incident each : incidents) {
      Current problem = ProblemPlaces.current(each, names);
      Change change = known.add(problem, now);
      boolean worse = change == Change.WORSE;
      boolean newFailure = reasons.isNewFailure(each);
      boolean isNew = (each.endedAt().isPresent() && counted) ? newFailure : change != Change.NONE;
      if (change != Change.NONE && !each.culprits().isEmpty() && reasons.wasReportedHere(each)) {
        // The last word on this job may have been an all-clear.
        alarms.add(new Alarm(each, Standing.COUNTS, worse, false));
      } else if (isNew) {
        alarms.add(
            new Alarm(
                each, Standing.COUNTS, worse, isCountable(each, before.get(problem.place()))));
      }
    }
    for (Incident each : read.verdict().forgotten()) {
      if (reasons.isNewFailure(each)
          && (counted || !before.containsKey(ProblemPlaces.current(each, names).place()))) {
        alarms.add(new Alarm(each, Standing.FORGOTTEN, false, true));
      }
    }
    for (Incident each :
        read.reports()
            .vanishedSince(last.checked().minus(overlap), read.found().points(), problems)) {
      Current problem = ProblemPlaces.current(each, names);
      if (reasons.isNewFailure(each) && !known.areKnown(problem)) {
        alarms.add(
            new Alarm(each, Standing.VANISHED, earlier.compare(problem) == Change.WORSE, true));
      }
    }
    reasons.noteEnded(read.found().agents());
    List<Problem> unreadable =
        problems.stream().filter(it -> isNewlyUnreadable(it.path(), it.reason(), now)).toList();
    return new Changes(
        alarms, unreadable, finish(read, before, problems.isEmpty()), problems.isEmpty(), reasons);
  }

  /**
   * Returns whether a repeat may be counted instead of mailed. Outside jobs and runs, that applies
   * only to a failed wait that has had no all-clear, which would otherwise remain the last word.
   */
  private static boolean isCountable(Incident incident, @Nullable KnownProblem earlier) {
    boolean relapse = earlier != null && earlier.ended() && !earlier.message().isEmpty();
    return incident.run().run().isPresent() || (incident.endedAt().isPresent() && !relapse);
  }

  private List<End> finish(Reading read, Map<String, KnownProblem> before, boolean complete) {
    Instant now = read.check().now();
    UndecidedProblems undecided =
        new UndecidedProblems(before, read.check(), read.found(), read.agents(), read.verdict());
    known.keep(place -> undecided.contains(place, complete), now);
    return known.finish(now).entrySet().stream()
        .filter(it -> !it.getValue().message().isEmpty())
        .map(it -> new End(it.getKey(), it.getValue().message(), undecided.isGone(it.getKey())))
        .toList();
  }

  /**
   * Notes a check that could not read the store, and so ends no problem. Returns whether that is
   * new.
   */
  public boolean nothingIsReadable(String place, String reason, Instant now) {
    known.keep(any -> true, now);
    boolean isNew = isNewlyUnreadable(place, reason, now);
    known.finish(now);
    return isNew;
  }

  private boolean isNewlyUnreadable(String place, String reason, Instant now) {
    return known.add(ProblemPlaces.unreadable(place, reason), now) != Change.NONE;
  }
}
