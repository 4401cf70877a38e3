package io.agentsync.internal.job;

import io.agentsync.internal.agent.Failures;
import io.agentsync.internal.agent.FutureResults;
import io.agentsync.internal.delivery.FailureLog;
import io.agentsync.internal.lead.GatherLead;
import io.agentsync.internal.lead.GatherOwner;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.session.CallFuture;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.InputUpdate;
import io.agentsync.internal.syncpoint.LeadOperation.Request;
import io.agentsync.internal.thread.LogContext;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One wait of a fan-out's lead, which lasts as long as its team. The wait is always asynchronous. A
 * caller that blocks only runs the callbacks, so the gather also has a lead between two polls.
 */
final class FanOutLead<T> implements GatherOwner {

  private static final int MOST_STACK_TRACES = 3;

  final GatherLead<T> gatherLead;

  private final JobFanOuts job;
  private final FanOutWork work;
  private final InputUpdate inputs;
  private final boolean replaces;
  private final LogContext logging = LogContext.ofThisThread();
  private final BlockingQueue<Runnable> forCaller = new LinkedBlockingQueue<>();

  private CompletableFuture<?> lastStep = CompletableFuture.completedFuture(true);
  private volatile Optional<FanOutTeam> team = Optional.empty();
  private volatile boolean blocking = true;
  private @Nullable CompletableFuture<Gathered<T>> outcome;
  private boolean over;
  private boolean gatherIsNew;

  FanOutLead(
      JobFanOuts job, String gatherId, ResultType<T> type, FanOutWork work, boolean replaces) {
    this.job = job;
    this.replaces = replaces;
    this.work = work;
    this.inputs = InputUpdate.of(List.copyOf(work.tasks().keySet()), work.displayNames());

    this.gatherLead =
        new GatherLead<>(job.context, gatherId, WorkerNames.ofLead(gatherId), type, this);
    gatherLead.from(work.tasks().keySet());
  }

  /** Runs the steps in order, whether or not the previous one has failed. */
  private synchronized void addStep(Runnable step, boolean withCallback) {
    Executor threads = GatherOwner.super.steps(withCallback && !blocking);
    lastStep =
        lastStep.handle((value, failure) -> true).thenRunAsync(logging.around(step), threads);
  }

  /** Saves the lead its own read, if the caller has just looked for the gather. */
  void foundNoGather() {
    gatherIsNew = true;
  }

  void onResult(BiConsumer<String, T> callback) {
    gatherLead.onResult((name, result) -> toCaller(() -> callback.accept(name, result)));
  }

  /** Like {@link #onResult} for the type {@code Object}, but does not load the results. */
  @SuppressWarnings("unchecked")
  void onStoredResult(BiConsumer<String, T> callback) {
    gatherLead.onStoredResult(
        (name, result) -> result.ifPresent(it -> toCaller(() -> callback.accept(name, (T) it))));
  }

