package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.JobAdmin;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.ReopenSummary;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.report.ReopenReport;
import java.util.List;
import picocli.CommandLine.Command;

/** Prepares a job for another run of its script (JOB-10). */
@Command(
    name = "resume",
    aliases = "--resume",
    description = "Prepare a job for its script to run, or to run again.",
    footer =
        """
        Requires --job or $$AGENT_SYNC_JOB. Put `resume` at the top of a script. Whatever goes wrong,
        you can then fix it and run the script again with the same job ID, and only the missing work
        is repeated. On the first run, `resume` does nothing.

        A gather or step that has failed, or has only met its --at-least, gets a new attempt, which
        keeps every result. If its workers are just being stopped, `resume` first waits for up to 10
        seconds. An open gather without a live lead gets a whole timeout again. A gather that was
        ended by its quorum, by excuses or by an operator is left alone.

        What has changed or needs your attention goes to standard error. Nothing goes to standard
        output, except with --json or `-o plain`. Exits with 1 if the job is canceled.
        """)
final class ResumeCommand extends Subcommand<ExitCode> {

  ResumeCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() throws InterruptedException {
    call.jobFor("resume");
    try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
      ReopenSummary summary =
          new ReopenSummary(
              synchronizer.location(), resume(synchronizer.admin().job()), call::inCommands);
      if (call.forPeople()) {
        summary.news(call.quiet()).forEach(line -> call.messages().printTrouble(List.of(line)));
      } else {
        call.answers().print(summary);
      }
      return ExitCode.DONE;
    }
  }

  private static ReopenReport resume(JobAdmin job) throws InterruptedException {
    try {
      return job.resume();
    } catch (InvalidRequestException e) {
      throw ReopenCommand.refusal(job, e);
    }
  }
}
