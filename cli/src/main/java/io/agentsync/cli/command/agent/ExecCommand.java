package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.invocation.SuggestedCommand;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.cli.origin.CallLine;
import io.agentsync.cli.origin.OnChange;
import io.agentsync.cli.origin.Stage;
import io.agentsync.cli.origin.StageOrigins;
import io.agentsync.cli.runner.CommandResult;
import io.agentsync.cli.runner.CommandRun;
import io.agentsync.cli.runner.ExecJob;
import io.agentsync.cli.runner.ExecStderr;
import io.agentsync.cli.runner.PrintedResult;
import io.agentsync.cli.runner.UnreadInput;
import io.agentsync.model.Names;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a command, and keeps it registered as an agent until it exits. */
@Command(
    name = "exec",
    aliases = "--exec",
    description = "Run a command as an agent.",
    footer =
        """
        The agent is registered for as long as the command runs, so the other agents find out if
        the command dies. If the command succeeds, the agent is deregistered. If the command
        fails, the agent's status becomes ERROR. On Linux, if the command succeeds but leaves a
        process running, the agent stays registered until that process ends.

        While the command runs, exec records whether it is working or what it is blocked on, so
        that the agents that wait for it can report that. To turn this off, set
        AGENT_SYNC_SAMPLING=off.

        Standard error is passed on unchanged. With --keep-stderr, the other agents also get the
        error line of a command that fails, and `diagnose` shows its last lines.

        The command receives $$AGENT_SYNC_AGENT, $$AGENT_SYNC_STORE and any $$AGENT_SYNC_JOB or
        $$AGENT_SYNC_RUN, so it can call `sync` without naming the agent or the store.

        Exits with the command's exit code, or with 126 or 127 if the command cannot be started.

        With --deliver-to, the command is a worker of a gather. When it has ended, exec delivers the
        result that --stdout, --text-file or --payload names, or else a success without a result. It
        delivers a failure instead if the exit code is not 0, or if the result is missing, empty,
        invalid, too large or left over from before the command. After SIGINT, SIGTERM or SIGHUP,
        or SIGQUIT to the process group, the output of --stdout is not a result. Output that is not
        delivered is kept in a file. If the command succeeds but its result does not count, exec
        exits as deliver does.

        In a job, another command line replaces the agent's result. If only a file that the command
        mentions has changed, exec stops with exit code 2, and prints the line with --changed keep or
        --changed repeat. It does not notice a change to a file that the command finds by itself, or
        to the environment of another run.

        Otherwise, the command is not run if the gather already has a result from this agent.
        Outside a job, exec exits with 2 if that result is from another command line. In a job,
        `redo` replaces the result. On Linux, piped input
        that no other command can read is then discarded, so that its writer does not get
        SIGPIPE. That stops after 10 seconds or 1 GiB, so save slower or larger input in a file.
        If the gather has run out of room for results, the command is not run either, and fails.

        If its job is canceled, the command is stopped or not started, and exec exits with 1. The
        command and its descendants get SIGTERM and then SIGKILL, except for well-known daemons such
        as ssh-agent. No failure is recorded, and if the command still writes the file of --payload
        and exits with 0, its result is stored.

        SIGINT, SIGTERM and SIGHUP are passed on to the command. In a job, once the command has then
        ended, exec stops its descendants in the same way. Outside a job or run, and without
        --deliver-to, an exit within 30 seconds after SIGINT or SIGTERM is a clean stop, whatever
        its code, unless another signal has killed the command.

        In a job, a worker whose gather has ended is not started either. If the gather has failed
        and this worker had failed, died or not finished in it, exec exits with 1; use `resume` to
        try again. Otherwise, exec exits with 0, as it does after a late result.
        """)
