package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.AlarmWording;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.cli.changes.ChangesCheck;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.EmptyReport;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Format;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.stats.AgentAlarms;
import io.agentsync.cli.render.stats.AgentRoles;
import io.agentsync.cli.render.stats.DownTeams;
import io.agentsync.cli.render.stats.HealthSummary;
import io.agentsync.cli.render.stats.NagiosLine;
import io.agentsync.cli.render.stats.StatsReport;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.cli.text.TextEscaper;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Names;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows statistics of the store and, on request, whether it is healthy. */
@Command(
    name = "stats",
    aliases = "--stats",
    description = "Show which agents fail or cost most, or check the store's health.",
    footer =
        """
        The statistics begin with what is wrong now: the problems that --check would report, and
        the agents that others are waiting for. Only --check changes the exit code.

        With jobs, they then show each stage's runs, failures and usual time, the errors by
        reason, and the agents that are dead or were waited for longest. -v adds the figures below.

        Otherwise, they show how generations ended, whom the agents waited for and where, and which
        workers fail most, with their most common errors. A gather that only met its minimum counts
        as PARTIAL, not as a success, and so does a phase that dropped a guest. For a team with
        guests, details that do not fit on one screen need -v. Names are shown without their job or run, and agents are
        grouped by role if there are too many to name. -v adds the causes of all failures as JSON
        names them, the journals and the durability of the store.

        Each second that an agent has waited is charged, in equal shares, to the agents that were
        still missing, so 7 agents that wait for 3s make 21s. A failed wait is charged to the agent at the root of its
        cause. If a quorum was met, only the agents that arrived are charged. A killed agent counts
        as waiting until its last recorded sign of life. If no record shows its death, as for an
        unregistered agent after a cleanup, it counts until the end or the deadline. At a gather, a
        worker costs the time that it has taken after all others.

        A missing agent that was itself waiting passes its share on to the agents that it was
        waiting for, if that wait is in the same job or run. A blocking wait passes its share on
        unless another thread of the agent has arrived. So does a future, for the time that its
        thread was in `get` or `join`, which the agent's next arrival records. Any other future has to
        have ended at most a second before the agent arrived. If the heap is too small to follow all
        waits, a note says so.

        Time in which everyone had withdrawn is not waiting time. If the agents of one role together
        cost most, the headline names that role, unless it looks like the default, which is the name
        of a Java class.

        A long wait is listed if it failed, if an operator repaired it, or if it took at least 5s
        and ten times the median at its sync point. The five longest are shown.

        With -o nagios, `stats` always runs the health check and uses the Nagios exit codes.
        """)
final class StatsCommand extends Subcommand<Object> {

  /** Keeps an email from cron short enough to read at a glance. */
  private static final int MOST_LINES = 20;

  @Option(
      names = "--check",
      description =
          "List unhealthy sync points and agents, and exit with 1 if there are any. With"
              + " -q, print nothing else.")
  boolean check;

  @Option(
      names = "--warn-after",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "Warn when a wait has lasted DURATION, a step is that much overdue, or a team or a job's program has been quiet for that long. This replaces the default limits for hung teams and jobs. Implies --check.")
  Optional<Duration> warnAfter = Optional.empty();

  @Option(
      names = "--fail-after",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "Report the same as an error. Implies --check.")
  Optional<Duration> failAfter = Optional.empty();

  @Option(
      names = "--forget-after",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "Stop counting a failure after DURATION (default: 1d), if the same ID has succeeded in"
              + " a later job or run, or if a Java block has thrown outside a job. Implies --check.")
  Optional<Duration> forgetAfter = Optional.empty();

  @Option(
      names = "--require-alive",
      paramLabel = "AGENT",
      split = ",",
      description =
          "Report an error if one of these agents is not alive, unless it has stopped cleanly less than a minute ago. Implies --check.")
  Set<String> required = new TreeSet<>();

  @Option(
      names = "--require-capability",
      paramLabel = "NAME=N",
      split = ",",
      description =
          "Report an error if fewer than N live agents have this capability, unless clean stops have caused that less than a minute ago. Dropped guests do not count. Can be repeated. Implies --check.")
  List<String> capabilities = List.of();

  @Option(
      names = "--changes",
      description =
          "Print only the problems that are new, worse or resolved since the last check"
              + " with this option, and each reason only once in 12 hours. A missing store is"
              + " reported once. Implies --check.")
  boolean changes;

  @Option(
      names = "--since",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "Count only the waits, jobs and crashes of the last DURATION. What is wrong"
              + " now is always shown. Not for the check, Nagios or Prometheus.")
  Optional<Duration> since = Optional.empty();

  StatsCommand(Invocation call) {
    super(call);
  }

