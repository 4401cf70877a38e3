package io.agentsync;

import io.agentsync.admin.CommandBatch;
import io.agentsync.admin.DelayedWrites;
import io.agentsync.admin.JobAdmin.StoredWorkers;
import io.agentsync.admin.StageRerun;
import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.naming.InputDigest;
import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.naming.UnreadableInputException;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.Arguments;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.Timeouts;
import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one worker for each input, and gathers their results. Obtain a fan-out from a {@link
 * SyncJob}, set its options, and call {@link #await}. Nothing starts before that call.
 *
 * <pre>{@code
 * List<String> topics = List.of("solar power", "tides", "wind");
 * try (SyncJob job = sync.job()) {
 *   Gathered<Integer> found =
 *       job.fanOut("lengths", topics, Integer.class, (me, topic) -> topic.length()).atLeast(2).await();
 *   Optional<Integer> first = found.value(0);          // the result for "solar power"
 *   Optional<WorkerFailure> whyNot = found.failure(0); // or else the reason
 * }
 * }</pre>
 *
 * <p><b>Restarts.</b> Each result is stored as soon as its worker returns. If the same fan-out is
 * run again in the same job, after a crash or after {@link SyncJob#reopen()}, only the inputs
 * without a result are worked on. Inputs are recognized by their contents; see {@link #keyedBy}.
 *
 * <p><b>Stopping.</b> The workers are stopped when the gather ends, the job is canceled or closed,
 * or the lead gives up: its thread is interrupted, its future is canceled or its callback throws.
 * Queued workers then never start, and running ones are interrupted; see also {@link
 * Agent#isNeeded}. Whatever a stopped worker throws is not a failure, and a result that it still
 * returns is stored.
 *
 * <p><b>Context.</b> Workers run with the SLF4J MDC of the thread that starts them. For other
 * context, see {@link SynchronizerBuilder#workerDecorator}. Each failure is logged with the job and
 * the index of the input, and a stack trace that several workers share is logged once.
 *
 * <p>This class is not thread-safe.
 *
 * @param <I> the type of the inputs
 * @param <T> the type of the results
 */
public final class FanOut<I extends @Nullable Object, T> {

  /** The work for one input. */
  @FunctionalInterface
  public interface Worker<I extends @Nullable Object, T> {
    /**
     * Returns the result. An exception is the worker's failure, and so is null, unless the type of
     * the results is {@code Void} or {@code Object}. So is a result that cannot be read back from
     * JSON as that type. If the first three results are all unusable in this way, the queued
     * workers fail without starting; see {@link SynchronizerBuilder#resultMapper}.
     */
    @Nullable T call(Agent me, I input) throws Exception;
  }

  private static final Logger LOG = LoggerFactory.getLogger(FanOut.class);

  private final JobFanOuts job;
  private final String gatherId;
  private final List<I> inputs;
  private final ResultType<T> type;
  private final Worker<? super I, ? extends T> worker;
  private final List<Consumer<Gathering<T>>> options = new ArrayList<>();

  /** The workers whose results the callback has received, in any wait. */
  private final Set<String> passed = ConcurrentHashMap.newKeySet();

  private List<?> keys;
  private boolean keyed;
  private boolean step;
  private List<String> displayNames = List.of();
  private Optional<Integer> atATime = Optional.empty();
  private Optional<CommandBatch> batch = Optional.empty();
  private Optional<Executor> executor = Optional.empty();
  private Optional<Duration> timeout = Optional.empty();
  private Optional<Duration> workerTimeout = Optional.empty();
  private Optional<BiConsumer<Integer, ? super T>> callback = Optional.empty();

  /** The wait that {@link #poll} has left running. */
  private @Nullable FanOutLead<T> polled;

  FanOut(
      JobFanOuts job,
      String gatherId,
      Collection<? extends I> inputs,
      ResultType<T> type,
      Worker<? super I, ? extends T> worker) {
    this.job = job;
    this.gatherId = Names.require("gather ID", gatherId);
    this.inputs = new ArrayList<>(Arguments.require("inputs", inputs));
    this.keys = this.inputs;
    this.type = job.view.gathers().readable(type);
    this.worker = Arguments.require("worker", worker);
    if (inputs.size() > WorkerNames.MOST) {
      throw new InvalidRequestException(
          "The fan-out \"%s\" has %d inputs, but the limit is %d. Give each worker a list of inputs, or use several fan-outs."
              .formatted(gatherId, inputs.size(), WorkerNames.MOST));
    }
  }

  /**
   * Runs the workers on an executor, which is never shut down. By default, they run on up to 256
   * daemon threads. Unless you use {@link #atATime}, the deadline keeps running while a worker is
   * queued. A worker that the executor rejects has failed.
   */
  public FanOut<I, T> on(Executor threads) {
    this.executor = Optional.of(Arguments.require("executor", threads));
    return this;
  }

  /**
   * Runs at most this many workers at the same time, for example to stay within a rate limit. They
   * start in the order of the inputs, except that after a run which gave up early, the inputs that
   * have not been tried come first. With {@link #on}, the fan-out occupies up to this many of the
   * executor's threads.
   *
   * <p>Unless you call {@link #within}, time in the queue does not count: the fan-out takes as long
   * as it needs, and each worker has its {@link #eachWithin}, or else the default timeout. A worker
   * that ignores the interrupt at its timeout no longer counts as running.
   *
   * @throws InvalidRequestException if the number is less than 1
   */
  public FanOut<I, T> atATime(int workers) {
    if (workers < 1) {
      throw new InvalidRequestException(
          "The fan-out \"%s\" cannot run %d workers at a time. Use 1 or more."
              .formatted(gatherId, workers));
    }
    this.atATime = Optional.of(workers);
    return this;
  }

  /**
   * Names the worker of each input, as in {@code namedBy(Chapter::title)}. The names are only for
   * people, and need not be unique. Inputs are still recognized by their contents, so adding or
   * changing this call repeats no work. Reports and {@link SyncJob#redo} use the names of the
   * latest run, even if that run has only reused stored results.
   */
  public FanOut<I, T> namedBy(Function<? super I, ?> name) {
    Arguments.require("name", name);
    this.displayNames =
        inputs.stream()
            .map(input -> Arguments.require("name of an input", name.apply(input)).toString())
            .toList();
    return this;
  }

  /**
   * Identifies each input by a key, such as its ID, instead of by its contents. Inputs with equal
   * keys must be interchangeable: an input that is edited but keeps its key also keeps its stored
   * result. To get readable names, use {@link #namedBy}.
   *
   * <p>By default, an input is identified by its class and all of its fields, and a collection of
   * the JDK by its elements, without its comparator. The order of a set or map counts, except in
   * the JDK's unordered ones, such as {@code HashMap} and {@code Set.of}, and in the JDK's views of
   * them. Use a key if a worker modifies its input, or if the inputs contain something that differs
   * after a restart, such as the current time or a random ID. Without a key, they count as other
   * inputs the next time: the fan-out gets {@code MISMATCH} or, if it has been reopened or is
   * inside {@link SyncJob#resume}, repeats their work.
   *
   * <p>Also use a key if an input cannot be read: if it contains a lambda, a connection or a class
   * whose module is not open to {@code io.agentsync}, or has more than 10,000,000 values, where a
   * primitive array counts as one. Inside {@code resume}, such an input is refused. Elsewhere, it
   * counts as another input after a restart.
   */
  public FanOut<I, T> keyedBy(Function<? super I, ?> key) {
    Arguments.require("key", key);
    this.keys =
        inputs.stream()
            .map(input -> Arguments.require("key of an input", key.apply(input)))
            .toList();
    this.keyed = true;
    return this;
  }

  /**
   * Sets the timeout, which is 30 seconds unless the synchronizer has another; see {@link
   * Gathering#within}.
   */
  public FanOut<I, T> within(Duration timeout) {
    this.timeout = Optional.of(Timeouts.require(timeout));
    return this;
  }

  /**
   * Sets a timeout for each worker, which is counted from the worker's start, so time in a queue
   * does not count. A worker that takes longer fails with a {@link
   * java.util.concurrent.TimeoutException} that says where it hung, and is interrupted. If it still
   * returns a result, that result is stored, and replaces the failure while the gather is open.
   *
   * <p>A read from a classic socket ignores interrupts. The gather does not wait for such a worker,
   * but its thread stays occupied, so give your HTTP client a timeout too.
   *
   * <p>Unless you call {@link #within} or {@link #atATime}, this time is added to the default
   * timeout of the fan-out.
   */
  public FanOut<I, T> eachWithin(Duration timeout) {
    this.workerTimeout = Optional.of(Timeouts.require(timeout));
    return this;
  }

  /** Waits for all workers, but succeeds with this many results; see {@link Gathering#atLeast}. */
  public FanOut<I, T> atLeast(int results) {
    options.add(it -> it.atLeast(results));
    return this;
  }

  /** Succeeds as soon as this many results are in; see {@link Gathering#quorum}. */
  public FanOut<I, T> quorum(int results) {
    options.add(it -> it.quorum(results));
    return this;
  }

  /** Fails as soon as success is impossible; see {@link Gathering#failFast}. */
  public FanOut<I, T> failFast() {
    options.add(Gathering::failFast);
    return this;
  }

  /**
   * Passes each result to a callback as soon as it arrives, with its input. That includes the
   * results from before a restart. This replaces any earlier callback. It runs on the waiting
   * thread or, with {@link #awaitAsync}, in the background, one call at a time.
   */
  public FanOut<I, T> onResult(BiConsumer<? super I, ? super T> callback) {
    Arguments.require("callback", callback);
    return onResultAt((index, result) -> callback.accept(inputs.get(index), result));
  }

  /** Like {@link #onResult}, with the position of the input, which tells duplicates apart. */
  public FanOut<I, T> onResultAt(BiConsumer<Integer, ? super T> callback) {
    this.callback = Optional.of(Arguments.require("callback", callback));
    passed.clear();
    return this;
  }

  /**
   * Starts the workers, blocks until the gather ends, and returns the results if there are enough.
   *
   * @throws GatherFailedException if there are not, or the job is canceled. It carries the results
   *     that did come, and the first workers' exceptions as suppressed exceptions.
   * @throws InvalidRequestException if this {@code SyncJob} has already collected the gather, and
   *     nothing in the job has been reopened since
   * @throws AgentConflictException if a fan-out with the same ID is running in the job
   * @throws InterruptedException if the thread is interrupted, which leaves the gather open
   */
  public Gathered<T> await() throws InterruptedException {
    FanOutLead<T> lead = lead();
    Gathered<T> gathered = lead.await(Optional.empty()).orElseThrow();
    if (!gathered.success()) {
      throw lead.failure(gathered);
    }
    if (step) {
      job.steps.succeeded(gathered.workers().get(0));
    }
    return gathered;
  }

  /**
   * Like {@link #await}, but also returns a failed or canceled gather, so check {@link
   * Gathered#success}.
   */
  public Gathered<T> awaitOutcome() throws InterruptedException {
    return lead().await(Optional.empty()).orElseThrow();
  }

  /**
   * Like {@link #awaitOutcome}, but returns a future, and occupies no thread while it waits. Keep
   * the job open until the future is done. Canceling the future stops the workers, and leaves the
   * gather open.
   */
  public CompletableFuture<Gathered<T>> awaitAsync() {
    try {
      return lead().awaitAsync();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Like {@link #awaitOutcome}, but returns nothing if the gather is still open after {@code
   * maxWait}. The workers keep running and the deadline applies between the calls, but results
   * reach the callback only during a call. Set all options before the first call.
   */
  public Optional<Gathered<T>> poll(Duration maxWait) throws InterruptedException {
    Timeouts.require(maxWait);
    FanOutLead<T> lead = lead();
    Optional<Gathered<T>> gathered = lead.await(Optional.of(maxWait));
    if (gathered.isEmpty()) {
      polled = lead;
    }
    return gathered;
  }

  /**
   * Like {@link #awaitOutcome} inside a {@link SyncJob#resume} that covers only this gather. This
   * is only for {@code sync-diag}.
   */
  @SuppressWarnings("exports")
  public Gathered<T> awaitCommands(CommandBatch commands) throws InterruptedException {
    batch = Optional.of(commands);
    return ResumedRun.ofBatch(job, gatherId, commands, me -> awaitOutcome()).call();
  }

  /**
   * Makes this fan-out follow its inputs even outside {@code resume}, and replay any number of
   * times.
   */
  FanOut<I, T> asStep() {
    step = true;
    return this;
  }

  private FanOutLead<T> lead() throws InterruptedException {
    job.requireOpen();
    FanOutLead<T> lead = polled == null ? newLead() : polled;
    polled = null;
    return lead;
  }

  private FanOutLead<T> newLead() throws InterruptedException {
    boolean replaces = step || job.isInResume();
    List<StoredNames.Input> named = identified(replaces);
    StoredWorkers stored = job.view.admin().job().workers(gatherId);
    SharedParts shared = job.view.gathers().shared;
    ResultWriter writer =
        shared.results.allowingLarge(new ResultValues(shared.store, job.view.scope()).areOffered());
    Map<String, FanOutWork.Task> tasks = tasks(named, stored, writer, replaces);
    ResultCheck results = new ResultCheck(job.view.scope().inLog(gatherId), type, writer, batch);
    if (stored.isFullWith(tasks.keySet())) {
      results.noteFull();
    }
    boolean queueIsFree = atATime.isPresent() && timeout.isEmpty();
    Optional<Duration> each =
        queueIsFree ? Optional.of(workerTimeout.orElse(shared.timeout)) : workerTimeout;
    FanOutWork work =
        new FanOutWork(
            tasks,
            executor,
            each,
            atATime,
            batch.map(CommandBatch::command).orElse(List.of()),
            results,
            batch.map(CommandBatch::delayedWrites).orElseGet(DelayedWrites::new),
            stored.lastTried());
    FanOutLead<T> lead = new FanOutLead<>(job, gatherId, type, work, replaces);
    if (queueIsFree) {
      lead.gathering.withoutCountingQueue(each.orElseThrow());
    } else {
      timeout.or(() -> each.map(shared.timeout::plus)).ifPresent(lead.gathering::within);
    }
    options.forEach(option -> option.accept(lead.gathering));
    if (step) {
      job.attempts.forget(gatherId);
    }
    // A nested fan-out with its parent's ID would wait for itself, so it gets the usual conflict.
    if (replaces && !tasks.isEmpty() && !job.isRunning(gatherId)) {
      job.view.admin().job().makeWayFor(gatherId, lead.gathering.plan());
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
      if (batch.isPresent()) {
        lead.onStoredResult(once);
      } else {
        lead.onResult(once);
      }
    }
    return lead;
  }

  private List<StoredNames.Input> identified(boolean replaces) {
    List<StoredNames.Input> named = new ArrayList<>();
    for (Object key : keys) {
      InputDigest digest = replaces ? lastingDigest(key, named.size()) : job.names.digestAny(key);
      String label =
          displayName(named.size())
              .map(name -> WorkerNames.labelOfName(gatherId, name))
              .orElseGet(() -> WorkerNames.label(gatherId, key));
      named.add(new StoredNames.Input(digest, label));
    }
    return named;
  }

  /**
   * Returns the work by worker, under the names that the gather already has for these inputs.
   *
   * @param replaces whether changed inputs and unreadable results get a new attempt
   */
  private Map<String, FanOutWork.Task> tasks(
      List<StoredNames.Input> named, StoredWorkers stored, ResultWriter writer, boolean replaces)
      throws InterruptedException {
    ParsableResults results =
        new ParsableResults(job.view.scope().inLog(gatherId), type, writer, stored.results());
    StoredNames names =
        new StoredNames(gatherId, stored.planned(), stored.results().keySet(), results::contains);

    Map<String, FanOutWork.Task> tasks = new LinkedHashMap<>();
    Map<String, String> repeated = new LinkedHashMap<>();
    Set<String> copied = new HashSet<>();
    for (StoredNames.Worker each : names.workersFor(named, replaces)) {
      int index = tasks.size();
      FanOutWork.Block block = me -> worker.call(me, inputs.get(index));
      if (each.copies() != null) {
        StoredPayload result = results.of(each.copies());
        block = me -> result;
        copied.add(each.name());
      }
      tasks.put(each.name(), new FanOutWork.Task(index, displayName(index), block));
      if (each.repeats() != null) {
        repeated.put(each.name(), each.repeats());
      }
    }
    if (!repeated.isEmpty()) {
      Map.Entry<String, String> first = repeated.entrySet().iterator().next();
      String shown =
          Objects.requireNonNull(tasks.get(first.getKey()))
              .displayName()
              .map(FreeText::displayName)
              .orElse(FanOutNames.withoutDigest(first.getValue()));
      results.warnOfRepeating(repeated.size(), first.getValue(), shown);
    }
    boolean retried = step && job.steps.prepare(gatherId, tasks.keySet(), stored);
    boolean keepsPartial = job.view.gathers().keepsPartial();
    Optional<StageRerun> rerun =
        retried || (replaces ? !stored.hasEndedFor(tasks.keySet()) : stored.planned().isEmpty())
            ? stored.rerun(gatherId, tasks.keySet(), copied, repeated.keySet(), keepsPartial)
            : Optional.empty();
    if (batch.isPresent()) {
      long done = tasks.keySet().stream().filter(stored.results()::containsKey).count();
      batch.get().begins(List.copyOf(tasks.keySet()), (int) done, rerun);
    } else {
      rerun.ifPresent(this::log);
    }
    return tasks;
  }

  private void log(StageRerun rerun) {
    String id = job.view.scope().id();
    String unmatched = step ? null : rerun.withoutMatch().orElse(null);
    if (unmatched == null) {
      LOG.info("{} (job {})", rerun.line(), id);
    } else {
      LOG.warn("In job {}, {} {}", id, unmatched, FanOutText.usualReasons(keyed));
    }
  }

  private Optional<String> displayName(int index) {
    return displayNames.isEmpty() ? Optional.empty() : Optional.of(displayNames.get(index));
  }

  private InputDigest lastingDigest(@Nullable Object key, int index) {
    try {
      return InputDigest.of(key);
    } catch (UnreadableInputException e) {
      String why = String.valueOf(e.getMessage());
      InvalidRequestException refusal =
          new InvalidRequestException(
              step
                  ? FanOutText.unrecognizableStep(gatherId, why)
                  : FanOutText.unrecognizable(gatherId, index, keyed, why));
      if (e.getCause() != null) {
        refusal.addSuppressed(e.getCause());
      }
      throw refusal;
    }
  }
}
