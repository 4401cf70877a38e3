package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.maintenance.CancelSummary;
import io.agentsync.model.report.CancelReport;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Cancels a job (JOB-5). */
@Command(
    name = "cancel",
    aliases = "--cancel",
    description = "End a whole job and stop its commands, without an alarm.",
    footer =
        """
        Requires --job or $$AGENT_SYNC_JOB. The job's open waits end on every machine, and later ones
        are refused. Each `exec` in the job stops its command, or does not start it. `cancel` does
        not wait for that. Results that were delivered are kept.

        A canceled job cannot be reopened. To end only one wait, use `abort`.

        Exits with 0 even if the job was already canceled, and with 3 if there is no such job.
        """)
final class CancelCommand extends Subcommand<ExitCode> {

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason for canceling, shown to the agents and in the history.")
  Optional<String> reason = Optional.empty();

  @Option(names = "--dry-run", description = "Show what would happen without changing anything.")
  boolean dryRun;

  CancelCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    new TeamAdvice(call).requireJobToCancel();
    try (AgentSynchronizer synchronizer = call.store().open()) {
      call.store().requireJob(synchronizer);
      CancelReport report = call.admin().job().cancel(reason, dryRun);
      call.answers().print(new CancelSummary(synchronizer.location(), report), dryRun);
      return call.messages().printProblems(report.problems());
    }
  }
}
