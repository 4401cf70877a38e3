package io.agentsync.cli.command.agent;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.admin.CommandBatch;
import io.agentsync.admin.CommandFailure;
import io.agentsync.admin.Courier;
import io.agentsync.admin.DelayedWrites;
import io.agentsync.admin.StageRerun;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.render.BatchFailures;
import io.agentsync.cli.render.BatchProgress;
import io.agentsync.cli.render.FanoutReport;
import io.agentsync.cli.render.GatherReport;
import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.runner.BatchRunner;
import io.agentsync.model.Durations;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.UnusableOutput;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.WorkerLabels;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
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
  private final FanoutOutput output;
  private final BatchProgress progress;
  private final DelayedWrites delays = new DelayedWrites(this::reportDelay);
  private List<FanoutReport.Input> named = List.of();
  private int stored;

  /** The positions of the inputs for which this run has produced a blank result. */
  private final Set<Integer> blank = new ConcurrentSkipListSet<>();

  private final Set<String> tried = ConcurrentHashMap.newKeySet();
  private final Map<String, UnusableOutput> unusable = new ConcurrentHashMap<>();
  private Set<String> failedBefore = Set.of();
  private volatile boolean printedAny;
  private boolean announced;

  FanoutRun(
      Invocation call,
      AgentSynchronizer synchronizer,
      Settings settings,
      List<FanoutInput> inputs,
      FanoutOutput output) {
    this.call = call;
    this.synchronizer = synchronizer;
    this.settings = settings;
    this.id = settings.id();
    this.inputs = inputs;
    this.output = output;
    this.progress = new BatchProgress(inputs.size(), System::nanoTime);
  }

  /** Runs the batch, and returns the exit code. */
  int run() throws InterruptedException {
    output.open();
    Gathered<Object> gathered = null;
    Optional<String> signal;
    try (SyncJob job = synchronizer.job(call.jobFor("fanout"));
        BatchRunner runner =
            new BatchRunner(call, synchronizer.admin().job(), settings.timeout())) {
      try {
        gathered = await(job, runner);
      } catch (InterruptedException e) {
        // The signal is reported below.
      } finally {
        signal = runner.finish();
        call.console().progress().hide();
      }
    }
    if (gathered == null || signal.isPresent()) {
      return interrupted(signal.orElse("INT"));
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

  private Gathered<Object> await(SyncJob job, BatchRunner runner) throws InterruptedException {
    List<Integer> positions = IntStream.range(0, inputs.size()).boxed().toList();
    FanOut<Integer, Object> fanOut =
        job.<Integer, Object>fanOut(id, positions, Object.class, (me, at) -> work(runner, me, at))
            .keyedBy(at -> inputs.get(at).identity())
            .namedBy(at -> inputs.get(at).text())
            .atATime(settings.atATime())
            .eachWithin(settings.timeout());
    settings.atLeast().ifPresent(fanOut::atLeast);
    if (output.streams()) {
      fanOut.onResultAt((at, result) -> output.stream(named.get(at), at, result));
    }
    if (inputs.isEmpty()) {
      call.messages().printNote("sync-diag: %s has no inputs, so nothing was run".formatted(id));
      settings.printNotes(call);
      return fanOut.awaitOutcome();
    }
    try {
      return awaitDespiteDelays(fanOut);
    } catch (InvalidRequestException e) {
      Cancellation canceled = synchronizer.admin().job().cancellation().orElseThrow(() -> e);
      throw refusal(canceled);
    }
  }

  static CommandException refusal(Cancellation canceled) {
    return new CommandException(
        ExitCode.FINDINGS, JobAdvice.canceled(canceled) + " No command was run.");
  }

  /**
   * A failing store ends the lead's wait at its deadline, but the results that the workers are
   * still trying to deliver would end with this process.
   */
  private Gathered<Object> awaitDespiteDelays(FanOut<Integer, Object> fanOut)
      throws InterruptedException {
    while (true) {
      try {
        return fanOut.awaitCommands(this);
      } catch (StoreException e) {
        if (!delays.any() || !delays.awaitNone(1, TimeUnit.DAYS)) {
          throw e;
        }
      }
    }
  }

  @Override
  public List<String> command() {
    List<String> words = new ArrayList<>(settings.command().words());
    if (inputs.stream().anyMatch(it -> it instanceof FanoutInput.InFile file && !file.asStdin())) {
      words.add("<" + FanoutInput.NO_INPUT);
    }
    return words;
  }

  @Override
  public int spare() {
    return inputs.size() - settings.atLeast().orElse(inputs.size());
  }

  @Override
  public boolean failsFast() {
    return settings.failFast();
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
  public void begins(List<String> workers, int withResult, Optional<StageRerun> rerun) {
    if (named.isEmpty() && withResult < workers.size()) {
      settings.printNotes(call);
    }
    rerun.ifPresent(this::announce);
    announced = rerun.isPresent();
    failedBefore = rerun.map(StageRerun::failedBefore).orElse(Set.of());
    named =
        IntStream.range(0, workers.size())
            .mapToObj(at -> new FanoutReport.Input(inputs.get(at).text(), workers.get(at)))
            .toList();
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
          rerun.hadAnotherCommand(call.jobFor("fanout"), command())
              ? "The command has changed since the last run."
              : "A result is reused only for the same command line and input, so look for a date or a temporary path in them.";
      call.messages().printNote("sync-diag: %s %s".formatted(unmatched, why));
    }
  }

  private Object work(BatchRunner runner, Agent me, int at)
      throws CommandFailure, InterruptedException {
    FanoutInput input = inputs.get(at);
    boolean success = false;
    tried.add(me.name());
    progress.started(at, input.text());
    try {
      Optional<FileTime> modified = input.requireUnchanged();
      Object result =
          runner.run(
              new BatchRunner.Command(
                  me.name(),
                  input.text(),
                  input.words(),
                  input.stdin(),
                  settings.command().sharesProgram()));
      requireUnedited(input, modified);
      if (EmptyResults.isBlank(result)) {
        blank.add(at);
      }
      if (!EmptyResults.isNothing(result)) {
        printedAny = true;
      }
      success = true;
      return result;
    } catch (CommandFailure e) {
      e.unusable().ifPresent(why -> unusable.put(me.name(), why));
      throw e;
    } finally {
      progress.ended(at, success);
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
    Map<String, String> shown = new LinkedHashMap<>();
    named.forEach(it -> shown.put(it.worker(), FreeText.displayName(it.text())));
    WorkerLabels labels = new WorkerLabels(id, shown.keySet(), shown);
    List<String> workers = new ArrayList<>();
    for (int at : blank) {
      String worker = named.get(at).worker();
      String label = labels.of(worker);
      // Such a word would be read as an option, or as a file of arguments.
      workers.add(label.startsWith("-") || label.startsWith("@") ? worker : label);
    }
    empty.warnOfInputs(workers);
  }

  private int interrupted(String signal) {
    if (!blank.isEmpty() && printedAny) {
      warnOfEmptyResults(new EmptyResults(call, synchronizer, id));
    }
    String done =
        named.isEmpty() ? "" : " with %d of %d done".formatted(progress.done(), inputs.size());
    call.messages()
        .printTrouble(
            List.of(
                "%s was interrupted by SIG%s%s. To continue, run the same command again."
                    .formatted(id, signal, done)));
    return ExitCode.afterSignal(signal);
  }

  private ExitCode print(FanoutReport report) {
    boolean success = report.gather().success();
    output.print(report, stored < inputs.size());
    report
        .gather()
        .warnings()
        .forEach(it -> call.messages().printTrouble(List.of("warning: " + it)));
    EmptyResults empty = new EmptyResults(call, synchronizer, id);
    blank.removeIf(at -> !report.gather().status().succeeded().contains(named.get(at).worker()));
    if (!blank.isEmpty() && (printedAny || !empty.neverPrints(1))) {
      warnOfEmptyResults(empty);
    }
    BatchFailures.Run run =
        new BatchFailures.Run(settings.atATime(), failsFast(), tried, failedBefore, unusable);
    List<String> trouble =
        new BatchFailures(report.gather(), named, run).lines(call.answers().style());
    call.messages().printTrouble(trouble.stream().map(call::inCommands).toList());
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
