package io.agentsync;

import io.agentsync.admin.JobAdmin;
import io.agentsync.internal.job.FanOutRunner;
import io.agentsync.internal.job.JobFanOuts;
import io.agentsync.internal.job.ResumedRun;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.JobStatus;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.report.RedoReport;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One piece of work, such as a request or a nightly build, with its own agents, sync points and
 * gathers. Any number of jobs can use the same names at the same time.
 *
 * <pre>{@code
 * List<String> topics = List.of("solar power", "tides", "wind");
 * try (SyncJob job = sync.job()) {
 *   Gathered<String> found =
 *       job.fanOut("findings", topics, String.class, (me, topic) -> "All about " + topic)
 *           .atLeast(2)
 *           .within(Duration.ofMinutes(10))
 *           .await();
 * }
 * }</pre>
 *
 * <p>The job lives in the store, and this object is only a handle. Another process participates by
 * opening the same {@link #id} with {@link AgentSynchronizer#job(String)}, or by setting {@code
 * AGENT_SYNC_JOB}. A program that runs inside {@link #resume} can be run again with the same ID
 * after any failure or crash, and repeats only what is missing. {@link #cancel()} ends the job from
 * anywhere.
 *
 * <p>This class is thread-safe.
 */
public final class SyncJob implements AutoCloseable {

  private final String id;
  private final AgentSynchronizer view;
  private final JobFanOuts fanOuts;

  /** A view for the calls that still work after {@link #close}. */
  private final AgentSynchronizer lasting;

  /** Whether the ID cannot be a typo, even if the store does not know the job yet. */
  private volatile boolean begun;

  private volatile boolean keepsPartial;

  SyncJob(AgentSynchronizer parent, String id, boolean begun) {
    this.id = Names.require("job ID", id);
    this.view = parent.in(Scope.ofJob(id));
    this.lasting = parent.in(Scope.ofJob(id));
    this.fanOuts = new JobFanOuts(view.context);
    this.begun = begun;
  }

  /** Returns the ID, with which another process opens the same job. */
  public String id() {
    return id;
  }

  /**
   * Runs the whole job, so that running it again always works. Whatever went wrong, fix it and call
   * this method with the same job ID: the block finishes, and repeats only the work that is missing
   * or whose input has changed.
   *
   * <pre>{@code
   * try (SyncJob job = sync.job("report-42")) {
   *   Duration limit = Duration.ofMinutes(2);
   *   String report = job.resume(lead -> {
   *     String plan = job.step("plan", "energy", String.class, limit, (me, question) -> "wind,tides");
   *     Gathered<String> found =
   *         job.fanOut("findings", List.of(plan.split(",")), String.class, (me, topic) -> "All about " + topic)
   *             .within(limit)
   *             .await();
   *     return job.step("summary", found.list(), String.class, limit, (me, all) -> String.join(". ", all));
   *   });
   * }
   * }</pre>
   *
   * <p><b>What is repeated.</b> The block itself runs every time, so put expensive work into a
   * {@link #step} or a {@link #fanOut} of this object. Their stored results are replayed. A gather
   * that has failed, or has met only its minimum, gets one new attempt for each call. A gather that
   * its quorum, an excuse or an operator has ended keeps its outcome until you {@link
   * #reopen(String)} it. A fan-out works on any inputs that are new, and repeats those whose
   * results no longer fit its type.
   *
   * <p><b>What is not noticed.</b> Only the inputs are compared, including the contents of the
   * {@linkplain FanOut files in them}. If you change the code, a variable that it captures or
   * another file that it reads, the stored results are still replayed. Put such things into the
   * input, or use {@link #redo}.
   *
   * <p><b>The outcome.</b> The job has failed if the block throws, its process is killed, or it
   * returns right after a failed wait. It is partial if the block catches a failed wait, gets a
   * result from a later one, and returns. For example, it may catch a {@code GatherFailedException}
   * and try another model. After an interrupt or a shutdown, it is abandoned until it is run again.
   * {@code System.exit} on the block's own thread fails it, with any exit code, so return first.
   * See {@link #status}.
   *
   * <p><b>Duplicates.</b> The block runs as the agent {@code resume:lead}. A second caller, in any
   * process, waits for the first and then replays the block, so both get the same outcome. If the
   * first dies or is stopped, the second takes over. Each input gets one stored result, but its
   * work may run twice if a process has lost its connection to the store.
   *
   * @throws InvalidRequestException if the job is canceled, if this call is nested in another one
   *     for the same job, or if the job is in the user's default store and a program in another
   *     working directory has completed it
   * @throws InterruptedException if the thread is interrupted, which the next call recovers from
   */
  public <T extends @Nullable Object, E extends Exception> T resume(Agent.Task<T, E> block)
      throws E, InterruptedException {
    InternalModel.require("block", block);
    begun = true;
    return ResumedRun.<T, E>ofBlock(
            fanOuts, keepsPartial, me -> block.call(new Agent(me, Set.of())))
        .call();
  }

  /**
   * Makes {@link #resume} keep what an earlier run has returned with, instead of filling its gaps.
   * Use it where a repeated request has to get the same answer:
   *
   * <pre>{@code
   * try (SyncJob job = sync.job("request-42")) {
   *   Gathered<Integer> found = job.keepPartial().resume(lead ->
   *       job.fanOut("lengths", List.of("solar", "tides", "wind"), Integer.class, (me, topic) -> topic.length())
   *           .atLeast(2)
   *           .await());
   * }
   * }</pre>
   *
   * <p>A block that returns has accepted all failures that it has received, so they are replayed
   * like results. New steps, changed inputs and the workers that {@link #redo} names still run, and
   * so does whatever has failed in a run that did not return. To fill the gaps after all, call
   * {@link #reopen(String)}, or {@code resume} on another object for the same job.
   *
   * @return this object, whose later calls of {@code resume} all keep partial results
   */
  public SyncJob keepPartial() {
    keepsPartial = true;
    return this;
  }

  /**
   * Reads how the job stands, in any process, even after {@link #close}. This reads only this job,
   * and writes nothing.
   *
   * @return empty if nothing has happened in the job, or it has expired
   * @throws io.agentsync.model.StoreException if part of the job cannot be read
   */
  public Optional<JobStatus> status() {
    return lasting.admin().reports().jobs().status();
  }

  /**
   * Does one piece of work on another thread, stores its result and returns it. With the same ID
   * and input, the step replays that result. With another input, it runs again. After a failure,
   * the next {@link #resume} gives it a new attempt, and so does the next call inside the same one,
   * so a retry policy works around a step.
   *
   * <p>In one run of {@code resume}, a step that has returned refuses a second call with the same
   * input, which would only get the first call's result. In a loop, put the round into the ID. A
   * retry may replay the step after any stage has failed, and after {@link #redo} or {@link
   * #reopen()}.
   *
   * @param stepId names the step, which is a {@link FanOut} with one input
   * @param input everything that the result depends on; it is compared by its contents, and so are
   *     the {@linkplain FanOut files in it}
   * @param type the class of the result, which is stored as JSON. If that would lose a field or a
   *     subclass, the step fails: before the work, if the class shows it.
   * @param timeout the time after which the work is interrupted, and the step fails
   * @return the result, which is null only if the type is {@code Void} or {@code Object}
   * @throws io.agentsync.model.GatherFailedException if the work has failed or timed out, or the
   *     job is canceled
   * @throws InvalidRequestException if the input cannot be compared, as with a lambda or a
   *     connection, or if this run of {@code resume} has already received the result
   */
  public <I extends @Nullable Object, T> T step(
      String stepId,
      I input,
      Class<T> type,
      Duration timeout,
      FanOut.Worker<? super I, ? extends T> work)
      throws InterruptedException {
    return step(stepId, input, ResultType.of(type), timeout, work);
  }

  /** Like the other form, for generic results such as {@code List<String>}. */
  @SuppressWarnings("NullAway") // Callers with any other type should not have to check for null.
  public <I extends @Nullable Object, T> T step(
      String stepId,
      I input,
      ResultType<T> type,
      Duration timeout,
      FanOut.Worker<? super I, ? extends T> work)
      throws InterruptedException {
    fanOuts.requireOpen();
    InternalModel.require("worker", work);
    begun = true;
    return FanOutRunner.step(
            fanOuts,
            stepId,
            input,
            type,
            InternalModel.requireTimeout(timeout),
            (me, index) -> work.call(new Agent(me, Set.of()), input))
        .value(0)
        .orElse(null);
  }

  /**
   * Returns a builder for an agent of this job. Other jobs can have an agent of the same name.
   *
   * @throws InvalidRequestException if the name is not {@linkplain Names valid}
   */
  public Agent.Builder agent(String name) {
    fanOuts.requireOpen();
    Agent.Builder agent = view.agent(name);
    begun = true;
    return agent;
  }

  /**
   * Prepares a {@link FanOut}, which runs a worker for each input and gathers the results.
   *
   * @param gatherId names this step of the job. In a loop, put the round into the ID.
   * @param inputs up to 15,000 objects of any kind, including duplicates and null
   * @param type the class of the results, which are stored as JSON. If that would lose a field or a
   *     subclass, the worker fails: before its work, if the class shows it.
   */
  public <I extends @Nullable Object, T> FanOut<I, T> fanOut(
      String gatherId,
      Collection<? extends I> inputs,
      Class<T> type,
      FanOut.Worker<? super I, ? extends T> worker) {
    return fanOut(gatherId, inputs, ResultType.of(type), worker);
  }

  /** Like the other form, for generic results such as {@code List<Finding>}. */
  public <I extends @Nullable Object, T> FanOut<I, T> fanOut(
      String gatherId,
      Collection<? extends I> inputs,
      ResultType<T> type,
      FanOut.Worker<? super I, ? extends T> worker) {
    fanOuts.requireOpen();
    FanOut<I, T> fanOut = new FanOut<>(fanOuts, gatherId, inputs, type, worker);
    begun = true;
    return fanOut;
  }

  /**
   * Returns a synchronizer whose calls apply to this job: for a {@link SynchronizedAgent}, the
   * low-level calls, the job's registry, diagnoses and repairs. It is closed with this object.
   */
  public AgentSynchronizer synchronizer() {
    begun = true;
    return view;
  }

  /** Like {@link #cancel(String)}, without a reason. */
  public void cancel() {
    cancel(null);
  }

  /**
   * Cancels the job permanently, on every machine. Its open waits end as {@code ABORTED}, later
   * ones are refused with the same outcome, and its fan-outs stop their workers. This is not a
   * failure: it raises no alarm, and the results stay in the store.
   *
   * <p>Any thread may call this method, any number of times, even after {@link #close}.
   *
   * @throws InvalidRequestException if the store has no such job, unless this object has made up
   *     the ID, or has handed out an agent, a fan-out or its synchronizer
   */
  public void cancel(@Nullable String reason) {
    if (!begun) {
      admin().requireKnown();
    }
    admin().cancelOwn(Optional.ofNullable(reason));
  }

  /** Reads from the store whether any process has canceled the job. */
  public boolean isCanceled() {
    return fanOuts.isCanceled();
  }

  /**
   * Gives each failed gather of the job a new attempt, with a new deadline. The results carry over,
   * so running the same code again repeats only the workers without one. This is safe to repeat.
   *
   * @throws InvalidRequestException if the job is canceled, or is unknown as in {@link
   *     #cancel(String)}
   */
  public void reopen() {
    if (!begun || admin().exists()) {
      admin().reopen(Optional.empty(), false);
      fanOuts.noteSetback();
    }
  }

  /**
   * Like {@link #reopen()}, for one gather, even if it has succeeded without some of its workers.
   *
   * @throws InvalidRequestException if the job is canceled, or the job or the gather is unknown
   */
  public void reopen(String gatherId) {
    admin().reopen(Optional.of(Names.require("gather ID", gatherId)), false);
    fanOuts.noteSetback();
  }

  /**
   * Makes the next run repeat some workers of a stage, although they have succeeded. Use it when a
   * stored answer turns out to be bad. Later stages follow if their input changes.
   *
   * <p>This starts nothing, deletes nothing, and is safe to repeat. Until a run has used the stage
   * again, the job is {@linkplain JobStatus.Outcome#ABANDONED abandoned}.
   *
   * @param stage the ID of a step, a fan-out or another gather
   * @param workers each a worker's name, its label such as {@code tides}, or what {@link
   *     FanOut#namedBy} has called it; none to repeat the whole stage
   * @throws InvalidRequestException if the job is canceled, the job or the stage is unknown, the
   *     stage is running, or a name does not fit exactly one worker
   */
  public void redo(String stage, String... workers) {
    List<String> names = Arrays.asList(InternalModel.require("workers", workers));
    InternalModel.requireAll("workers", names);
    RedoReport.Refusal refusal = admin().redo(stage, names, false).refusal().orElse(null);
    if (refusal != null) {
      throw new InvalidRequestException(refusal.message());
    }
    fanOuts.noteSetback();
  }

  /**
   * Stops the workers of this object's fan-outs, withdraws its waits and deregisters its agents. It
   * gives the interrupted workers up to a second to return. If the store is failing, results are
   * delivered and names are released in the background when it is back, as long as the synchronizer
   * that opened the job stays open.
   *
   * <p>Closing is not canceling: it ends no gather and discards no result. A worker that is inside
   * {@link Agent.Builder#deliver} keeps running, and so do the agents of other processes.
   */
  @Override
  public void close() {
    fanOuts.close();
  }

  @Override
  public String toString() {
    return "job " + id;
  }

  private JobAdmin admin() {
    return lasting.admin().job();
  }
}
