package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.InternalAccess;
import io.agentsync.cli.command.agent.SyncCommand.LossGrace;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.agent.GatherReport;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Gathered;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Text;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Waits for the results of workers from a shell, as their lead. */
@Command(
    name = "gather",
    aliases = "--gather",
    description = "Wait for the results of workers, as their lead.",
    footer =
        """
        Workers hand in their results with `deliver` or `exec --deliver-to`. The gather ends when
        every worker has delivered, failed or been lost, or at the deadline. Whatever the outcome,
        it prints the results, and says why the other workers have none. With `-o jsonl`,
        it prints each result as soon as it arrives.

        Exits with 0 if the outcome is COMPLETED, PARTIAL or FORCED, and with 1 otherwise. Interrupting the
        command does not end the gather.

        Give the lead and its workers the same job (--job or $$AGENT_SYNC_JOB). After a failure,
        `resume` lets you repeat only the workers without a result. In a loop, put the round into
        the ID. To print the results again, use `wait`.
        """)
public final class GatherCommand extends Subcommand<ExitCode> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "ID", description = "Gather that the workers deliver to.")
  String id = "";

  @Option(
      names = "--agent",
      paramLabel = "AGENT",
      description = "Name of the lead (default: $$AGENT_SYNC_AGENT).")
  Optional<String> agent = Optional.empty();

  @Option(
      names = "--from",
      split = ",",
      paramLabel = "AGENT",
      description = "Comma-separated list of the workers.")
  Set<String> workers = Set.of();

  @Option(
      names = "--expect",
      paramLabel = "N",
      description =
          "Number of workers, instead of their names. The workers are then the first N that"
              + " deliver, fail or are lost. With 0, the gather succeeds immediately.")
  Optional<Integer> expected = Optional.empty();

  @Option(
      names = "--at-least",
      paramLabel = "N",
      description =
          "Succeed as PARTIAL (FORCED in JSON and plain output) if at least N workers have"
              + " succeeded. The gather still waits for"
              + " the other workers until the deadline.")
  Optional<Integer> atLeast = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "How long the workers have, from the first lead's call (default: 30s).")
  Optional<Duration> timeout = Optional.empty();

  @Option(
      names = "--loss-grace",
      paramLabel = "DURATION",
      converter = LossGrace.Converter.class,
      description =
          "How long to wait for a worker to restart after it dies (default: 15s). After that,"
              + " the worker is lost. Use `off` to wait until the deadline.")
  Optional<LossGrace> lossGrace = Optional.empty();

  @Option(
      names = "--quorum",
      paramLabel = "N",
      description =
          "Succeed as soon as N workers have succeeded, without waiting for the others."
              + " Requires a job.")
  Optional<Integer> quorum = Optional.empty();

  @Option(
      names = "--fail-fast",
      description = "Fail as soon as too few workers are left for a success. Requires a job.")
  boolean failFast;

  @Option(
      names = "--retry-grace",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "How long to wait for a worker to start again after it fails. Use it if a launcher"
              + " such as `parallel --retries` restarts the workers. Requires a job.")
  Optional<Duration> retryGrace = Optional.empty();

  @Option(names = "--results-dir", paramLabel = "DIR", description = ResultsDirectory.HELP)
  Optional<Path> resultsDir = Optional.empty();

  private boolean readerGone;

  public GatherCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    String lead = call.agent(agent);
    if (spec.commandLine().getParseResult().hasMatchedOption("--from")
        && workers.stream().allMatch(String::isBlank)) {
      throw CommandException.usage(
          "the list of workers in --from is empty; name the workers, or use --expect 0 if there are none");
    }
    workers.forEach(name -> ArrivalOptions.checkListed(spec, "--from", name));
    if (workers.isEmpty() == expected.isEmpty()) {
      throw CommandException.usage(
          expected.isEmpty()
              ? "no workers were specified; name them with --from A,B,C or give their number with --expect N"
              : "--from conflicts with --expect; either name the workers or give their number");
    }
    checkJobOptions();
    Optional<ResultsDirectory> directory = resultsDir.map(it -> new ResultsDirectory(call, it));
    directory.ifPresent(ResultsDirectory::create);
    try (AgentSynchronizer synchronizer = call.store().openOrCreate();
        var _ = new ExitDelay()) {
      call.admin().scriptWaits().recordArrivalsOf(lead);
      Gathering<Object> gathering =
          prepare(synchronizer, synchronizer.gathers().gather(id, lead, Object.class));
      Supplier<Optional<Gathered<Object>>> waiting =
          () -> call.messages().tellingCauses(id, () -> await(synchronizer, gathering));
      Gathered<Object> gathered = call.admin().scriptWaits().waitingAs(lead, waiting).orElse(null);
      if (gathered == null) {
        // Printed here, because the process may be gone as soon as the ExitDelay is closed.
        call.messages().printError(interruption());
        return ExitCode.INTERRUPTED;
      }
      GatherReport report =
          GatherReport.of(
              synchronizer.location(),
              call.scope(),
              Optional.of(lead),
              gathered,
              call.time().now().wall());
      Supplier<ExitCode> printing = () -> GatherOutput.print(call, report, directory);
      return directory
          .map(it -> SavedResults.noting(call, report, it.path(), printing))
          .orElseGet(printing);
    }
  }

  /** Ctrl-C and a shutdown usually reach the workers too, whose failures may end the gather. */
  private Text interruption() {
    Advice again = Advice.runAgain(Action.nextRun(call.scope(), call.resumedSince().isPresent()));
    return Text.format(
        "interrupted; the gather %s keeps its results, but a worker that is stopped too counts as failed. %s",
        id,
        call.scope().isJob()
            ? call.withStore(Audience.ANYONE.text(List.of(again)))
            : GatherOutput.howToGetResults(call, id));
  }

  private void checkJobOptions() {
    for (String option : List.of("--quorum", "--fail-fast", "--retry-grace")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        call.jobFor(option);
      }
    }
    if (quorum.isPresent() && atLeast.isPresent()) {
      throw CommandException.usage(
          "--quorum conflicts with --at-least; use --quorum to stop at the first results, or --at-least to wait for the other workers too");
    }
  }

  private Gathering<Object> prepare(AgentSynchronizer synchronizer, Gathering<Object> gathering) {
    expected.ifPresentOrElse(gathering::expect, () -> gathering.from(workers));
    atLeast.ifPresent(gathering::atLeast);
    quorum.ifPresent(gathering::quorum);
    retryGrace.filter(grace -> !grace.isZero()).ifPresent(gathering::retryGrace);
    if (failFast) {
      gathering.failFast();
    }
    timeout.ifPresent(gathering::within);
    lossGrace.ifPresent(
        grace -> grace.time().ifPresentOrElse(gathering::lossGrace, gathering::waitForLost));
    if (GatherOutput.streams(call)) {
      InternalAccess.onStoredResult(
          gathering, (worker, result) -> stream(synchronizer, worker, result));
    }
    return gathering;
  }

  /** Prints a result. If the reader has gone while the gather is open, the lead withdraws. */
  private void stream(AgentSynchronizer synchronizer, String worker, Optional<?> result) {
    if (readerGone || GatherOutput.printResult(call, id, worker, result)) {
      return;
    }
    readerGone = true;
    if (synchronizer.gathers().status(id).filter(it -> it.point().open()).isPresent()) {
      throw new CommandException(
          ExitCode.OPEN,
          "the reader has closed the pipe; the gather %s stays open. %s"
              .formatted(id, GatherOutput.howToGetResults(call, id).toString()));
    }
  }

  /** Returns the outcome, or nothing if the process is exiting. */
  private Optional<Gathered<Object>> await(
      AgentSynchronizer synchronizer, Gathering<Object> gathering) {
    try (var _ = WaitingNotice.start(call, synchronizer, id)) {
      return Optional.of(gathering.awaitOutcome());
    } catch (AgentSyncException e) {
      if (e.getCause() instanceof CancellationException) {
        return Optional.empty();
      }
      throw e;
    } catch (InterruptedException e) {
      // Only a test that runs the tool within its process interrupts this thread.
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
