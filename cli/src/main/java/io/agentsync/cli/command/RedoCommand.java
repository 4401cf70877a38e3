package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.JobAdmin;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.maintenance.RedoSummary;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.report.RedoReport;
import io.agentsync.model.text.SafeText;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes the next run of a job repeat work that has succeeded (JOB-13). */
@Command(
    name = "redo",
    aliases = "--redo",
    description = "Make the next run of a job replace stored results.",
    footer =
        """
        Requires --job or $$AGENT_SYNC_JOB. `redo` starts nothing: run your program again, and it
        repeats the workers that you have named. Later steps and fan-outs follow if their input
        changes. Nothing is deleted, so `explain` still shows the earlier results. Until the next
        run has used the stage, the job is abandoned, which raises no alarm.

        It is safe to repeat. Exits with 1 if the stage is running or the job is canceled, with 2 if a
        name fits several workers, and with 3 if there is no such job, stage or worker.
        """)
final class RedoCommand extends Subcommand<ExitCode> {

  @Parameters(index = "0", paramLabel = "STAGE", description = "ID of a step, fan-out or gather.")
  String stage = "";

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "WORKER",
      description =
          "Worker to repeat, by its name or by its input, such as tides or 'docs/my notes.txt'. Without any, the whole stage is repeated.")
  List<String> workers = List.of();

  @Option(names = "--dry-run", description = "Show what would happen without changing anything.")
  boolean dryRun;

  RedoCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    new TeamAdvice(call).requireJobToRepeat("redo", Optional.of(stage));
    Names.require("stage ID", stage);
    try (AgentSynchronizer synchronizer = call.store().open()) {
      call.store().requireJob(synchronizer);
      RedoReport report = redo(call.admin().job());
      if (report.refusal().isPresent()) {
        throw refusal(report.refusal().get());
      }
      call.answers().print(new RedoSummary(synchronizer.location(), report), dryRun);
      return ExitCode.DONE;
    }
  }

  private RedoReport redo(JobAdmin job) {
    try {
      RedoReport report = job.redo(stage, workers, dryRun);
      // Without a UTF-8 locale, as under cron, the tool prints names with escapes.
      List<String> unescaped = workers.stream().map(SafeText::unescape).toList();
      boolean unknown =
          report.refusal().filter(it -> it.kind() == RedoReport.Kind.UNKNOWN).isPresent();
      return unknown && !unescaped.equals(workers) ? job.redo(stage, unescaped, dryRun) : report;
    } catch (InvalidRequestException e) {
      throw ReopenCommand.refusal(job, e);
    }
  }

  private static CommandException refusal(RedoReport.Refusal refusal) {
    ExitCode code =
        switch (refusal.kind()) {
          case UNKNOWN -> ExitCode.UNKNOWN;
          case AMBIGUOUS -> ExitCode.USAGE;
          case IN_USE -> ExitCode.FINDINGS;
        };
    return new CommandException(code, refusal.message());
  }
}