  /** Returns an {@link ExitCode}, or an integer for the Nagios format, which has its own codes. */
  @Override
  public Object call() {
    Names.requireAll("agent ID", required);
    boolean checks =
        check
            || changes
            || warnAfter.isPresent()
            || failAfter.isPresent()
            || forgetAfter.isPresent()
            || health().requiresAgents()
            || call.format() == Format.NAGIOS;
    refusePeriod(checks);
    if (changes) {
      return ChangesCheck.run(call, health());
    }
    if (call.format() == Format.NAGIOS) {
      return nagios();
    }
    return OutageMetrics.around(call, it -> it.ofOutage(checks), () -> show(checks));
  }

  private ExitCode show(boolean checks) {
    boolean needsStore = checks || call.format() == Format.PROMETHEUS;
    try (AgentSynchronizer synchronizer =
        needsStore ? openForCheck() : call.store().openForReport()) {
      Reports reports = call.admin().reports().inOnePass();
      if (needsStore) {
        call.store().requireJob(synchronizer);
      }
      boolean judges = needsStore || call.forPeople();
      StoreReport found = judges ? reports.diagnoseAll(health()) : reports.survey();
      if (needsStore && isMissing(synchronizer, found)) {
        if (call.format() == Format.PROMETHEUS) {
          OutageMetrics.write(call, it -> it.ofOutage(true));
          return ExitCode.FINDINGS;
        }
        found = ofMissingStore(synchronizer, found);
      }
      List<WaitStatus> points = found.points();
      StatsReport report =
          report(
              synchronizer,
              reports,
              judges ? found.roster() : reports.agents(),
              found,
              checks,
              points,
              since,
              call);
      if (checks && call.quiet() && call.forPeople()) {
        printUnhealthy(synchronizer.location(), found, report.problems());
      } else {
        call.answers().print(report);
      }
      if (call.format() == Format.JSON && report.generations().costs().chainsCut()) {
        call.messages().printWrapped(StatsReport.CHAINS_CUT);
      }
      if (!checks && call.forPeople() && !found.counting().isEmpty()) {
        call.messages().printNext(call.scope(), "diagnose");
      }
      if (points.isEmpty()) {
        new EmptyReport(call, synchronizer).unknownRun().ifPresent(call.messages()::printNote);
      }
      ExitCode code = call.messages().printProblems(report.problems());
      return code == ExitCode.DONE && checks ? ExitCode.of(found.tally()) : code;
    }
  }

  private void refusePeriod(boolean checks) {
    if (since.isPresent() && checks) {
      throw new CommandException(
          ExitCode.USAGE,
          "--since cannot be used with the check, which judges what is wrong now. Leave it out, or use --forget-after to let old failures expire");
    }
    if (since.isPresent() && call.format() == Format.PROMETHEUS) {
      throw new CommandException(
          ExitCode.USAGE,
          "--since cannot be used with -o prometheus, whose figures cover the whole history. Leave it out, and choose the period in your query");
    }
  }

  /** If agents should be running, a missing store is a problem to report, and not an error. */
  private AgentSynchronizer openForCheck() {
    return !health().requiresAgents() || call.scope().isJob()
        ? call.store().openForCheck()
        : call.store().openEvenIfMissing();
  }

  /** Returns whether there is no store although agents are required. Otherwise, that fails. */
  private boolean isMissing(AgentSynchronizer synchronizer, StoreReport found) {
    EmptyReport empty = new EmptyReport(call, synchronizer);
    if (!health().requiresAgents()) {
      empty.requireStore(found);
      return false;
    }
    return empty.hasNoStore(found);
  }

  private StoreReport ofMissingStore(AgentSynchronizer synchronizer, StoreReport empty) {
    return empty.with(
        List.of(
            HealthProblem.ofStore(
                HealthProblem.Type.MISSING_STORE,
                synchronizer.location(),
                call.store().noStore(synchronizer))));
  }

  private HealthCheck health() {
    return new HealthCheck(
        warnAfter,
        failAfter,
        Optional.of(forgetAfter.orElse(HealthCheck.FORGET_AFTER)),
        /* allowsRestarts= */ true,
        required,
        requiredCapabilities(),
        call.now());
  }

  /** A capability may contain "=", but its number cannot. */
  private Map<String, Integer> requiredCapabilities() {
    Map<String, Integer> counts = new HashMap<>();
    for (String each : capabilities) {
      int equals = each.lastIndexOf('=');
      String name = each.substring(0, Math.max(0, equals));
      String count = each.substring(equals + 1);
      if (name.isBlank() || !count.matches("[1-9][0-9]{0,8}")) {
        throw CommandException.usage(
            "--require-capability needs a name and a number above 0, such as summarize=2, but has got \"%s\""
                .formatted(each));
      }
      counts.merge(name, Integer.parseInt(count), Math::max);
    }
    return counts;
  }

