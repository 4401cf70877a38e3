package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.JobCommands;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.origin.StageOrigins;
import io.agentsync.cli.origin.WorkNotes;
import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.render.agent.BatchFailures;
import io.agentsync.cli.render.agent.BatchProgress;
import io.agentsync.cli.render.agent.FanoutReport;
import io.agentsync.cli.render.agent.GatherReport;
import io.agentsync.cli.runner.BatchRunner;
import io.agentsync.internal.command.CommandBatch;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.command.ResultReview;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.delivery.DelayedWrites;
import io.agentsync.internal.rerun.StageRerun;
import io.agentsync.model.Durations;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.QuietCommand;
import io.agentsync.model.report.UnusableOutput;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WorkerLabels;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** One run of {@code fanout}. It gives the inputs to the SDK's fan-out, and prints the outcome. */
final class FanoutRun implements CommandBatch {

  /**
   * How to run the batch.
   *
   * @param notes what to say about likely mistakes before the first command
   */
  record Settings(
      String id,
      int atATime,
      Duration timeout,
      Optional<Integer> atLeast,
      boolean failFast,
      CommandTemplate command,
      List<String> notes) {

    CommandBatch.Plan plan(List<FanoutInput> inputs) {
      List<String> words = new ArrayList<>(command.words());
      if (inputs.stream()
          .anyMatch(it -> it instanceof FanoutInput.InFile file && !file.asStdin())) {
        words.add("<" + FanoutInput.NO_INPUT);
      }
      return new CommandBatch.Plan(
          id,
          words,
          inputs.stream().map(it -> new CommandBatch.Input(it.identity(), it.text())).toList(),
          atATime,
          timeout,
          atLeast,
          failFast);
    }

    void printNotes(Invocation call) {
      if (!call.quiet() && !call.isInQuietResume()) {
        notes.forEach(call.messages()::printWrapped);
      }
    }
  }

  private final Invocation call;
  private final AgentSynchronizer synchronizer;
  private final Settings settings;
  private final String id;
  private final List<FanoutInput> inputs;
  private final Plan plan;
  private final FanoutOutput output;
  private final StageOrigins origins;
  private final BatchProgress progress;
  private final DelayedWrites delays = new DelayedWrites(this::reportDelay);
  private List<FanoutReport.Input> named = List.of();
  private WorkerLabels labels = new WorkerLabels("", List.of(), Map.of());
  private int stored;

  /** The positions of the inputs for which this run has produced a blank result. */
  private final Set<Integer> blank = new ConcurrentSkipListSet<>();

  private final Set<String> tried = ConcurrentHashMap.newKeySet();
  private final Map<String, UnusableOutput> unusable = new ConcurrentHashMap<>();

  /** The commands that have started, and whose work neither a result nor a note has recorded. */
  private final Map<String, StageOrigins.Watch> unfinished = new ConcurrentHashMap<>();

  private volatile boolean takesNotes = true;
  private Set<String> failedBefore = Set.of();
  private Set<String> tooLong = Set.of();
  private volatile boolean printedAny;
  private boolean announced;

  FanoutRun(
      Invocation call,
      AgentSynchronizer synchronizer,
      Settings settings,
      List<FanoutInput> inputs,
      FanoutOutput output,
      StageOrigins origins) {
    this.call = call;
    this.synchronizer = synchronizer;
    this.settings = settings;
    this.id = settings.id();
    this.inputs = inputs;
    this.plan = settings.plan(inputs);
    this.output = output;
    this.origins = origins;
    this.progress = new BatchProgress(inputs.size(), System::nanoTime);
  }

