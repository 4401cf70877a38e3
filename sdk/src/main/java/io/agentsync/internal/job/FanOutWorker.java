package io.agentsync.internal.job;

import io.agentsync.internal.agent.Failures;
import io.agentsync.internal.agent.FutureResults;
import io.agentsync.internal.agent.JoinedAgent;
import io.agentsync.internal.agent.Need;
import io.agentsync.internal.agent.WorkerBlock;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.delivery.FailureLog;
import io.agentsync.internal.lead.GatherOwner;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.sampling.HungThread;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.internal.thread.LogContext;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Delivery;
import io.agentsync.model.Durations;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.Origin;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One worker of a fan-out. Its thread can be interrupted only while it runs the block (JOB-6). */
final class FanOutWorker {

  private static final Logger LOG = LoggerFactory.getLogger(FanOutWorker.class);

  /** A worker that is still in its block this long after its timeout is ignoring the interrupt. */
  private static final Duration TO_UNWIND = Duration.ofSeconds(1);

  final String name;
  final AgentLease lease;
  final JoinedAgent joined;

  /** Completes with whether the worker is to run, once its start has been recorded. */
  final CompletableFuture<Boolean> start = new CompletableFuture<>();

  /** Completes when the worker's thread has nothing left to write to the gather. */
  final CompletableFuture<Boolean> done = new CompletableFuture<>();

  private final ScopeContext context;
  private final WorkerBlock block;
  private final FanOutWork work;
  private final FanOutWork.Task task;
  private final AtomicBoolean taken = new AtomicBoolean();
  private final AtomicReference<@Nullable Runnable> ifStuck = new AtomicReference<>();
  private volatile Optional<Throwable> thrown = Optional.empty();
  private volatile Optional<AgentFailure> failure = Optional.empty();

  /** Present once the worker has timed out. Completes when that failure has been delivered. */
  private volatile Optional<CompletableFuture<Boolean>> timedOut = Optional.empty();

  private volatile boolean interruptedByOthers;
  private Optional<WorkerTimeout> timeout = Optional.empty();
  private @Nullable Thread thread;
  private boolean interrupted;

  FanOutWorker(
      ScopeContext context,
      String gatherId,
      String name,
      String label,
      AgentLease lease,
      Need team,
      FanOutWork work) {
    this.context = context;
    this.name = name;
    this.lease = lease;
    this.work = work;
    this.task = Objects.requireNonNull(work.tasks().get(name));
    Need need = () -> timedOut.isEmpty() && team.isNeeded();
    this.joined = new JoinedAgent(context, name, lease, need);
    this.block =
        new WorkerBlock(
            context,
            gatherId,
            name,
            label,
            label + " (index " + task.index() + ")",
            need,
            work.delays(),
            this::judge);
  }

  /** Returns the worker's short name, with its gather and its job. */
  String inLog() {
    return block.label() + " of " + context.scope().inLog(block.gatherId());
  }

  /** Returns true for the one caller that may run, fail or drop this worker. */
  boolean take() {
    return taken.compareAndSet(false, true);
  }

  /** Returns a courier that records the worker's display name and command with its start. */
  Courier courier() {
    Courier courier = block.courier();
    courier.running(work.command(), false);
    return task.displayName().map(courier::shownAs).orElse(courier);
  }

  /**
   * Runs this worker's task, and returns true. If the worker times out and keeps its thread, this
   * calls {@code replaceThread} meanwhile, and returns false.
   */
  boolean occupy(Runnable task, Runnable replaceThread) {
    ifStuck.set(replaceThread);
    task.run();
    return ifStuck.getAndSet(null) != null;
  }

