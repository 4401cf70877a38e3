package io.agentsync.internal.job;

import io.agentsync.internal.agent.JoinedAgent;
import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.lead.GatherLead;
import io.agentsync.internal.naming.InputDigest;
import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.naming.UnreadableInputException;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.rerun.JobResuming;
import io.agentsync.internal.rerun.ReusableResults;
import io.agentsync.internal.rerun.StageRerun;
import io.agentsync.internal.rerun.StoredWorkers;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.Gathered;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.SafeText;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.WorkerLabels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one fan-out or step. Each wait matches the inputs with the workers that the gather already
 * has, and gives the remaining work to a {@link FanOutLead}. {@code FanOut} describes the options.
 *
 * <p>This class is not thread-safe.
 */
public final class FanOutRunner<T> {

  /** The work for the input at an index. */
  public interface Work {
    @Nullable Object call(JoinedAgent worker, int index) throws Exception;
  }

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.FAN_OUT);

  private final JobFanOuts job;
  private final String gatherId;
  private final ResultType<T> type;
  private final Work worker;
  private final List<Consumer<GatherLead<T>>> options = new ArrayList<>();

  /** The workers whose results the callback has received, in any wait. */
  private final Set<String> passed = ConcurrentHashMap.newKeySet();

  private FanOutKind kind;
  private List<?> keys;
  private List<String> displayNames = List.of();
  private List<String> storedNames = List.of();
  private Optional<Integer> atATime = Optional.empty();
  private Optional<Executor> executor = Optional.empty();
  private Optional<Duration> timeout = Optional.empty();
  private Optional<Duration> workerTimeout = Optional.empty();
  private Optional<BiConsumer<Integer, ? super T>> callback = Optional.empty();

  /** The inputs as {@link #pass} has identified them. */
  private @Nullable List<StoredNames.Input> passedInputs;

  /** The wait that {@link #poll} has left running. */
  private @Nullable FanOutLead<T> polled;

  public static <T> FanOutRunner<T> of(
      JobFanOuts job, String gatherId, List<?> inputs, ResultType<T> type, Work worker) {
    FanOutKind kind = new FanOutKind.Inputs(job.context.scope().id(), false);
    return new FanOutRunner<>(job, kind, gatherId, inputs, type, worker);
  }

  /** Runs a step, or replays it, and returns its outcome if it has succeeded. */
  public static <T> Gathered<T> step(
      JobFanOuts job,
      String stepId,
      @Nullable Object input,
      ResultType<T> type,
      Duration timeout,
      Work worker)
      throws InterruptedException {
    RepeatedSteps.Mark began = job.steps.now();
    FanOutRunner<T> step =
        new FanOutRunner<>(
            job,
            new FanOutKind.Step(job, began),
            stepId,
            Collections.singletonList(input),
            type,
            worker);
    step.within(timeout);
    Gathered<T> gathered = step.await();
    job.steps.succeeded(gathered.workers().getFirst(), began);
    return gathered;
  }

  FanOutRunner(
      JobFanOuts job,
      FanOutKind kind,
      String gatherId,
      List<?> inputs,
      ResultType<T> type,
      Work worker) {
    this.job = job;
    this.kind = kind;
    this.gatherId = Names.require("gather ID", gatherId);
    this.keys = inputs;
    this.type =
        InternalModel.readBy(
            InternalModel.require("type", type), job.context.resultWriter().mapper());
    this.worker = worker;
    if (inputs.size() > WorkerNames.MOST) {
      throw new InvalidRequestException(
          "The fan-out \"%s\" has %d inputs, but the limit is %d. Give each worker a list of inputs, or use several fan-outs."
              .formatted(gatherId, inputs.size(), WorkerNames.MOST));
    }
  }

  public void on(Executor threads) {
    executor = Optional.of(threads);
  }

  public void atATime(int workers) {
    atATime = Optional.of(workers);
  }

  public void namedBy(List<String> names) {
    displayNames = names;
    storedNames = FreeText.displayNames(names);
  }

  public void keyedBy(List<?> ownKeys) {
    keys = ownKeys;
    kind = kind.withOwnKeys();
  }

  public void within(Duration limit) {
    timeout = Optional.of(limit);
  }

  public void eachWithin(Duration limit) {
    workerTimeout = Optional.of(limit);
  }

  /** Adds an option for the lead of each wait, which also checks it. */
  public void addOption(Consumer<GatherLead<T>> option) {
    options.add(option);
  }

  public void onResult(BiConsumer<Integer, ? super T> receiver) {
    callback = Optional.of(receiver);
    passed.clear();
  }

  public Gathered<T> await() throws InterruptedException {
    FanOutLead<T> lead = lead();
    Gathered<T> gathered = lead.await(Optional.empty()).orElseThrow();
    if (!gathered.success()) {
      throw lead.failure(gathered);
    }

    return gathered;
  }

  public Gathered<T> awaitOutcome() throws InterruptedException {
    return lead().await(Optional.empty()).orElseThrow();
  }

  public CompletableFuture<Gathered<T>> awaitAsync() {
    try {
      return lead().awaitAsync();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CompletableFuture.failedFuture(e);
    }
  }

  public Optional<Gathered<T>> poll(Duration maxWait) throws InterruptedException {
    FanOutLead<T> lead = lead();
    Optional<Gathered<T>> gathered = lead.await(Optional.of(maxWait));
    if (gathered.isEmpty()) {
      polled = lead;
    }
    return gathered;
  }

  private FanOutLead<T> lead() throws InterruptedException {
    job.requireOpen();
    try {
      FanOutLead<T> lead = polled == null ? newLead() : polled;
      polled = null;
      return lead;
    } catch (RuntimeException | InterruptedException e) {
      job.noteFailure(e);
      throw e;
    }
  }

  /** Shows a batch's stored results to its gate, which may take some away before the next wait. */
  StageGate.Passage pass(StageGate gate) throws InterruptedException {
    List<StoredNames.Input> named = identified(true);
    passedInputs = named;
    return gate.passInputs(named, storedNames);
  }

  private FanOutLead<T> newLead() throws InterruptedException {
    boolean replaces = kind.alwaysFollowsInputs() || job.isInResume();
    List<StoredNames.Input> named = passedInputs == null ? identified(replaces) : passedInputs;
    ScopeContext context = job.context;
    JobResuming resuming = context.job().resuming();
    ResultWriter writer =
        context
            .resultWriter()
            .allowingLarge(new ResultValues(context.store(), context.scope()).areOffered());
    ResultCheck results = new ResultCheck(context.scope().inLog(gatherId), type, writer, kind);
    InputFiles files =
        job.files.ofStage(
            gatherId,
            named.stream()
                .map(it -> kind.readsFiles() ? it.digest().paths() : Map.<String, Path>of())
                .toList());
    boolean reviews = files.any() && isFree(replaces);
    Lineup lineup = lineup(named, writer, replaces);
    if (reviews && lineup.admitted() && dropOutdated(files, lineup)) {
      lineup = lineup(named, writer, replaces);
    }
    StoredWorkers stored = lineup.stored();
    Matched matched = match(lineup, results, files);
    Map<String, FanOutWork.Task> tasks = matched.tasks();
    job.files.noteWorkers(gatherId, tasks.keySet());
    if (stored.isFullWith(tasks.keySet())) {
      results.noteFull();
    }
    Duration usual = context.settings().timeout();
    boolean queueIsFree = atATime.isPresent() && timeout.isEmpty();
    Optional<Duration> each =
        queueIsFree ? Optional.of(workerTimeout.orElse(usual)) : workerTimeout;
    FanOutWork work =
        new FanOutWork(
            tasks,
            matched.labels(),
            executor,
            each,
            atATime,
            kind.command(),
            results,
            kind.delayedWrites(),
            stored.lastTried());
    FanOutLead<T> lead = new FanOutLead<>(job, gatherId, type, work, replaces);
    if (queueIsFree) {
      lead.gatherLead.withoutCountingQueue(each.orElseThrow());
    } else {
      timeout.or(() -> each.map(usual::plus)).ifPresent(lead.gatherLead::within);
    }
    options.forEach(option -> option.accept(lead.gatherLead));

    // A nested fan-out with its parent's ID would wait for itself, so it gets the usual conflict.
    if (lineup.replaces() && !tasks.isEmpty() && !job.isRunning(gatherId)) {
      resuming.prepareForLead(gatherId, lead.gatherLead.plan());
    } else if (!lineup.exists()) {
      lead.foundNoGather();
    }
    if (callback.isPresent()) {
      BiConsumer<String, T> once =
          (name, result) -> {
            if (!passed.contains(name)) {
              callback
                  .orElseThrow()
                  .accept(Objects.requireNonNull(tasks.get(name)).index(), result);
              passed.add(name);
            }
          };
      kind.passResults(lead, once);
    }
    return lead;
  }

  private List<StoredNames.Input> identified(boolean replaces) {
    List<StoredNames.Input> named = new ArrayList<>();
    for (Object key : keys) {
      InputDigest digest = replaces ? lastingDigest(key, named.size()) : job.names.digestAny(key);
      String label =
          nameAt(displayNames, named.size())
              .map(name -> WorkerNames.labelOfName(gatherId, name))
              .orElseGet(() -> WorkerNames.label(gatherId, key));
      named.add(new StoredNames.Input(digest, label));
    }
    return named;
  }

  /**
   * The worker for each input, under the name that the gather already has for it.
   *
   * @param exists whether there is a gather
   * @param admitted whether the gather takes these inputs
   * @param replaces whether these workers get a new attempt if the newest one has others
   */
  private record Lineup(
      boolean exists,
      StoredWorkers stored,
      ReusableResults results,
      List<StoredNames.Worker> workers,
      boolean admitted,
      boolean replaces) {}

  /** A result that does not fit its type gets a successor, unless the call is refused anyway. */
  private Lineup lineup(List<StoredNames.Input> named, ResultWriter writer, boolean followsInputs) {
    Optional<StoredWorkers> found = job.context.job().resuming().workers(gatherId);
    StoredWorkers stored = found.orElse(StoredWorkers.NONE);
    ReusableResults results =
        new ReusableResults(job.context.scope().inLog(gatherId), type, writer, stored.results());
    StoredNames names =
        new StoredNames(gatherId, stored.planned(), stored.results().keySet(), results::contains);
    List<StoredNames.Worker> workers = names.workersFor(named, true);
    boolean samePlan =
        stored.planned().isEmpty()
            || stored.planned().equals(Set.copyOf(workers.stream().map(it -> it.name()).toList()));
    if (followsInputs || samePlan) {
      return new Lineup(found.isPresent(), stored, results, workers, true, followsInputs);
    }
    return names.hasInputsOf(workers)
        ? new Lineup(true, stored, results, workers, true, true)
        : new Lineup(true, stored, results, names.workersFor(named, false), false, false);
  }

  /** No result may be dropped while another lead is waiting, which would not make it again. */
  private boolean isFree(boolean waits) throws InterruptedException {
    if (job.isRunning(gatherId)) {
      return false;
    }
    JobResuming resuming = job.context.job().resuming();
    if (waits) {
      resuming.awaitFree(gatherId);
      return true;
    }
    return !resuming.isTaken(gatherId);
  }

  /** Drops the results whose files have changed, and returns whether there were any. */
  private boolean dropOutdated(InputFiles files, Lineup lineup) throws InterruptedException {
    if (lineup.stored().results().isEmpty()) {
      return false;
    }
    InputReview review = new InputReview(files);
    new StageGate(job.context, gatherId, review)
        .passWorkers(lineup.workers().stream().map(StoredNames.Worker::name).toList());
    if (review.outdated().isEmpty()) {
      return false;
    }
    LOG.info(
        "Repeating the work for {} of {}, because a file has changed, such as {}.",
        Phrases.count(review.outdated().size(), "input"),
        job.context.scope().inLog(gatherId),
        SafeText.of(review.outdated().firstEntry().getValue().toString()));
    return true;
  }

  private record Matched(Map<String, FanOutWork.Task> tasks, WorkerLabels labels) {}

  /** Returns the work by worker. */
  private Matched match(Lineup lineup, ResultCheck check, InputFiles files)
      throws InterruptedException {
    StoredWorkers stored = lineup.stored();
    ReusableResults results = lineup.results();
    Map<String, FanOutWork.Task> tasks = new LinkedHashMap<>();
    Map<String, String> repeated = new LinkedHashMap<>();
    Set<String> copied = new HashSet<>();
    List<Integer> toRun = new ArrayList<>();
    for (StoredNames.Worker each : lineup.workers()) {
      int index = tasks.size();
      FanOutWork.Block block =
          me -> {
            // Only work that really runs is refused, so stored results replay whatever their type.
            check.beforeWork();
            return worker.call(me, index);
          };
      Supplier<InputFiles.Watch> watch = () -> files.watch(index);
      if (each.copies() != null) {
        watch = () -> InputFiles.Watch.NONE;
        StoredPayload result = results.of(each.copies());
        block = me -> result;
        copied.add(each.name());
      } else if (!stored.results().containsKey(each.name())) {
        toRun.add(index);
      }
      tasks.put(each.name(), new FanOutWork.Task(index, nameAt(storedNames, index), watch, block));
      if (each.repeats() != null) {
        repeated.put(each.name(), each.repeats());
      }
    }
    WorkerLabels labels =
        new WorkerLabels(gatherId, tasks.keySet(), FanOutWork.displayNames(tasks));
    if (!repeated.isEmpty()) {
      Map.Entry<String, String> first = repeated.entrySet().iterator().next();
      String shown =
          Objects.requireNonNull(tasks.get(first.getKey()))
              .displayName()
              .map(any -> labels.of(first.getKey()))
              .orElse(FanOutNames.withoutDigest(first.getValue()));
      results.warnOfRepeating(repeated.size(), first.getValue(), shown);
    }
    boolean retried = kind.prepareRepeat(gatherId, tasks.keySet(), stored);
    boolean keepsPartial = job.context.keepsPartial();
    Optional<StageRerun> rerun =
        retried
                || (lineup.replaces()
                    ? !stored.hasEndedFor(tasks.keySet())
                    : stored.planned().isEmpty())
            ? stored.rerun(gatherId, tasks.keySet(), copied, repeated.keySet(), keepsPartial)
            : Optional.empty();
    kind.begins(tasks.keySet(), labels, stored, rerun);
    if (files.any()) {
      files.readFor(toRun);
    }
    return new Matched(tasks, labels);
  }

  private static Optional<String> nameAt(List<String> names, int index) {
    return names.isEmpty() ? Optional.empty() : Optional.of(names.get(index));
  }

  private InputDigest lastingDigest(@Nullable Object key, int index) {
    try {
      return InputDigest.of(key);
    } catch (UnreadableInputException e) {
      String why = String.valueOf(e.getMessage());
      InvalidRequestException refusal =
          new InvalidRequestException(kind.unrecognizable(gatherId, index, why));
      if (e.getCause() != null) {
        refusal.addSuppressed(e.getCause());
      }
      throw refusal;
    }
  }
}