  /** Runs the batch, and returns the exit code. */
  int run() throws InterruptedException {
    output.open();
    Gathered<Object> gathered = null;
    Optional<String> signal;
    List<QuietCommand> quiet;
    try (JobCommands job = call.admin().job().commands();
        BatchRunner runner = new BatchRunner(call, call.admin(), settings.timeout())) {
      try {
        gathered = await(job, runner);
      } catch (InterruptedException e) {
        // The signal is reported below.
      } finally {
        signal = runner.finish();
        tooLong = runner.tooLong();
        quiet = runner.quiet();
        unfinished.keySet().forEach(this::noteUnfinished);
        call.console().progress().hide();
      }
    }
    if (gathered == null || signal.isPresent()) {
      return interrupted(signal.orElse("INT"), quiet);
    }
    GatherReport report =
        GatherReport.of(
            synchronizer.location(),
            call.scope(),
            gathered.status().leads().stream().findFirst(),
            gathered,
            call.time().now().wall());
    return print(new FanoutReport(report, named)).code();
  }

  private Gathered<Object> await(JobCommands job, BatchRunner runner) throws InterruptedException {
    if (inputs.isEmpty()) {
      call.messages().printNote("sync-diag: %s has no inputs, so nothing was run".formatted(id));
      settings.printNotes(call);
    }
    try {
      return job.run(this, (worker, at) -> work(runner, worker, at));
    } catch (InvalidRequestException e) {
      Cancellation canceled = call.admin().job().cancellation().orElseThrow(() -> e);
      throw refusal(canceled);
    }
  }

  static CommandException refusal(Cancellation canceled) {
    return new CommandException(
        ExitCode.FINDINGS, JobAdvice.canceled(canceled) + " No command was run.");
  }

  @Override
  public Plan plan() {
    return plan;
  }

  @Override
  public ResultReview review() {
    return origins;
  }

  @Override
  public Optional<BiConsumer<Integer, Object>> onResult() {
    return output.streams()
        ? Optional.of((at, result) -> output.stream(named.get(at), at, result))
        : Optional.empty();
  }

  @Override
  public DelayedWrites delayedWrites() {
    return delays;
  }

  private void reportDelay(StoreException cause, boolean full) {
    call.messages()
        .printTrouble(
            List.of(
                "the store is %s, so %s starts no more commands. Its finished results are kept until %s, for at least %s. Cause: %s"
                    .formatted(
                        full ? "full" : "failing",
                        id,
                        full ? "there is space" : "the store is back",
                        Durations.format(Courier.RETRY_TIME),
                        cause.getMessage())));
  }

  @Override
  public void waitsFor(String process) {
    if (call.messages().showsProgress()) {
      call.messages()
          .printNote(
              "sync-diag: waiting for %s, which is already running %s".formatted(process, id));
    }
  }

  @Override
  public void warn(String warning) {
    call.messages().printTrouble(List.of("warning: " + warning));
  }

  @Override
  public void begins(
      List<String> workers, WorkerLabels labels, int withResult, Optional<StageRerun> rerun) {
    if (named.isEmpty() && withResult < workers.size()) {
      settings.printNotes(call);
      origins.readSharedFiles();
    }
    rerun.ifPresent(this::announce);
    announced = rerun.isPresent();
    failedBefore = rerun.map(StageRerun::failedBefore).orElse(Set.of());
    named =
        IntStream.range(0, workers.size())
            .mapToObj(at -> new FanoutReport.Input(inputs.get(at).text(), workers.get(at)))
            .toList();
    this.labels = labels;
    stored = withResult;
    progress.begin(withResult);
    if (call.messages().showsProgress()) {
      call.console().progress().keepShowing(progress::line, call.charset());
    }
  }

  private void announce(StageRerun rerun) {
    String unmatched = rerun.withoutMatch().orElse(null);
    if (unmatched == null) {
      call.messages().printProgress("sync-diag: " + rerun.line());
    } else if (!call.isInQuietResume()) {
      String why =
          rerun.hadAnotherCommand(call.jobFor("fanout"), plan.command())
              ? "The command has changed since the last run."
              : "A result is reused only for the same command line and input, so look for a date or a temporary path in them.";
      String wayOut =
          origins.adopts()
              ? ""
              : " To keep the results of another command, press Ctrl-C and add --changed keep-all.";
      call.messages().printNote("sync-diag: %s %s%s".formatted(unmatched, why, wayOut));
    }
  }

