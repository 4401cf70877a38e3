package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.render.HealthProblem;
import io.agentsync.cli.render.HealthProblem.WaitLimits;
import io.agentsync.cli.render.NagiosLine;
import io.agentsync.cli.render.StatsReport;
import io.agentsync.cli.render.TextEscaper;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.text.ShellWord;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows statistics of the store and, on request, whether it is healthy. */
@Command(
    name = "stats",
    aliases = "--stats",
    description = "Show statistics of generations, agents and store.")
final class StatsCommand extends Mode<Object> {

  /** So that a mail of cron has at most 20 lines. */
  private static final int MOST_LINES = 17;

  @Option(
      names = "--check",
      description =
          "List unhealthy sync points and agents, and exit with 1 if there are any. With -q, print"
              + " only those.")
  boolean check;

  @Option(
      names = "--warn-after",
      paramLabel = "D",
      converter = DurationConverter.class,
      description = "Length of a wait that is a warning; implies --check.")
  Optional<Duration> warnAfter = Optional.empty();

  @Option(
      names = "--fail-after",
      paramLabel = "D",
      converter = DurationConverter.class,
      description = "Length of a wait that is an error; implies --check.")
  Optional<Duration> failAfter = Optional.empty();

  @Option(
      names = "--changes",
      description =
          "Print only what is new since the last call with this option, and what has been solved;"
              + " implies --check.")
  boolean changes;

  StatsCommand(Invocation call) {
    super(call);
  }

  /** Returns an exit code of this tool, or a number as Nagios wants it. */
  @Override
  public Object call() {
    if (changes) {
      return ChangesCheck.run(call, limits());
    }
    if (call.format() == Format.NAGIOS) {
      return nagios();
    }
    boolean checks = check || warnAfter.isPresent() || failAfter.isPresent();
    try (AgentSynchronizer synchronizer = call.open()) {
      RegistrySurvey agents = synchronizer.admin().agents();
      Optional<StoreDiagnosis> diagnosis =
          checks ? Optional.of(synchronizer.admin().diagnoseAll()) : Optional.empty();
      Optional<List<HealthProblem>> checked = diagnosis.map(found -> unhealthy(found, agents));
      List<Cause> causes =
          diagnosis
              .map(StoreDiagnosis::causes)
              .orElseGet(() -> synchronizer.admin().survey().causes());
      StatsReport report = report(synchronizer, agents, causes, checked, call);
      List<HealthProblem> unhealthy = checked.orElse(List.of());
      if (checks && call.quiet() && call.forPeople()) {
        printUnhealthy(synchronizer.location(), unhealthy);
      } else {
        call.print(report);
      }
      ExitCode code = call.printProblems(report.problems());
      return code == ExitCode.DONE && !unhealthy.isEmpty() ? ExitCode.FINDINGS : code;
    }
  }

  private List<HealthProblem> unhealthy(StoreDiagnosis diagnosis, RegistrySurvey agents) {
    return HealthProblem.find(diagnosis, agents.agents(), limits());
  }

  private WaitLimits limits() {
    return new WaitLimits(warnAfter, failAfter, call.now());
  }

  private void printUnhealthy(String store, List<HealthProblem> unhealthy) {
    unhealthy.stream().limit(MOST_LINES).forEach(each -> call.printError(each.sentence()));
    if (unhealthy.size() > MOST_LINES) {
      call.printError("and %d more".formatted(unhealthy.size() - MOST_LINES));
    }
    if (!unhealthy.isEmpty()) {
      // A mail is read in another shell.
      call.printError("what to do: sync-diag --store %s diagnose".formatted(ShellWord.of(store)));
    }
  }

  private int nagios() {
    NagiosLine line;
    try (AgentSynchronizer synchronizer = call.open()) {
      StoreDiagnosis diagnosis = synchronizer.admin().diagnoseAll();
      RegistrySurvey agents = synchronizer.admin().agents();
      line =
          diagnosis.problems().isEmpty()
              ? NagiosLine.of(unhealthy(diagnosis, agents), diagnosis.causes())
              : NagiosLine.unknown(diagnosis.problems().get(0).path() + " cannot be read");
    } catch (AgentSyncException | CommandException e) {
      line = NagiosLine.unknown(String.valueOf(e.getMessage()));
    }
    call.write(TextEscaper.text(line.text()) + "\n");
    return line.code();
  }

  /** Counts everything in the store. */
  static StatsReport report(
      AgentSynchronizer synchronizer,
      RegistrySurvey agents,
      List<Cause> causes,
      Optional<List<HealthProblem>> unhealthy,
      Invocation call) {
    SyncStatistics generations = synchronizer.admin().statistics();
    Set<Problem> problems = new LinkedHashSet<>(generations.problems());
    problems.addAll(agents.problems());
    return new StatsReport(
        synchronizer.location(),
        call.now(),
        generations,
        agents.stats(),
        causes,
        List.copyOf(problems),
        unhealthy);
  }
}
