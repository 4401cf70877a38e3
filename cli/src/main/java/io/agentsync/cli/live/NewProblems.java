package io.agentsync.cli.live;

import io.agentsync.admin.AlarmWording;
import io.agentsync.admin.HealthCheck;
import io.agentsync.cli.render.stats.HealthRow;
import io.agentsync.cli.render.stats.ProblemLines;
import io.agentsync.internal.alert.Changes;
import io.agentsync.internal.alert.Changes.News;
import io.agentsync.internal.alert.Changes.Standing;
import io.agentsync.internal.alert.CheckResult;
import io.agentsync.internal.alert.Memory;
import io.agentsync.internal.alert.Pace;
import io.agentsync.internal.alert.ProblemKey;
import io.agentsync.internal.alert.ProblemKey.Kind;
import io.agentsync.internal.alert.Tracker;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Runs the health check for the monitor, and picks out the problems that are new. Unlike {@code
 * stats --changes}, it does not hold back a reason that repeats in other jobs. Not thread-safe.
 */
final class NewProblems {

  /**
   * What the command of {@code --notify} is told.
   *
   * @param kind empty if no kind of cause describes the problem
   * @param keys identify the problem while it lasts; empty for a failure that the store no longer
   *     shows
   */
  record Notification(
      Scope scope,
      String message,
      Optional<CauseKind> kind,
      Set<String> agents,
      Set<String> syncIds,
      String remedy,
      Set<ProblemKey> keys) {

    Notification withAgents(UnaryOperator<String> rename) {
      Set<String> renamed = new LinkedHashSet<>(agents.stream().map(rename).toList());
      return new Notification(scope, message, kind, renamed, syncIds, remedy, keys);
    }
  }

  private Memory memory = Memory.EMPTY;

  /** Takes the verdict of one poll, and returns what no earlier call has returned. */
  List<Notification> check(CheckResult check) {
    AlarmWording wording = AlarmWording.of(check.report().points());
    Tracker tracker = new Tracker(memory, Pace.MONITOR, check.now());
    // The monitor sends neither all-clears nor counted repeats, which need these words.
    Changes changes = tracker.compare(check, any -> new Memory.Words("", ""));
    memory = tracker.memory();
    List<Notification> notifications = new ArrayList<>();
    for (News news : ProblemLines.causesFirst(changes.news(), it -> it.problem())) {
      if (news.standing() != Standing.FORGOTTEN) {
        notifications.add(of(news, check, wording.about(news.problem())));
      }
    }
    changes
        .unreadable()
        .forEach(it -> notifications.add(of(it, ProblemKey.of(Kind.PATH, it.path()))));
    return notifications;
  }

  /** Returns whether a problem is still there. A failure that is gone is news for a day. */
  boolean lasts(Notification notification, Instant noticed, Instant now) {
    return notification.keys().isEmpty()
        ? noticed.plus(HealthCheck.FORGET_AFTER).isAfter(now)
        : memory.hasLasting(notification.keys());
  }

  /** Notes that the store could not be read at all, and returns that problem if it is new. */
  List<Notification> failed(Problem problem, Instant now) {
    // The place and the reason can change from one attempt to the next.
    ProblemKey store = ProblemKey.of(Kind.UNREADABLE_STORE, "");
    Tracker tracker = new Tracker(memory, Pace.MONITOR, now);
    boolean isNew = tracker.cannotRead(store, "");
    memory = tracker.memory();
    return isNew ? List.of(of(problem, store)) : List.of();
  }

  private static Notification of(Problem problem, ProblemKey key) {
    String message = problem.path() + ": " + problem.reason();
    return new Notification(
        Scope.NONE, message, Optional.empty(), Set.of(), Set.of(), "", Set.of(key));
  }

  private static Notification of(News news, CheckResult check, AlarmWording wording) {
    HealthProblem problem = news.problem();
    Explanation found = problem.cause().orElse(null);
    if (found == null) {
      String message =
          wording.forPeople(problem, HealthRow.sentenceOf(List.of(problem), check.now()));
      return withoutCause(news, message).withAgents(it -> wording.word(problem.run(), it));
    }
    return new Notification(
            found.scope(),
            wording.forPeople(problem, Text.of(found.message(), HealthRow.errors(problem))),
            Optional.of(found.kind()),
            found.agents(),
            found.syncIds(),
            found.fix().map(it -> command(found, it, wording).toString()).orElse(""),
            news.keys())
        .withAgents(it -> wording.word(found.scope(), it));
  }

  /** Only the command for an excuse names an agent. */
  private static Text command(Explanation found, Advice fix, AlarmWording wording) {
    List<String> command = new ArrayList<>(found.command(fix));
    if (fix.action() instanceof Action.Excuse excuse) {
      command.set(command.lastIndexOf(excuse.agent()), wording.word(found.scope(), excuse.agent()));
    }
    return Text.command(command);
  }

  private static Notification withoutCause(News news, String message) {
    HealthProblem problem = news.problem();
    if (problem.kind() != HealthProblem.Kind.AGENT) {
      Set<String> ids = problem.kind() == HealthProblem.Kind.STORE ? Set.of() : problem.ids();
      return new Notification(
          problem.run(), message, Optional.empty(), problem.agents(), ids, "", news.keys());
    }
    Optional<CauseKind> kind =
        problem.isStuck()
                || problem.isQuiet()
                || (problem.isOfGuest() && problem.trouble().isEmpty())
            ? Optional.of(CauseKind.SILENT)
            : problem
                .trouble()
                .filter(any -> news.standing() != Standing.VANISHED)
                .map(NewProblems::kind);
    return new Notification(
        problem.run(), message, kind, Set.of(problem.id()), Set.of(), "", news.keys());
  }

  private static CauseKind kind(AgentTrouble agent) {
    if (agent.died()) {
      return CauseKind.DIED;
    }
    return agent.severity() == Severity.ERROR ? CauseKind.FAILED : CauseKind.SILENT;
  }
}
