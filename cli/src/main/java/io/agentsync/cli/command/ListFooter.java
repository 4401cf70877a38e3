package io.agentsync.cli.command;

import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.list.ListReport;
import io.agentsync.cli.render.list.RoutineWaits;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Grouping;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.UnwritableStore;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Prints, on stderr, why a list is empty, what could not be read, and what to do next.
 *
 * @param dead the dead agents that the output does not show otherwise
 * @param whole whether the list shows all of its report
 */
record ListFooter(Invocation call, ListReport list, List<AgentTrouble> dead, boolean whole) {

  /** Prints the footer, including each unreadable item from the list or {@code further} once. */
  ExitCode print(CharSequence ifEmpty, List<Problem> further) {
    if (list.isEmpty()) {
      call.messages().printNote(ifEmpty);
    } else {
      next()
          .filter(point -> point.status().state() != SyncState.COMPLETED && !point.calledOff())
          .ifPresentOrElse(this::hint, this::hintAtCrashes);
    }
    noteDeaths();
    if (whole) {
      noteStandstill(list.report());
    }
    Set<Problem> problems = new LinkedHashSet<>(list.problems());
    problems.addAll(further);
    return call.messages().printProblems(problems);
  }

  /** Leaves out a job or run that has an urgent cause, because the list shows it already. */
  private void noteDeaths() {
    Set<Scope> explained =
        list.causes().stream()
            .filter(Explanation::urgent)
            .map(Explanation::scope)
            .filter(it -> it.run().isPresent())
            .collect(Collectors.toSet());
    long number = dead.stream().filter(it -> !explained.contains(it.worksIn())).count();
    noteAgents(number, "dead");
  }

  private void noteStandstill(StoreReport report) {
    report
        .unwritable()
        .ifPresent(it -> call.messages().printNote(new UnwritableStore(it).sentence()));
    long number =
        Grouping.standstills(report, list.causes()).stream()
            .filter(it -> it.type() == HealthProblem.Type.DEADLOCKED)
            .count();
    noteAgents(number, "deadlocked");
  }

  private void noteAgents(long number, String state) {
    if (number > 0) {
      call.messages()
          .printNote(
              Text.format(
                  "%s %s %s. To see what to do: %s",
                  Phrases.count(number, "agent"),
                  number == 1 ? "is" : "are",
                  state,
                  call.command(call.scope(), "diagnose")));
    }
  }

  /** Returns the sync point with the worst cause, or else the first that is not routine. */
  private Optional<WaitStatus> next() {
    RoutineWaits routine = new RoutineWaits(list.report().points(), list.causes());
    return new BusyStore(list.points())
        .currentFirst(routine.otherCauses()).stream()
            .flatMap(cause -> list.points().stream().filter(point -> isAt(point, cause)))
            .findFirst()
            .or(() -> list.points().stream().filter(it -> !routine.contains(it)).findFirst());
  }

  private static boolean isAt(WaitStatus point, Explanation found) {
    return point.name().equals(found.place());
  }

  private void hintAtCrashes() {
    if (dead.isEmpty()
        && (!list.recurring().isEmpty()
            || Team.among(list.points()).stream().anyMatch(Team::hasCrashed))) {
      call.messages().printNext(call.scope(), "diagnose");
    }
  }

  private void hint(WaitStatus point) {
    call.messages().printNext(point.scope(), "diagnose", point.name().id());
  }
}