  private Courier.Made work(BatchRunner runner, String worker, int at)
      throws CommandFailure, InterruptedException {
    FanoutInput input = inputs.get(at);
    boolean success = false;
    tried.add(worker);
    progress.started(at, columns -> labels.of(worker, columns));
    try {
      Optional<FileTime> modified = input.requireUnchanged();
      StageOrigins.Watch watch = origins.watch(at);
      unfinished.put(worker, watch);
      Object result =
          runner.run(
              new BatchRunner.Command(
                  worker,
                  labels.of(worker),
                  input.words(),
                  input.stdin(),
                  settings.command().sharesProgram()));
      Origin origin = watch.end();
      requireUnedited(input, modified);
      unfinished.remove(worker);
      if (EmptyResults.isBlank(result)) {
        blank.add(at);
      }
      if (!EmptyResults.isNothing(result)) {
        printedAny = true;
      }
      success = true;
      return new Courier.Made(result, origin);
    } catch (CommandFailure e) {
      e.unusable().ifPresent(why -> unusable.put(worker, why));
      noteUnfinished(worker);
      throw e;
    } finally {
      progress.ended(at, success);
    }
  }

  /** A command that has failed or was stopped may have written its files too. */
  private void noteUnfinished(String worker) {
    StageOrigins.Watch watch = unfinished.remove(worker);
    if (watch != null && takesNotes) {
      // Each attempt to reach a failing store would hold up the batch.
      takesNotes = WorkNotes.record(call.admin(), id, worker, watch.end().work().orElseThrow());
    }
  }

  /** The time shows a change that was undone before the command ended. */
  private static void requireUnedited(FanoutInput input, Optional<FileTime> modified)
      throws CommandFailure {
    try {
      if (input.requireUnchanged().equals(modified)) {
        return;
      }
    } catch (CommandFailure changedOrGone) {
      // The same failure, because a command may also move or delete its file.
    }
    throw new CommandFailure(
        WorkerFailure.reported(
            "its file was changed while its command was running; to edit files, pass their names as lines"),
        UnusableOutput.INPUT_EDITED);
  }

  private void warnOfEmptyResults(EmptyResults empty) {
    empty.warnOfInputs(blank.stream().map(at -> named.get(at).worker()).toList(), labels);
  }

  private int interrupted(String signal, List<QuietCommand> quiet) {
    if (!blank.isEmpty() && printedAny) {
      warnOfEmptyResults(new EmptyResults(call, synchronizer, id));
    }
    String done =
        named.isEmpty() ? "" : " with %d of %d done".formatted(progress.done(), inputs.size());
    List<CharSequence> lines = new ArrayList<>();
    lines.add(
        "%s was interrupted by SIG%s%s. To continue, run the same command again."
            .formatted(id, signal, done));
    lines.addAll(QuietCommand.describe(quiet, worker -> Text.quote(labels.of(worker))));
    call.messages().printTrouble(lines);
    return ExitCode.afterSignal(signal);
  }

  private ExitCode print(FanoutReport report) {
    boolean success = report.gather().success();
    output.print(report, stored < inputs.size());
    report.gather().warnings().forEach(this::warn);
    EmptyResults empty = new EmptyResults(call, synchronizer, id);
    blank.removeIf(at -> !report.gather().status().succeeded().contains(named.get(at).worker()));
    if (!blank.isEmpty() && (printedAny || !empty.neverPrints(1))) {
      warnOfEmptyResults(empty);
    }
    BatchFailures.Run run =
        new BatchFailures.Run(
            settings.atATime(), settings.failFast(), tried, failedBefore, tooLong, unusable);
    List<Text> trouble =
        new BatchFailures(report.gather(), named, labels, run).lines(call.answers().style());
    call.messages().printTrouble(trouble.stream().map(call::withStore).toList());
    if (success
        && stored > 0
        && !announced
        && call.resumedSince().isEmpty()
        && call.messages().showsProgress()) {
      call.messages()
          .printNote(
              "sync-diag: %s reused %s".formatted(id, Phrases.count(stored, "stored result")));
    }
    return success ? ExitCode.DONE : ExitCode.FINDINGS;
  }
}