  /**
   * Runs the block and delivers its outcome. Returns the result if it counts.
   *
   * @param onInterrupt runs before the delivery, if other code has interrupted the block
   */
  Optional<StoredPayload> run(Runnable onInterrupt) {
    AtomicReference<@Nullable StoredPayload> result = new AtomicReference<>();
    boolean counts =
        deliver(() -> {
          InputFiles.Watch watch = task.watch().get();
          try {
            Object returned = callBlock(onInterrupt);
            if (returned == null && joined.need.wasStopped()) {
              recordWork(watch.end());
              return null;
            }
            Courier.Made made =
                returned instanceof Courier.Made own
                    ? own
                    : new Courier.Made(returned, watch.end());
            result.set(work.results().stored(name, made.result()));
            return made.origin().isEmpty()
                ? result.get()
                : new Courier.Made(result.get(), made.origin());
          } catch (Exception | Error e) {
            recordWork(watch.end());
            throw e;
          }
        });
    if (interruptedByOthers) {
      Thread.currentThread().interrupt();
    }
    return counts ? Optional.ofNullable(result.get()) : Optional.empty();
  }

  /** Records what a block without a result may have written, unless the store is failing. */
  private void recordWork(Origin origin) {
    CommandWork done = origin.work().orElse(null);
    if (done == null) {
      return;
    }
    try {
      Courier once = block.courier();
      once.stop();
      once.recordOrigin(Origin.of(done));
    } catch (AgentSyncException e) {
      LOG.debug("The writes of worker {} could not be recorded.", inLog(), e);
    }
  }

  /** Delivers the reason why the block could not be started. */
  void fail(Throwable reason) {
    deliver(() -> {
      throw new CompletionException(reason);
    });
  }

  /** Delivers a failure instead of starting the block. */
  void skip(StoredFailure failure) {
    failInPlace(failure, ErrorDetail.NONE);
    joined.delivered.complete(true);
  }

  /** Does the same for many workers with one append. */
  static void skipAll(List<FanOutWorker> workers, StoredFailure failure) {
    try {
      Courier.failAll(workers.stream().map(FanOutWorker::courier).toList(), failure);
      workers.forEach(it -> it.joined.delivered.complete(true));
    } catch (AgentSyncException e) {
      // A single delivery is retried until the store is back.
      workers.forEach(it -> it.skip(failure));
    }
  }

  static WorkerFailure notStarted(String reason) {
    return WorkerFailure.reported(FreeText.reason("was not started, because " + reason));
  }

  private AgentFailure asAgentFailure(WorkerFailure reason, ErrorDetail detail) {
    return new AgentFailure(
        FreeText.truncate(reason.message(), Failures.LONGEST_TEXT),
        context.run(),
        Optional.empty(),
        detail);
  }

  /** Delivers a failure that the block has not thrown. */
  private void failInPlace(StoredFailure reason, ErrorDetail detail) {
    failure = Optional.of(asAgentFailure(reason.failure(), detail));
    try {
      block.deliverFailure(reason, detail);
    } catch (AgentSyncException undelivered) {
      block.log(undelivered);
    }
  }

  private boolean deliver(WorkerBlock.Work<?> outcome) {
    try {
      Delivery.Status receipt = block.runStarted(outcome).status();
      if (receipt == Delivery.Status.TOO_LARGE) {
        work.results().noteFull();
      }
      return receipt == Delivery.Status.RECORDED;
    } catch (Throwable e) {
      // The lead reports it. Rethrown, it would only end a thread of the executor.
      if (judge(e).isEmpty()) {
        LOG.debug("Worker {} was stopped.", inLog(), e);
      } else if (!FailureLog.has(e) && !(e instanceof CommandFailure)) {
        block.log(e);
      }
      return false;
    } finally {
      joined.delivered.complete(true);
    }
  }

  private @Nullable Object callBlock(Runnable onInterrupt) throws Exception {
    context.beginAnew(name);
    if (!enter()) {
      return null;
    }
    try {
      return joined.returned(FutureResults.await(task.block().call(joined)));
    } catch (CommandFailure e) {
      // Before the delivery, during which another thread could start a command.
      work.results().noteFailure(e);
      throw e;
    } catch (Exception e) {
      if (Failures.isInterrupt(e)) {
        Thread.currentThread().interrupt();
      }
      throw e;
    } finally {
      leave();
      // A late result has to follow the failure that it replaces.
      timedOut.ifPresent(CompletableFuture::join);
      if (interruptedByOthers) {
        onInterrupt.run();
      }
    }
  }

