package io.agentsync;

import io.agentsync.internal.session.ArrivalLog.Call;
import io.agentsync.internal.syncpoint.LeadOperation.Request;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.Arguments;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncResult;
import io.agentsync.model.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
 *   found.value(0);   // the result for "solar power", if it has one
 *   found.failure(0); // otherwise, the reason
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
 * <p>This class is not thread-safe.
 *
 * @param <I> the type of the inputs
 * @param <T> the type of the results
 */
public final class FanOut<I extends @Nullable Object, T> {

  private static final int MOST_STACK_TRACES = 3;

  /** The work for one input. */
  @FunctionalInterface
  public interface Worker<I extends @Nullable Object, T> {
    /**
     * Returns the result. An exception is the worker's failure, and so is null, unless the type of
     * the results is {@code Void} or {@code Object}.
     */
    @Nullable T call(Agent me, I input) throws Exception;
  }

  private final JobFanOuts job;
  private final String gatherId;
  private final List<I> inputs;
  private final ResultType<T> type;
  private final Worker<? super I, ? extends T> worker;
  private final Gathering<T> gathering;

  /** The position of each worker's input, in order. */
  private final Map<String, Integer> positions = new LinkedHashMap<>();

  private List<?> keys;
  private Optional<Executor> executor = Optional.empty();
  private volatile Optional<FanOutTeam> team = Optional.empty();
  private volatile boolean blocking;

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
    this.type = type;
    this.worker = Arguments.require("worker", worker);
    this.gathering =
        job.view.gathers().gather(gatherId, WorkerNames.ofLead(gatherId), type, new Launcher());
    if (inputs.size() > WorkerNames.MOST) {
      throw new InvalidRequestException(
          "The fan-out \"%s\" has %d inputs, but the limit is %d. Give each worker a list of inputs, or use several fan-outs."
              .formatted(gatherId, inputs.size(), WorkerNames.MOST));
    }
  }

  /**
   * Runs the workers on an executor, which is never shut down. By default, they run on up to 256
   * daemon threads. The deadline keeps running while a worker is queued, and a worker that the
   * executor rejects has failed.
   */
  public FanOut<I, T> on(Executor threads) {
    this.executor = Optional.of(Arguments.require("executor", threads));
    return this;
  }

  /**
   * Identifies each input by a key, such as its ID, which also begins the name of its worker.
   * Inputs with equal keys must be interchangeable.
   *
   * <p>By default, an input is identified by its class and all of its fields, ignoring the order of
   * sets and maps. Use a key if the inputs contain something that differs after a restart or cannot
   * be read, such as a timestamp, a lambda, a connection, or a class whose module is not open to
   * {@code io.agentsync}. Without a key, they count as new inputs after a restart.
   */
  public FanOut<I, T> keyedBy(Function<? super I, ?> key) {
    Arguments.require("key", key);
    this.keys =
        inputs.stream()
            .map(input -> Arguments.require("key of an input", key.apply(input)))
            .toList();
    return this;
  }

  /**
   * Sets the timeout, which is 30 seconds unless the synchronizer has another; see {@link
   * Gathering#within}.
   */
  public FanOut<I, T> within(Duration timeout) {
    gathering.within(timeout);
    return this;
  }

  /** Waits for all workers, but succeeds with this many results; see {@link Gathering#atLeast}. */
  public FanOut<I, T> atLeast(int results) {
    gathering.atLeast(results);
    return this;
  }

  /** Succeeds as soon as this many results are in; see {@link Gathering#quorum}. */
  public FanOut<I, T> quorum(int results) {
    gathering.quorum(results);
    return this;
  }

  /** Fails as soon as success is impossible; see {@link Gathering#failFast}. */
  public FanOut<I, T> failFast() {
    gathering.failFast();
    return this;
  }

  /** Gives your own code time to restart a failed worker; see {@link Gathering#retryGrace}. */
  public FanOut<I, T> retryGrace(Duration grace) {
    gathering.retryGrace(grace);
    return this;
  }

  /**
   * Sets how long to wait for a worker that has left without delivering; see {@link
   * Gathering#lossGrace}.
   */
  public FanOut<I, T> lossGrace(Duration grace) {
    gathering.lossGrace(grace);
    return this;
  }

  /** Waits for lost workers until the deadline; see {@link Gathering#waitForLost}. */
  public FanOut<I, T> waitForLost() {
    gathering.waitForLost();
    return this;
  }

  /**
   * Passes each result to a callback as soon as it arrives, with its input. That includes the
   * results from before a restart. This replaces any earlier callback; see {@link
   * Gathering#onResult}.
   */
  public FanOut<I, T> onResult(BiConsumer<? super I, ? super T> callback) {
    Arguments.require("callback", callback);
    return onResultAt((index, result) -> callback.accept(inputs.get(index), result));
  }

  /** Like {@link #onResult}, with the position of the input, which tells duplicates apart. */
  public FanOut<I, T> onResultAt(BiConsumer<Integer, ? super T> callback) {
    Arguments.require("callback", callback);
    gathering.onResult(
        (name, result) -> {
          try {
            callback.accept(Objects.requireNonNull(positions.get(name)), result);
          } catch (RuntimeException | Error e) {
            if (!blocking) {
              // The names have to be free before the future fails, because the caller may then
              // retry.
              end();
            }
            throw e;
          }
        });
    return this;
  }

  /**
   * Starts the workers, blocks until the gather ends, and returns the results if there are enough.
   *
   * @throws GatherFailedException if there are not, or the job is canceled. It carries the results
   *     that did come, and the first workers' exceptions as suppressed exceptions.
   * @throws InvalidRequestException if this {@code SyncJob} has already collected the gather, and
   *     it has not been reopened since
   * @throws AgentConflictException if the same fan-out of the same job is running elsewhere
   * @throws InterruptedException if the thread is interrupted, which leaves the gather open
   */
  public Gathered<T> await() throws InterruptedException {
    Gathered<T> gathered = awaitOutcome();
    if (!gathered.success()) {
      GatherFailedException failure = gathering.failure(gathered);
      team.stream()
          .flatMap(FanOutTeam::exceptions)
          .limit(MOST_STACK_TRACES)
          .forEach(failure::addSuppressed);
      throw failure;
    }
    return gathered;
  }

  /**
   * Like {@link #await}, but also returns a failed or canceled gather, so check {@link
   * Gathered#success}.
   */
  public Gathered<T> awaitOutcome() throws InterruptedException {
    return lead(true, gathering::awaitOutcome);
  }

  /**
   * Like {@link #awaitOutcome}, but returns a future, and occupies no thread while it waits. Keep
   * the job open until the future is done. Canceling the future stops the workers, and leaves the
   * gather open.
   */
  public CompletableFuture<Gathered<T>> awaitAsync() {
    return lead(false, gathering::awaitAsync);
  }

  /**
   * Like {@link #awaitOutcome}, but returns nothing if the gather is still open after {@code
   * maxWait}. The workers keep running, and the next call on this object resumes the wait.
   */
  public Optional<Gathered<T>> poll(Duration maxWait) throws InterruptedException {
    Timeouts.require(maxWait);
    return lead(true, () -> gathering.poll(maxWait));
  }

  private <R, E extends Exception> R lead(boolean blocks, Call<R, E> wait) throws E {
    job.requireOpen();
    if (!isRunning()) {
      positions.clear();
      job.names.of(gatherId, keys).forEach(name -> positions.put(name, positions.size()));
      gathering.from(positions.keySet());
    }
    blocking = blocks;
    try {
      return wait.run();
    } catch (Throwable failure) {
      Failures.inSpiteOf(failure, this::end);
      throw failure;
    }
  }

  private boolean isRunning() {
    return team.filter(it -> !it.hasEnded()).isPresent();
  }

  private void end() {
    team.ifPresent(FanOutTeam::end);
  }

  /** As a success, a missing result would count toward a quorum, and could never be repeated. */
  private @Nullable T work(Agent me, I input) throws Exception {
    T result = worker.call(me, input);
    if (result == null && !type.allowsNoResult()) {
      throw new InvalidRequestException(
          "The worker returned null instead of a result of the type %s. For workers without results, use Void.class."
              .formatted(type));
    }
    return result;
  }

  /** Ties the workers to the lead's wait. */
  private final class Launcher implements GatherOwner {

    @Override
    public void prepare(Request request) {
      if (!isRunning()) {
        Map<String, FanOutWorker.Task> tasks = new LinkedHashMap<>();
        positions.forEach((name, index) -> tasks.put(name, me -> work(me, inputs.get(index))));
        team = Optional.of(job.register(request, tasks, executor));
      }
    }

    @Override
    public void begun(CompletableFuture<?> wait) {
      FanOutTeam own = team.orElseThrow();
      if (!blocking) {
        launchBehind(wait, own);
      } else if (!Thread.currentThread().isInterrupted()) {
        own.launch(gathering::passOn);
      }
    }

    private void launchBehind(CompletableFuture<?> future, FanOutTeam own) {
      // A derived future would count as a waiter, and keep the wait from being withdrawn.
      future.minimalCompletionStage().whenComplete((value, failure) -> own.end());
      try {
        own.launch((name, result) -> {});
      } catch (RuntimeException | Error e) {
        future.completeExceptionally(e);
      }
      if (own.wasLeadInterrupted()) {
        future.cancel(false);
      }
    }

    @Override
    public void ended() {
      end();
    }

    @Override
    public void collected(SyncResult result) {
      job.attempts.add(result);
    }

    @Override
    public List<String> order() {
      return List.copyOf(positions.keySet());
    }
  }
}