public final class ExecCommand extends Subcommand<Integer> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "AGENT", description = "Name of the agent.")
  String agent = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description =
          "Program to run, and its arguments. Any options after the program are passed to" + " it.")
  List<String> command = List.of();

  @Option(
      names = "--role",
      paramLabel = "TEXT",
      description = "Free-text description of the agent's role.")
  String role = "";

  @Option(
      names = "--capability",
      split = ",",
      paramLabel = "NAME",
      description = "Comma-separated list of things that the agent can do.")
  Set<String> capabilities = Set.of();

  @Option(
      names = "--deliver-to",
      paramLabel = "ID",
      description = "Deliver the command's result or failure to this gather.")
  Optional<String> gatherId = Optional.empty();

  @Option(
      names = "--payload",
      paramLabel = "@FILE",
      description = "JSON file to which the command writes its result. Requires --deliver-to.")
  Optional<String> payload = Optional.empty();

  @Option(
      names = "--stdout",
      description =
          "Deliver what the command prints, as UTF-8 text, instead of showing it. Requires --deliver-to.")
  boolean stdout;

  @Option(
      names = "--text-file",
      paramLabel = "FILE",
      description =
          "UTF-8 text file to which the command writes its result. Requires --deliver-to.")
  Optional<String> textFile = Optional.empty();

  @Option(
      names = "--keep-stderr",
      description =
          "Store the end of the command's standard error and, if that shows no error, of the output of --stdout. This is the default in a job, unless standard error is a terminal and there is no --deliver-to.")
  boolean keepStderr;

  @Option(
      names = "--no-keep-stderr",
      description =
          "Leave the command's standard error alone, and store nothing that a failed command has printed.")
  boolean noKeepStderr;

  @Option(
      names = "--stop-when-ended",
      description =
          "Stop the command and exit with 0 when the gather ends, as with `gather --quorum`."
              + " Requires --deliver-to and a job.")
  boolean stopWhenEnded;

  @Option(
      names = "--kill-after",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "Time between SIGTERM and SIGKILL when exec stops the command (default: 5s)."
              + " Requires a job.")
  Optional<Duration> killAfter = Optional.empty();

  @Option(
      names = OnChange.OPTION,
      paramLabel = OnChange.LABEL,
      completionCandidates = OnChange.Candidates.class,
      description = OnChange.HELP + " Requires --deliver-to and a job.")
  List<String> changed = List.of();

  public ExecCommand(Invocation call) {
    super(call);
  }

  @Override
  public Integer call() throws InterruptedException {
    checkResultOptions();
    gatherId.ifPresent(id -> Names.require("gather ID", id));
    checkJobOptions();
    Optional<StageOrigins> origins =
        gatherId
            .filter(any -> call.scope().isJob())
            .map(id ->
                new StageOrigins(
                    call,
                    new Stage.Worker(id, agent, command),
                    OnChange.of(call, changed, command, false),
                    CallLine.of(call, spec),
                    SavedResults::in));
    CommandRun.Settings settings =
        new CommandRun.Settings(
            agent,
            agent,
            TypedArguments.identifying(command),
            role,
            capabilities,
            gatherId,
            origins,
            ExecStderr.isKept(call, keepStderr, noKeepStderr, gatherId.isPresent()),
            stopWhenEnded,
            killAfter.orElse(ExecJob.KILL_AFTER),
            CommandRun.AfterSignal.RECORD_EXIT);
    try (CommandResult result = result();
        ExecStderr stderr = new ExecStderr(call, result::endOfOutput);
        AgentSynchronizer synchronizer = call.store().openOrCreate()) {
      if (origins.isPresent()
          && !call.admin()
              .job()
              .prepareForWorker(
                  gatherId.orElseThrow(), agent, role, settings.command(), origins.get())) {
        origins.get().readSharedFiles();
      }
      CommandRun run = new CommandRun(call, synchronizer, settings, result, stderr);
      int code = run.run(CommandRun.builder(call, command, !stdout));
      run.explainShellSyntax(spec, command);
      if (code == 0 && run.wasStopped()) {
        UnreadInput.spareWriter(call);
      }
      return code;
    } catch (CommandException e) {
      if (e.code() == ExitCode.DONE) {
        UnreadInput.spareWriter(call);
      }
      throw e;
    }
  }

  private void checkJobOptions() {
    if (stopWhenEnded && gatherId.isEmpty()) {
      throw CommandException.usage(
          "--stop-when-ended needs --deliver-to ID, which names the gather to watch");
    }
    if (!changed.isEmpty() && gatherId.isEmpty()) {
      throw CommandException.usage(
          "--changed needs --deliver-to ID, because only a gather stores a result");
    }
    changed.forEach(any -> call.jobFor(OnChange.OPTION));
    if (stopWhenEnded || killAfter.isPresent()) {
      call.jobFor(stopWhenEnded ? "--stop-when-ended" : "--kill-after");
    }
  }

  private void checkResultOptions() {
    List<String> given =
        Stream.of("--stdout", "--text-file", "--payload")
            .filter(spec.commandLine().getParseResult()::hasMatchedOption)
            .toList();
    if (given.size() > 1) {
      throw CommandException.usage(
          "%s conflicts with %s, because a worker has one result; use only one of them"
              .formatted(given.get(0), given.get(1)));
    }
    if (!given.isEmpty() && gatherId.isEmpty()) {
      throw CommandException.usage(
          given.get(0) + " needs --deliver-to ID, which names the gather that receives the result");
    }
  }

  private CommandResult result() {
    if (stdout) {
      return PrintedResult.ofExec(call, agent, command);
    }
    return textFile
        .map(this::textResult)
        .or(() -> payload.map(this::jsonResult))
        .orElse(CommandResult.NONE);
  }

  private CommandResult textResult(String given) {
    if (given.isEmpty() || given.equals("-") || given.startsWith("@")) {
      throw CommandException.usage(
          "--text-file must name the file that the command writes, as in answer.md, but is \"%s\"; to deliver what the command prints, use --stdout"
              .formatted(SuggestedCommand.shown(given)));
    }
    return new ResultFile(call, given, ResultFile.Syntax.TEXT);
  }

  private CommandResult jsonResult(String given) {
    if (!given.startsWith("@") || given.equals("@") || given.equals("@-")) {
      throw CommandException.usage(
          "--payload must name the file that the command writes, as in @result.json, but is \"%s\"; to deliver what the command prints, use --stdout"
              .formatted(SuggestedCommand.shown(given)));
    }
    return new ResultFile(call, given.substring(1), ResultFile.Syntax.JSON);
  }
}
