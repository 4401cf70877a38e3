package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.JobAdmin;
import io.agentsync.admin.JobCommands;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.invocation.SuggestedCommand;
import io.agentsync.cli.origin.CallLine;
import io.agentsync.cli.origin.OnChange;
import io.agentsync.cli.render.maintenance.ReopenSummary;
import io.agentsync.cli.runner.CommandRun;
import io.agentsync.cli.runner.ExecStderr;
import io.agentsync.cli.runner.ProgramRunner;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.text.Text;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs the script of a job, or prepares the job for it (JOB-10). */
@Command(
    name = "resume",
    aliases = "--resume",
    description = "Run the script of a job, or run it again.",
    footer =
        """
        Requires --job or $$AGENT_SYNC_JOB. Start a job's script with `resume -- COMMAND`. Whatever
        goes wrong, you can then fix it and run the same line again, and only the missing work is
        repeated. If your fix changes a file that made some of the stored results, such as a
        stage's script, add --changed keep or --changed repeat.

        `resume` wraps the one script that starts a whole job. For the members of a team, which
        run side by side, use `exec` or `phases`.

        The command runs as under `exec`, with the job in its environment, and `resume` exits with
        its exit code. The job has failed if that code is not 0, or if one of its stages has failed.
        Ctrl-C and SIGTERM stop the command and its descendants, and leave the job abandoned until it
        is run again. That includes a `timeout` around `resume`, so put a time limit inside, as in
        `resume -- timeout 2h sh job.sh`. A second copy waits for the first, and then runs the command, which replays the
        outcomes that the first has stored.

        First, a gather or step that has failed, or has only met its --at-least, gets a new attempt,
        which keeps every result. If its workers are just being stopped, `resume` waits for up to 10
        seconds. An open gather without a live lead gets a whole timeout again. A gather that was
        ended by its quorum, by excuses or by an operator is left alone.

        Without a command, that is all that `resume` does. What has changed or needs your attention
        goes to standard error. Nothing goes to standard output, except with --json or `-o plain`.
        Exits with 1 if the job is canceled.
        """)
final class ResumeCommand extends Subcommand<Integer> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "0..*",
      paramLabel = "COMMAND",
      description = "Program to run, and its arguments, after --.")
  List<String> command = List.of();

  @Option(
      names = "--keep-stderr",
      description =
          "Store the end of the command's standard error if it fails. This is the default, unless standard error is a terminal.")
  boolean keepStderr;

  @Option(
      names = "--no-keep-stderr",
      description = "Leave the command's standard error alone, and store nothing of it.")
  boolean noKeepStderr;

  @Option(
      names = OnChange.OPTION,
      paramLabel = OnChange.LABEL,
      completionCandidates = OnChange.Candidates.class,
      description =
          "Pass keep, repeat or keep=FILE on to each `step`, `fanout` and `exec` that the command runs.")
  List<String> changed = List.of();

  ResumeCommand(Invocation call) {
    super(call);
  }

  @Override
  public Integer call() throws InterruptedException {
    checkCommand();
    if (command.isEmpty()) {
      new TeamAdvice(call).requireJobToRepeat("resume", Optional.empty());
    } else {
      call.jobFor("resume");
    }
    OnChange onChange = OnChange.of(call, changed, command, false);
    for (Path exempt : onChange.exempt()) {
      // The job may still create it, and only its stages know what they mention.
      if (!call.quiet() && Files.notExists(exempt)) {
        call.messages()
            .printError(
                "warning: --changed keep=FILE names %s, which does not exist".formatted(exempt));
      }
    }
    boolean keepsStderr = ExecStderr.isKept(call, keepStderr, noKeepStderr, false);
    try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
      return command.isEmpty() ? prepare(synchronizer) : run(synchronizer, keepsStderr, onChange);
    }
  }

  /** A word without {@code --} is as likely to be the job's ID as a program. */
  private void checkCommand() {
    if (command.isEmpty()) {
      if (!changed.isEmpty()) {
        throw CommandException.usage(
            "--changed needs a command to pass it on to; add -- COMMAND, or give it to step, fanout or exec instead");
      }
      return;
    }
    if (!spec.root().commandLine().getParseResult().originalArgs().contains("--")) {
      List<String> words = SuggestedCommand.typed(spec);
      boolean isJob = command.size() == 1 && call.scope().run().isEmpty();
      words.add(words.lastIndexOf(command.get(0)), isJob ? "--job" : "--");
      throw CommandException.usage(
          "resume takes its job from --job, and its command after --"
              + SuggestedCommand.question(words));
    }
    if (!call.forPeople()) {
      throw CommandException.usage(
          "resume with a command prints only what the command prints; remove -o or --json");
    }
  }

  private int prepare(AgentSynchronizer synchronizer) throws InterruptedException {
    ReopenSummary summary = summary(synchronizer, resume(call.admin().job()));
    if (call.forPeople()) {
      tell(summary.news(call.quiet()));
      new TeamAdvice(call).noteIfOnlyTeam(summary.report());
    } else {
      call.answers().print(summary);
    }
    return ExitCode.DONE.code();
  }

  private int run(AgentSynchronizer synchronizer, boolean keepsStderr, OnChange onChange) {
    Consumer<ReopenReport> onPrepared =
        report -> {
          ReopenSummary summary = summary(synchronizer, report);
          summary.stored().ifPresent(it -> call.messages().printNote("sync-diag: " + it));
          tell(summary.news(true));
        };
    try (ProgramRunner runner =
            new ProgramRunner(
                call,
                synchronizer,
                command,
                keepsStderr,
                onChange,
                CallLine.of(call, spec),
                onPrepared);
        JobCommands job = call.admin().job().commands()) {
      try {
        job.resume(runner);
      } catch (CommandFailure | InterruptedException e) {
        // The job has recorded it, and the exit code passes it on.
      } catch (InvalidRequestException e) {
        throw ReopenCommand.refusal(call.admin().job(), e);
      }
      CommandRun.explainShellSyntax(call, spec, command, runner.exitCode());
      return runner.exitCode();
    }
  }

  private ReopenSummary summary(AgentSynchronizer synchronizer, ReopenReport report) {
    return new ReopenSummary(synchronizer.location(), report, call::withStore);
  }

  private void tell(List<Text> lines) {
    lines.forEach(line -> call.messages().printTrouble(List.of(line)));
  }

  private static ReopenReport resume(JobAdmin job) throws InterruptedException {
    try {
      return job.resume();
    } catch (InvalidRequestException e) {
      throw ReopenCommand.refusal(job, e);
    }
  }
}