  private void printUnhealthy(String store, StoreReport found, List<Problem> unreadable) {
    List<HealthProblem> unhealthy = found.counting();
    List<WaitStatus> points = found.points();
    List<String> downTeams = DownTeams.lines("team", unhealthy, found, unreadable);
    List<String> steps = new ArrayList<>(AgentAlarms.commands(unhealthy, call.scope()));
    if (unhealthy.stream().anyMatch(it -> it.kind() != HealthProblem.Kind.AGENT)
        && !AgentAlarms.areMany(unhealthy)) {
      String diagnose = "diagnose" + ScopeOption.of(call.scope());
      steps.remove(diagnose);
      steps.add(0, diagnose);
    }
    List<String> advice =
        unhealthy.stream()
            .flatMap(it -> HealthCheck.afterRateLimit(it, points).stream())
            .limit(1)
            .toList();
    AlarmWording wording = AlarmWording.of(points);
    int room = MOST_LINES - 2 - downTeams.size() - steps.size() - advice.size();
    HealthSummary summary = HealthSummary.of(unhealthy, room, call.now());
    downTeams.forEach(it -> call.messages().printError(it));
    summary
        .rows()
        .forEach(each ->
            call.messages().printError(wording.forPeople(each.problem(), each.shownSentence())));
    if (summary.hidden() > 0) {
      call.messages().printError("and %d more".formatted(summary.hidden()));
    }
    advice.forEach(it -> call.messages().printError("what to do: " + it));
    for (String step : steps) {
      // Name the store, because the reader of the email will paste this into another shell.
      call.messages()
          .printError(
              Text.format("what to do: %s %s", Text.syncDiag(Scope.NONE).withStore(store), step));
    }
  }

  private int nagios() {
    NagiosLine line;
    try (AgentSynchronizer synchronizer = openForCheck()) {
      call.store().requireJob(synchronizer);
      StoreReport found = call.admin().reports().inOnePass().diagnoseAll(health());
      line =
          NagiosLine.of(
              isMissing(synchronizer, found) ? ofMissingStore(synchronizer, found) : found,
              AlarmWording.of(found.points())::forPrograms,
              call.now());
    } catch (AgentSyncException | CommandException e) {
      String reason = String.valueOf(e.getMessage());
      line = ServerOutage.explains(e) ? NagiosLine.outage(reason) : NagiosLine.unknown(reason);
    }
    call.answers().write(TextEscaper.message(line.text()) + "\n");
    return line.code();
  }

  /** Reads the roles of the agents that the statistics name. */
  static AgentRoles roles(Invocation call, SyncStatistics statistics) {
    return new AgentRoles(call.admin().reports().roles(AgentRoles.namedIn(statistics)));
  }

  /** Counts everything in the store, or what has ended within a period. */
  static StatsReport report(
      AgentSynchronizer synchronizer,
      Reports reports,
      Roster agents,
      StoreReport found,
      boolean checks,
      List<WaitStatus> points,
      Optional<Duration> period,
      Invocation call) {
    Instant from =
        period.flatMap(it -> DurationConverter.startOf(it, call.now())).orElse(Instant.MIN);
    boolean showsFigures =
        call.format() != Format.PROMETHEUS && !(checks && call.quiet() && call.forPeople());
    WaitHistory history = showsFigures ? reports.statisticsWithCosts(from) : reports.statistics();
    SyncStatistics generations = history.statistics();
    Set<Problem> problems = new LinkedHashSet<>(generations.problems());
    problems.addAll(agents.problems());
    return new StatsReport(
        synchronizer.location(),
        call.now(),
        period,
        history,
        agents,
        call.forPeople()
            ? new AgentRoles(call.admin().reports().roles(AgentRoles.namedIn(history)))
            : AgentRoles.NONE,
        call.format() == Format.PROMETHEUS
            ? new ProgressReader(reports, call.now()).ofAgents(agents.agents())
            : ProgressMark.NONE,
        Explanation.stillRelevant(call.causesIn(found), points),
        List.copyOf(problems),
        found,
        checks,
        points,
        call.forPeople() && !(checks && call.quiet()) ? jobs(reports, history, from) : List.of(),
        // The teams of finished jobs are too many to read.
        reports.crashes(
            Team.among(points).stream()
                .filter(it -> it.isActive() || !it.scope().isJob() || call.scope().isJob())
                .toList(),
            history,
            from),
        call.verbose());
  }

  private static List<JobSummary> jobs(Reports pass, WaitHistory history, Instant from) {
    // A job may have ended in a period in which none of its waits has.
    return from.equals(Instant.MIN)
            && history.byWait().keySet().stream().noneMatch(it -> it.scope().isJob())
        ? List.of()
        : pass.jobs().since(from).jobs().stream().filter(it -> it.scope().isJob()).toList();
  }
}
