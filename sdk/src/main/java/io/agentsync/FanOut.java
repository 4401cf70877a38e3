package io.agentsync;

import io.agentsync.internal.job.FanOutRunner;
import io.agentsync.internal.job.JobFanOuts;
import io.agentsync.internal.lead.GatherLead;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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
 * without a result are worked on, and those whose results no longer fit the type. Inputs are
 * recognized by their contents; see {@link #keyedBy}.
 *
 * <p><b>Files.</b> If a {@code Path} or a {@code File} anywhere in an input is a regular file, its
 * contents count too, so the worker is repeated after an edit. That does not apply to a file that
 * the worker has written, nor to what a later stage of the job has left in a file.
 *
 * <p><b>Stopping.</b> The workers are stopped when the gather ends, the job is canceled or closed,
 * or the lead gives up: its thread is interrupted, its future is canceled or its callback throws.
 * Queued workers then never start, and running ones are interrupted; see also {@link
 * Agent#isNeeded}. Whatever a stopped worker throws is not a failure, and a result that it still
 * returns is stored.
 *
 * <p><b>Context.</b> Workers run with the SLF4J MDC of the thread that starts them. For other
 * context, such as a {@code ScopedValue}, see {@link SynchronizerBuilder#workerDecorator}. Each
 * failure is logged with the job and the index of the input, and a stack trace that several workers
 * share is logged once.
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

  private final String gatherId;
  private final List<I> inputs;
  private final FanOutRunner<T> runner;

  FanOut(
      JobFanOuts job,
      String gatherId,
      Collection<? extends I> inputs,
      ResultType<T> type,
      Worker<? super I, ? extends T> worker) {
    this.gatherId = Names.require("gather ID", gatherId);
    this.inputs = new ArrayList<>(InternalModel.require("inputs", inputs));
    InternalModel.require("worker", worker);
    this.runner =
        FanOutRunner.of(
            job,
            gatherId,
            this.inputs,
            type,
            (me, index) -> worker.call(new Agent(me, Set.of()), this.inputs.get(index)));
  }

  /**
   * Runs the workers on an executor, which is never shut down. By default, they run on up to 256
   * daemon threads. Unless you use {@link #atATime}, the deadline keeps running while a worker is
   * queued. A worker that the executor rejects has failed.
   */
  public FanOut<I, T> on(Executor threads) {
    runner.on(InternalModel.require("executor", threads));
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
    runner.atATime(workers);
    return this;
  }

  /**
   * Names the worker of each input, as in {@code namedBy(Chapter::title)}. The names are only for
   * people, and need not be unique. Inputs are still recognized by their contents, so adding or
   * changing this call repeats no work. Reports and {@link SyncJob#redo} use the names of the
   * latest run, even if that run has only reused stored results.
   */
  public FanOut<I, T> namedBy(Function<? super I, ?> name) {
    InternalModel.require("name", name);
    runner.namedBy(
        inputs.stream()
            .map(input -> InternalModel.require("name of an input", name.apply(input)).toString())
            .toList());
    return this;
  }

  /**
   * Identifies each input by a key, such as its ID, instead of by its contents. Inputs with equal
   * keys must be interchangeable: an input that is edited but keeps its key also keeps its stored
   * result, and no file is read, even if the key is a {@code Path}. To get readable names, use
   * {@link #namedBy}.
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
    InternalModel.require("key", key);
    runner.keyedBy(
        inputs.stream()
            .map(input -> InternalModel.require("key of an input", key.apply(input)))
            .toList());
    return this;
  }

  /**
   * Sets the timeout, which is 30 seconds unless the synchronizer has another; see {@link
   * Gathering#within}.
   */
  public FanOut<I, T> within(Duration timeout) {
    runner.within(InternalModel.requireTimeout(timeout));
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
    runner.eachWithin(InternalModel.requireTimeout(timeout));
    return this;
  }

  /** Waits for all workers, but succeeds with this many results; see {@link Gathering#atLeast}. */
  public FanOut<I, T> atLeast(int results) {
    runner.addOption(it -> it.atLeast(results));
    return this;
  }

  /** Succeeds as soon as this many results are in; see {@link Gathering#quorum}. */
  public FanOut<I, T> quorum(int results) {
    runner.addOption(it -> it.quorum(results));
    return this;
  }

  /** Fails as soon as success is impossible; see {@link Gathering#failFast}. */
  public FanOut<I, T> failFast() {
    runner.addOption(GatherLead::failFast);
    return this;
  }

  /**
   * Passes each result to a callback as soon as it arrives, with its input. That includes the
   * results from before a restart. This replaces any earlier callback. It runs on the waiting
   * thread or, with {@link #awaitAsync}, in the background, one call at a time.
   */
  public FanOut<I, T> onResult(BiConsumer<? super I, ? super T> callback) {
    InternalModel.require("callback", callback);
    return onResultAt((index, result) -> callback.accept(inputs.get(index), result));
  }

  /** Like {@link #onResult}, with the position of the input, which tells duplicates apart. */
  public FanOut<I, T> onResultAt(BiConsumer<Integer, ? super T> callback) {
    runner.onResult(InternalModel.require("callback", callback));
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
    return runner.await();
  }

  /**
   * Like {@link #await}, but also returns a failed or canceled gather, so check {@link
   * Gathered#success}.
   */
  public Gathered<T> awaitOutcome() throws InterruptedException {
    return runner.awaitOutcome();
  }

  /**
   * Like {@link #awaitOutcome}, but returns a future, and occupies no thread while it waits. Keep
   * the job open until the future is done. Canceling the future stops the workers, and leaves the
   * gather open.
   */
  public CompletableFuture<Gathered<T>> awaitAsync() {
    return runner.awaitAsync();
  }

  /**
   * Like {@link #awaitOutcome}, but returns nothing if the gather is still open after {@code
   * maxWait}. The workers keep running and the deadline applies between the calls, but results
   * reach the callback only during a call. Set all options before the first call.
   */
  public Optional<Gathered<T>> poll(Duration maxWait) throws InterruptedException {
    return runner.poll(InternalModel.requireTimeout(maxWait));
  }
}