  private synchronized boolean enter() {
    if (!joined.isNeeded()) {
      return false;
    }
    thread = Thread.currentThread();
    // A command is sampled and timed by the block that runs it.
    if (!work.commands()) {
      lease.beginSampling();
      lease.pinThread();
      timeout = work.limit().map(this::startTimeout);
    }
    return true;
  }

  private WorkerTimeout startTimeout(Duration limit) {
    LogContext logging = LogContext.ofThisThread();
    return WorkerTimeout.start(
        block.context().settings().localTime(), limit, () -> timeOut(limit, logging));
  }

  /** The delivery runs on another thread, because it may have to wait for the store. */
  private synchronized void timeOut(Duration limit, LogContext logging) {
    if (thread == null || !joined.isNeeded()) {
      return;
    }
    StackTraceElement[] stack = thread.getStackTrace();
    String late = "timed out after " + Durations.format(limit);
    String message = late + " " + HungThread.place(thread, stack);
    TimeoutException hang = new TimeoutException("The worker " + message);
    hang.setStackTrace(stack);
    thrown = Optional.of(hang);
    CompletableFuture<Boolean> reported = new CompletableFuture<>();
    Runnable report =
        () -> {
          try {
            block.log(hang);
            failInPlace(
                StoredFailure.of(
                        new WorkerFailure(
                            WorkerFailure.Kind.FAILED,
                            message,
                            Optional.of(TimeoutException.class.getName()),
                            Optional.empty(),
                            Optional.empty()))
                    .withOwnWords(late),
                Failures.detail(hang));
          } finally {
            reported.complete(true);
          }
          if (work.atATime().isPresent() && !Threads.await(TO_UNWIND.toNanos(), done)) {
            Optional.ofNullable(ifStuck.getAndSet(null)).ifPresent(Runnable::run);
          }
        };
    GatherOwner.CHORES.execute(logging.around(report));
    timedOut = Optional.of(reported);
    interrupted = true;
    thread.interrupt();
  }

  /** Clears the interrupt flag, which would end the retries of the delivery. */
  private synchronized void leave() {
    thread = null;
    timeout.ifPresent(WorkerTimeout::cancel);
    interruptedByOthers = Thread.interrupted() && !interrupted;
    // A stopped worker keeps its sample. After a timeout, the failure says where it hung.
    if (!interrupted || timedOut.isPresent()) {
      lease.endSampling();
    }
  }

  /** Drops the worker if it is queued, and interrupts it if it is in its block. */
  synchronized void stop() {
    if (take()) {
      // Its start may be on record already.
      var _ = start.thenRun(block::giveUp);
      done.complete(true);
    } else if (thread != null && !interrupted) {
      interrupted = true;
      thread.interrupt();
    }
  }

  synchronized boolean isInBlock() {
    return thread != null;
  }

  synchronized boolean isOnCurrentThread() {
    return Thread.currentThread().equals(thread);
  }

  private Optional<AgentFailure> judge(Throwable e) {
    if (timedOut.isPresent()) {
      return Optional.empty();
    }
    if (!joined.isStop(e, Failures.Interrupt.FAILS)) {
      thrown = Optional.of(FutureResults.unwrap(e));
      failure =
          thrown.map(it ->
              it instanceof CommandFailure command
                  ? asAgentFailure(command.failure(), command.detail())
                  : Failures.ofBlock(it, context.run()));
    }
    return failure;
  }

  /** Returns the exception with which the worker has failed, unless it was stopped. */
  Optional<Throwable> thrown() {
    return thrown;
  }

  Optional<AgentFailure> failure() {
    return failure;
  }
}