  /** Runs the callbacks until the wait is over, or returns nothing after {@code maxWait}. */
  Optional<Gathered<T>> await(Optional<Duration> maxWait) throws InterruptedException {
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException("The lead of a fan-out was interrupted.");
      }
      CompletableFuture<Gathered<T>> future = begin();
      long end = Ticker.SYSTEM.nanos() + maxWait.orElse(Duration.ZERO).toNanos();
      while (!over) {
        Runnable next =
            maxWait.isEmpty() || future.isDone()
                ? forCaller.take()
                : forCaller.poll(end - Ticker.SYSTEM.nanos(), TimeUnit.NANOSECONDS);
        if (next == null) {
          return Optional.empty();
        }
        next.run();
      }
      return Optional.of(FutureResults.get(future));
    } catch (Throwable failure) {
      giveUp(failure);
      throw failure;
    }
  }

  CompletableFuture<Gathered<T>> awaitAsync() {
    try {
      synchronized (this) {
        runCallbacks();
        blocking = false;
      }
      return begin();
    } catch (RuntimeException | Error failure) {
      giveUp(failure);
      throw failure;
    }
  }

  GatherFailedException failure(Gathered<T> gathered) {
    GatherFailedException failure = gatherLead.failure(gathered);
    Set<Object> origins = new HashSet<>();
    team.stream()
        .flatMap(FanOutTeam::exceptions)
        .filter(it -> origins.add(FailureLog.origin(it)))
        .limit(MOST_STACK_TRACES)
        .forEach(failure::addSuppressed);
    return failure;
  }

  private CompletableFuture<Gathered<T>> begin() {
    if (outcome == null) {
      outcome = gatherLead.begin(!blocking);
      if (team.filter(it -> !it.isComplete()).isPresent() && !job.isCanceled()) {
        outcome.completeExceptionally(gatherLead.stopped());
      }
      // As a step of its own, this comes after the observers have been told.
      outcome
          .minimalCompletionStage()
          .whenCompleteAsync((value, failure) -> forCaller.add(() -> over = true), steps(false));
    }
    return outcome;
  }

  private void giveUp(Throwable failure) {
    job.noteFailure(failure);
    if (outcome != null) {
      outcome.completeExceptionally(failure);
    }
    Failures.inSpiteOf(failure, this::ended);
  }

  private void toCaller(Runnable action) {
    synchronized (this) {
      if (blocking) {
        forCaller.add(action);
        return;
      }
    }
    try {
      action.run();
    } catch (RuntimeException | Error e) {
      // The names have to be free before the future fails, because the caller may then retry.
      ended();
      throw e;
    }
  }

  private void runCallbacks() {
    for (Runnable next = forCaller.poll(); next != null; next = forCaller.poll()) {
      next.run();
    }
  }

  @Override
  public Request prepare(Request request) {
    job.attempts.refuseSecondRound(request.id());
    Optional<GatherSnapshot> known =
        gatherIsNew ? Optional.empty() : job.context.gathers().read(request.id());
    FanOutTeam own = job.register(request, known, work);
    team = Optional.of(own);
    if (!own.isComplete()) {
      // The lead still joins, so that the job counts as abandoned. It must lose no worker through
      // a registration that it has not replaced.
      gatherLead.waitForLost();
    }
    // The team was chosen for this attempt, and may lack the workers that a later one needs.
    return request.forAttempt(known.map(it -> it.status().point().generation()).orElse(0L));
  }

  @Override
  public void begun(CompletableFuture<?> wait) {
    FanOutTeam own = team.orElseThrow();
    CallFuture.beforeStages(wait).whenComplete((value, failure) -> own.end());
    job.context.handle().workers().afterDrain(wait, () -> stop(wait));
    try {
      own.launch(this::ranInline);
    } catch (RuntimeException | Error e) {
      wait.completeExceptionally(e);
      if (blocking) {
        throw e;
      }
    }
    if (own.wasLeadInterrupted()) {
      wait.cancel(false);
    }
  }

  private void stop(CompletableFuture<?> wait) {
    if (blocking) {
      wait.completeExceptionally(gatherLead.stopped());
    } else {
      CallFuture.failInBackground(wait, gatherLead.stopped());
    }
  }

  private void ranInline(String worker, StoredPayload result) {
    if (blocking) {
      gatherLead.passOn(worker, result);
      runCallbacks();
    }
  }

  @Override
  public Executor steps(boolean withCallback) {
    return step -> addStep(step, withCallback);
  }

  /** The future of a caller that blocks has no stages. */
  @Override
  public void publish(CallFuture<?> wait) {
    if (blocking) {
      wait.publish();
    } else {
      wait.publishInPool(logging::around);
    }
  }

  @Override
  public void ended() {
    team.ifPresent(FanOutTeam::end);
    if (!job.isInResume()) {
      job.files.afterWrites();
    }
  }

  @Override
  public void collected(SyncResult result) {
    if (!result.success()) {
      job.noteSetback();
    }
    toCaller(() -> job.attempts.add(result));
  }

  @Override
  public InputUpdate inputs() {
    return inputs;
  }

  @Override
  public Optional<String> mismatch(GatherSnapshot gather) {
    return Optional.of(FanOutText.mismatch(gather, work.tasks().keySet()));
  }

  @Override
  public boolean isFanOut() {
    return true;
  }

  @Override
  public boolean followsInputs() {
    return replaces;
  }

  @Override
  public Optional<String> warning(GatherSnapshot gather) {
    return replaces ? Optional.empty() : FanOutText.unusedResults(gather);
  }
}
