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
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.StoreReport;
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
      Reports reports = call.admin().reports().inOnePass();
      StoreReport report =
          call.forPeople() ? reports.report(HealthCheck.usual(call.now())) : reports.survey();
      List<Explanation> causes = call.causesIn(report);
      Instant now = call.now();
      List<WaitStatus> points =
          SyncPointOrder.PROBLEMS.sort(report.points(), causes, now, call.forPeople());
      ListReport list =
          new ListReport(
              synchronizer.location(),
              now,
              report,
              causes,
              points,
              true,
              !call.scope().isJob() && !call.verbose(),
              Optional.empty());
      ProgressMark progress = new ProgressReader(reports, call.now()).ofCauses(causes);
      StatsReport stats =
          StatsCommand.report(
              synchronizer,
              reports,
              reports.agents(),
              report,
              false,
              points,
              Optional.empty(),
              call);
      call.answers().print(new OverviewReport(stats, list, progress));
      return new ListFooter(call, list, List.of(), true)
          .print(new EmptyReport(call, synchronizer).noSyncPoints(), stats.problems());
    }
  }
}
