package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.JobAdmin.StepAgents;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.origin.CallLine;
import io.agentsync.cli.origin.OnChange;
import io.agentsync.cli.origin.Stage;
import io.agentsync.cli.origin.StageOrigins;
import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.render.agent.GatherReport;
import io.agentsync.cli.runner.UnreadInput;
import io.agentsync.model.Gathered;
import io.agentsync.model.InternalModel;
import io.agentsync.model.Names;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a command once for each input, and prints its stored result (JOB-10). */
@Command(
    name = "step",
    aliases = "--step",
    description = "Run a command once in a job, and replay its output after that.",
    footer =
        """
        Requires --job or $$AGENT_SYNC_JOB. The step's input is the command line and, with --stdin,
        standard input. For the same input, `step` prints the stored result without running the
        command. For another input, it runs the command again.

        A file that the command line mentions belongs to the result, also inside a word. So does
        your own script on the PATH. If this run of `resume` or an earlier stage has changed such a
        file, the step runs again. The step's own output, and a change by a later stage, do not
        matter. After any other change, it stops with exit code 2, and prints the line with --changed
        keep or --changed repeat. It does not notice a change to a file that the command finds by
        itself, or to the environment of another run.

        The result is what the command prints, which must be UTF-8 text of at most 16 MiB (in
        ZooKeeper, less than 256 KiB), and may be empty. Nothing else goes to standard output.
        Standard error is passed on.

        If the command fails or the timeout expires, `step` prints no result, explains the failure and
        exits with 1. Under `resume -- COMMAND`, the next call gives it a new attempt, so a retry loop
        works. Otherwise, it stays failed for that input until you run `resume`. To replace a result,
        use `redo`. At the timeout, after Ctrl-C or SIGTERM, and if the
        job is canceled, the command and its descendants are stopped.

        If several processes start the same step, one runs the command and all print its result. If
        that process is killed, another one takes over. Other subcommands show a step as a gather
        with one worker.
        """)
public final class StepCommand extends Subcommand<Integer> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "ID", description = "Name of the step within its job.")
  String id = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description =
          "Program to run, and its arguments. Any options after the program are passed to it.")
  List<String> command = List.of();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "How long the command may take (default: 30s).")
  Optional<Duration> timeout = Optional.empty();

  @Option(
      names = "--stdin",
      description =
          "Pass standard input to the command, as part of the step's input. Otherwise, the command's standard input is empty, and `step` refuses a pipe or a file that was meant for it.")
  boolean stdin;

  @Option(
      names = OnChange.OPTION,
      paramLabel = OnChange.LABEL,
      completionCandidates = OnChange.Candidates.class,
      description = OnChange.HELP)
  List<String> changed = List.of();

  public StepCommand(Invocation call) {
    super(call);
  }

  @Override
  public Integer call() throws InterruptedException {
    call.jobFor("step");
    Names.require("step ID", id);
    Duration limit =
        InternalModel.requireTimeout(timeout.orElse(AgentSynchronizer.DEFAULT_TIMEOUT));
    StageOrigins origins =
        new StageOrigins(
            call,
            new Stage.Step(id, command),
            OnChange.of(call, changed, command, false),
            CallLine.of(call, spec),
            SavedResults::in);
    try (StepInput input = new StepInput(call, command)) {
      if (stdin) {
        input.readStdin();
      } else {
        UnreadInput.checkStep(call, id, command);
      }
      try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
        return run(synchronizer, input, limit, origins);
      }
    }
  }

  private int run(
      AgentSynchronizer synchronizer, StepInput input, Duration limit, StageOrigins origins)
      throws InterruptedException {
    boolean shared = false;
    while (true) {
      StepAgents agents;
      try (var _ = WaitingNotice.start(call, synchronizer, id)) {
        agents =
            call.admin()
                .job()
                .prepareForLeadStep(
                    id, input.texts(), input.formerTexts(), limit, call.resumedSince(), origins);
      }
      if (!shared) {
        agents.warning().ifPresent(it -> call.messages().printTrouble(List.of("warning: " + it)));
      }
      if (!agents.finished()) {
        origins.readSharedFiles();
      }
      StepAttempt attempt = new StepAttempt(call, synchronizer, id, agents, input, origins);
      Gathered<Object> gathered = attempt.await(limit).orElse(null);
      if (gathered == null) {
        return attempt.codeWithoutOutcome();
      }
      if (gathered.success() && attempt.run().isEmpty() && !agents.finished() && !shared) {
        // Another process has made the result meanwhile, perhaps from other files.
        shared = true;
        continue;
      }
      GatherReport report =
          GatherReport.of(
              synchronizer.location(),
              call.scope(),
              Optional.of(agents.lead()),
              gathered,
              call.time().now().wall());
      if (gathered.success()) {
        if (attempt.run().isPresent() && report.status().succeeded().contains(agents.worker())) {
          warnIfEmpty(synchronizer, report.outcome().payloads().getOrDefault(agents.worker(), ""));
        }
        return print(report, agents.worker(), attempt.run().isEmpty()).code();
      }
      if (!report.refused()) {
        GatherOutput.explain(
            call,
            report.naming(
                call.admin().reports().names(id),
                call.admin().reports().explain(id, report.outcome().generation())));
        attempt.run().ifPresent(it -> it.explainShellSyntax(spec, command));
        return ExitCode.FINDINGS.code();
      }
      // A step with another input has come between.
    }
  }

  /** The first result alone does not show whether the command is meant to print anything. */
  private void warnIfEmpty(AgentSynchronizer synchronizer, Object result) {
    EmptyResults empty = new EmptyResults(call, synchronizer, id);
    if (EmptyResults.isBlank(result) && !(EmptyResults.isNothing(result) && empty.neverPrints(2))) {
      empty.warnOfStep();
    }
  }

  private ExitCode print(GatherReport report, String worker, boolean replayed) {
    if (!report.status().succeeded().contains(worker)) {
      throw new CommandException(
          ExitCode.FINDINGS,
          "the step %s has no result, because an operator has ended it. To give it a new attempt, run: %s"
              .formatted(id, call.withStore(JobAdvice.reopen(call.jobFor("step"), id)).toString()));
    }
    // Under resume, one note covers all stages.
    if (replayed && call.resumedSince().isEmpty()) {
      call.messages()
          .printNote(
              "sync-diag: replayed the stored result of %1$s; to replace it, use `redo %1$s`"
                  .formatted(id));
    }
    call.answers().requireReader();
    call.answers().writeResults(report.textOf(worker));
    return ExitCode.DONE;
  }
}
