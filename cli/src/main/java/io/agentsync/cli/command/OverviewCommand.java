package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.cli.help.ToolVersion;
import io.agentsync.cli.invocation.EmptyReport;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.GlobalOptions;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.list.ListReport;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.cli.render.stats.OverviewReport;
import io.agentsync.cli.render.stats.StatsReport;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.WaitStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ScopeType;

/** The root command. Without a subcommand, it lists the sync points and prints statistics. */
@Command(
    name = "sync-diag",
    addMethodSubcommands = false,
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    versionProvider = ToolVersion.class,
    sortOptions = false,
    description = "Synchronize agents at barriers (sync points), and find out why a wait is stuck.")
final class OverviewCommand extends Subcommand<ExitCode> {

  @Mixin final GlobalOptions options;

  OverviewCommand(GlobalOptions options, Invocation call) {
    super(call);
    this.options = options;
  }

  @Override
  public ExitCode call() {
    try (AgentSynchronizer synchronizer = call.store().openForReport()) {
      Reports reports = synchronizer.admin().reports().inOnePass();
      Survey survey =
          call.forReader(call.forPeople() ? reports.surveyWithAgents() : reports.survey());
      Instant now = call.now();
      List<WaitStatus> points =
          SyncPointOrder.PROBLEMS.sort(
              survey.points(), survey.explanations(), now, call.forPeople());
      ListReport list =
          new ListReport(
              synchronizer.location(),
              now,
              survey.explanations(),
              points,
              survey.problems(),
              true,
              points,
              !call.scope().isJob() && !call.verbose(),
              survey.standstill().cleanedUp(),
              survey.standstill().teams());
      ProgressMark progress =
          new ProgressReader(reports, call.now()).ofCauses(survey.explanations());
      StatsReport stats =
          StatsCommand.report(
              synchronizer,
              reports,
              reports.agents(),
              survey,
              call.forPeople()
                  ? Optional.of(reports.health().verdict(HealthCheck.usual(now), survey))
                  : Optional.empty(),
              false,
              points,
              Optional.empty(),
              call);
      call.answers().print(new OverviewReport(stats, list, progress));
      return new ListFooter(call, list, List.of(), survey.standstill())
          .print(new EmptyReport(call, synchronizer).noSyncPoints(), stats.problems());
    }
  }
}
