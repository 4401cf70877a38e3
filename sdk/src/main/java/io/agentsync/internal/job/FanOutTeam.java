package io.agentsync.internal.job;

import io.agentsync.internal.agent.FutureResults;
import io.agentsync.internal.agent.Need;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.lead.GatherOwner;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.session.RunningWorkers;
import io.agentsync.internal.session.RunningWorkers.Run;
import io.agentsync.internal.session.context.LoggedAgents;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.synchronizer.ResumedJobs;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.internal.thread.LogContext;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.InternalModel;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.StopWatcher;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lead and the workers of a fan-out for one attempt, from their registration to their release.
 */
final class FanOutTeam implements Need {

  static final int MOST_THREADS = 256;

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.FAN_OUT);

  /** Bounds the wait for workers that are in the middle of a write. */
  private static final Duration TO_DELIVER = Duration.ofSeconds(10);

  /** How often a wait for the workers checks whether the store has begun to fail. */
  private static final long STEP_NANOS = Duration.ofMillis(50).toNanos();

  /** A queued worker, and its run in the context of the lead. */
  private record Turn(FanOutWorker worker, Runnable run) {}

  private final Optional<Executor> executor;

  /** How many workers may run at the same time. A lane runs one queued worker after the other. */
  private final int lanes;

  private final ResultCheck results;
  private final List<UnaryOperator<Runnable>> decorators;
  private final BooleanSupplier storeIsFailing;
  private final List<FanOutWorker> workers;
  private final boolean complete;
  private final String gatherId;
  private final Optional<AgentLease> lead;
  private final WorkerStarts starts;
  private final WorkerReleases releases = new WorkerReleases();
  private final StopWatcher watcher;
  private final RunningWorkers running;

  /** The worker whose block has started this fan-out, if it is nested. */
  private final Optional<Run> parent;

  private volatile @Nullable Thread submitter;
  private @Nullable Throwable callbackFailure;
  private volatile boolean stopped;
  private volatile boolean ended;
  private volatile boolean leadInterrupted;

  /**
   * Registers all agents, including the queued workers. Otherwise, the lead could lose a queued
   * worker through a registration that a killed process has left.
   *
   * @param open whether the attempt is open. Any number of leads may replay one that has ended, so
   *     they register no agent.
   * @param stopping whether to leave out the workers that have not been registered yet
   */
  FanOutTeam(
      ScopeContext context,
      String gatherId,
      boolean open,
      FanOutWork work,
      BooleanSupplier stopping) {
    this.gatherId = gatherId;
    this.executor = work.executor();
    this.results = work.results();
    this.running = context.handle().workers();
    this.parent = running.ofThisThread();
    this.decorators = context.settings().decorators();
    this.storeIsFailing = () -> work.delays().any() || isFailing(context, gatherId);
    this.lanes =
        Math.min(
            work.tasks().size(),
            work.atATime().orElse(executor.isPresent() ? Integer.MAX_VALUE : MOST_THREADS));
    this.starts = new WorkerStarts(context, this, lanes, work.delays());
    List<String> names = work.queue();
    if (open) {
      LoggedAgents logged = context.session().context.names();
      logged.label(
          AgentJournals.of(context.scope(), WorkerNames.ofLead(gatherId)), ShownNames.PROGRAM);
      names.forEach(
          name -> logged.label(AgentJournals.of(context.scope(), name), work.labels().of(name)));
    }
    List<AgentLease> leases =
        open
            ? new FanOutAgents(context, gatherId, executor.isPresent() ? 0 : lanes)
                .register(names, stopping)
            : List.of();
    this.lead = leases.stream().findFirst();
    this.workers =
        IntStream.range(0, leases.size() - 1)
            .mapToObj(i ->
                new FanOutWorker(
                    context,
                    gatherId,
                    names.get(i),
                    work.labels().of(names.get(i)),
                    leases.get(i + 1),
                    this,
                    work))
            .toList();
    this.complete = workers.size() == names.size();
    this.stopped = !complete;
    this.watcher = context.job().watch(Optional.of(gatherId), why -> stop());
  }

  private static boolean isFailing(ScopeContext context, String gatherId) {
    return context
        .handle()
        .present()
        .filter(it -> it.isFailingAt(context.gathers().journal(gatherId)))
        .isPresent();
  }

  /** Returns false if a stop has ended the registrations. No worker runs then. */
  boolean isComplete() {
    return complete;
  }

  @Override
  public boolean isNeeded() {
    return !stopped && watcher.stop().isEmpty();
  }

  /**
   * Hands the workers to their threads.
   *
   * @param inline receives the result of each worker that the executor has run on this thread
   */
  void launch(BiConsumer<String, StoredPayload> inline) {
    if (!isNeeded()) {
      return;
    }
    List<Turn> turns = workers.stream().map(it -> turnOf(it, inline)).toList();
    if (executor.isEmpty()) {
      starts.startAll(workers.subList(0, lanes));
    }
    submitter = Thread.currentThread();
    try {
      // If there is room for all workers, each is a task of its own for the executor.
      Queue<Turn> shared = new ConcurrentLinkedQueue<>(turns);
      for (Turn turn : turns.subList(0, lanes)) {
        startLane(lanes < turns.size() ? shared : new ConcurrentLinkedQueue<>(List.of(turn)));
      }
    } finally {
      submitter = null;
    }
    if (callbackFailure instanceof RuntimeException exception) {
      throw exception;
    } else if (callbackFailure instanceof Error error) {
      throw error;
    }
  }

  /** Starts a lane. If the executor rejects it, the next worker fails, and it is tried again. */
  private void startLane(Queue<Turn> queue) {
    Executor threads = executor.orElse(lane -> Threads.child("agent-sync-fan-out", lane).start());
    while (!queue.isEmpty() && isNeeded()) {
      try {
        threads.execute(() -> runLane(queue));
        return;
      } catch (RuntimeException rejected) {
        if (Thread.currentThread().isInterrupted()) {
          interruptLead();
          return;
        }
        Turn turn = queue.poll();
        if (turn != null) {
          unlessTaken(turn.worker(), () -> turn.worker().fail(rejected));
        }
      }
    }
  }

  /** Takes a worker only once it has a thread, so that the order holds with any executor. */
  private void runLane(Queue<Turn> queue) {
    Turn turn = queue.poll();
    while (turn != null && turn.worker().occupy(turn.run(), () -> startLane(queue))) {
      turn = isNeeded() ? queue.poll() : null;
      if (turn != null) {
        // An interrupt was meant for the block that has just ended.
        Thread.interrupted();
      }
    }
  }

  private Turn turnOf(FanOutWorker worker, BiConsumer<String, StoredPayload> inline) {
    List<StoredPayload> ranInline = new ArrayList<>();
    Runnable run =
        inCallersContext(
            worker,
            () -> {
              if (Thread.currentThread().equals(submitter)) {
                run(worker, this::interruptLead).ifPresent(ranInline::add);
              } else {
                run(worker, () -> {});
              }
            });
    return new Turn(
        worker,
        () -> {
          run.run();
          try {
            ranInline.forEach(result -> inline.accept(worker.name, result));
          } catch (RuntimeException | Error e) {
            // Thrown through the executor, it would look like a rejection.
            callbackFailure = e;
            stop();
          }
        });
  }

  /** Captures the context of this thread for a worker's run, including its delivery and its log. */
  private Runnable inCallersContext(FanOutWorker worker, Runnable run) {
    Runnable decorated = ResumedJobs.carriedInto(run);
    for (UnaryOperator<Runnable> decorator : decorators.reversed()) {
      decorated = InternalModel.require("result of a worker decorator", decorator.apply(decorated));
    }
    Runnable outermost = decorated;
    return LogContext.ofThisThread().around(() -> runDecorated(worker, outermost));
  }

  /** A faulty decorator must not leave the lead waiting for a worker that will never run. */
  private void runDecorated(FanOutWorker worker, Runnable decorated) {
    try {
      decorated.run();
    } catch (RuntimeException | Error e) {
      if (!unlessTaken(worker, () -> worker.fail(e))) {
        LOG.warn(
            "The decorator of worker {} threw an exception after the worker had ended.",
            worker.inLog(),
            e);
      }
    }
    unlessTaken(
        worker,
        () ->
            worker.skip(
                StoredFailure.own(
                    FanOutWorker.notStarted("its decorator returned without running it"))));
  }

  /** Ends a worker that has not been run or dropped, and returns whether that was so. */
  private boolean unlessTaken(FanOutWorker worker, Runnable end) {
    boolean taken = worker.take();
    if (taken) {
      end.run();
      finish(worker);
    }
    return taken;
  }

  /** An interrupt of the thread that is submitting the workers is meant for the lead. */
  private void interruptLead() {
    leadInterrupted = true;
    stop();
  }

  boolean wasLeadInterrupted() {
    return leadInterrupted;
  }

  private Optional<StoredPayload> run(FanOutWorker worker, Runnable onInterrupt) {
    Run admitted = running.admit(parent).orElse(null);
    if (admitted == null) {
      // It stays registered until the team ends, so that the lead does not count it as lost.
      worker.stop();
      return Optional.empty();
    }
    try (admitted) {
      return runAdmitted(worker, onInterrupt);
    }
  }

  private Optional<StoredPayload> runAdmitted(FanOutWorker worker, Runnable onInterrupt) {
    if (!worker.take()) {
      return Optional.empty();
    }
    try {
      Optional<StoredFailure> reason = results.reasonNotToStart();
      if (reason.isPresent()) {
        worker.skip(reason.get());
        skipQueued(reason.get());
        return Optional.empty();
      }
      return starts.start(worker) ? worker.run(onInterrupt) : Optional.empty();
    } catch (CompletionException notStarted) {
      worker.fail(FutureResults.unwrap(notStarted));
      return Optional.empty();
    } finally {
      finish(worker);
    }
  }

  private void skipQueued(StoredFailure reason) {
    List<FanOutWorker> skipped = workers.stream().filter(FanOutWorker::take).toList();
    FanOutWorker.skipAll(skipped, reason);
    skipped.forEach(this::finish);
  }

  private void finish(FanOutWorker worker) {
    worker.done.complete(true);
    releases.releaseSoon(worker);
  }

  /** Interrupts the running workers and drops the queued ones, without blocking. */
  void stop() {
    stopped = true;
    workers.forEach(FanOutWorker::stop);
  }

  /**
   * Stops the workers and frees all names, so that the next attempt need not wait for a block that
   * ignores its interrupt. Such a block can still deliver its result.
   */
  void end() {
    if (!ended) {
      stop();
      watcher.close();
      awaitWrites();
      if (storeIsFailing.getAsBoolean()) {
        // Each withdrawal would wait for the store.
        GatherOwner.CHORES.execute(() -> WorkerReleases.withdrawWaits(workers));
      } else {
        WorkerReleases.withdrawWaits(workers);
      }
      releases.release(workers, lead);
      ended = true;
    }
  }

  /** Waits for the workers that are starting or delivering. */
  void awaitWrites() {
    await(it -> !it.isInBlock(), Ticker.SYSTEM.nanos() + TO_DELIVER.toNanos());
  }

  /**
   * Waits until the matching workers are done, but not while the store is failing. They then keep
   * retrying their deliveries in the background (SP-12).
   *
   * @param end when to give up, by {@link Ticker#SYSTEM}
   */
  void await(Predicate<FanOutWorker> which, long end) {
    CompletableFuture<?> done =
        CompletableFuture.allOf(
            workers.stream().filter(which).map(it -> it.done).toArray(CompletableFuture<?>[]::new));
    while (!done.isDone() && end - Ticker.SYSTEM.nanos() > 0 && !storeIsFailing.getAsBoolean()) {
      Threads.await(STEP_NANOS, done);
    }
  }

  boolean isRunningAt(String id) {
    return gatherId.equals(id) && lead.isPresent() && !ended;
  }

  /** Returns whether there is nothing left to stop or to wait for. */
  boolean isOver() {
    return ended && workers.stream().allMatch(it -> it.done.isDone());
  }

  Stream<Throwable> exceptions() {
    return workers.stream().flatMap(it -> it.thrown().stream());
  }
}
