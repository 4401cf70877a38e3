package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.JobAdmin;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.invocation.SuggestedCommand;
import io.agentsync.cli.render.maintenance.ReopenSummary;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.report.ReopenReport;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Gives the failed gathers of a job a new attempt (JOB-4). */
@Command(
    name = "reopen",
    aliases = "--reopen",
    description = "Give the failed gathers of a job a new attempt.",
    footer =
        """
        Requires --job or $$AGENT_SYNC_JOB. A new attempt keeps every result, including late ones,
        and its deadline starts with its first lead. `reopen` starts nothing: run your script again,
        and `exec --deliver-to` skips the workers that have a result. In a script, use `resume`
        instead.

        It is safe to repeat, and exits with 0 even if there is nothing to reopen. Exits with 1 if
        the job is canceled, and with 3 if there is no such job or gather.
        """)
final class ReopenCommand extends Subcommand<ExitCode> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description = "Reopen only this gather, even if it succeeded without some of its workers.")
  Optional<String> id = Optional.empty();

  @Option(names = "--dry-run", description = "Show what would happen without changing anything.")
  boolean dryRun;

  ReopenCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    requireJob();
    id.ifPresent(it -> Names.require("gather ID", it));
    try (AgentSynchronizer synchronizer = call.store().open()) {
      call.store().requireJob(synchronizer);
      ReopenReport report = reopen(call.admin().job());
      call.answers()
          .print(new ReopenSummary(synchronizer.location(), report, call::withStore), dryRun);
      new TeamAdvice(call).noteIfOnlyTeam(report);
      return ExitCode.DONE;
    }
  }

  /** Without a job, the argument probably names the job instead of a gather. */
  private void requireJob() {
    TeamAdvice teams = new TeamAdvice(call);
    if (call.scope().run().isEmpty()
        && id.filter(Names::allowed).isPresent()
        && teams.outsideJobs(id).isEmpty()) {
      List<String> words = SuggestedCommand.typed(spec);
      words.add(words.lastIndexOf(id.orElseThrow()), "--job");
      throw CommandException.usage(
          "reopen needs a job (--job or AGENT_SYNC_JOB), and its argument names a gather in that job"
              + SuggestedCommand.question(words));
    }
    teams.requireJobToRepeat("reopen", id);
  }

  private ReopenReport reopen(JobAdmin job) {
    try {
      return job.reopen(id, dryRun);
    } catch (InvalidRequestException e) {
      throw refusal(job, e);
    }
  }

  /** A job is refused either because it is canceled, or because it or its gather is unknown. */
  static CommandException refusal(JobAdmin job, InvalidRequestException e) {
    return new CommandException(
        job.cancellation().isPresent() ? ExitCode.FINDINGS : ExitCode.UNKNOWN,
        String.valueOf(e.getMessage()));
  }
}
