package io.agentsync;

import io.agentsync.admin.FailureLog;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.model.Delivery;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One worker of a fan-out. Its thread can be interrupted only while it runs the block (JOB-6). */
final class FanOutWorker {

  private static final Logger LOG = LoggerFactory.getLogger(FanOutWorker.class);

  /** The work for one input. */
  interface Task {
    @Nullable Object call(Agent me) throws Exception;
  }

  final String name;
  final AgentLease lease;
  final JoinedAgent joined;

  /** Completes with whether the worker is to run, once its start has been recorded. */
  final CompletableFuture<Boolean> start = new CompletableFuture<>();

  /** Completes when the worker's thread has nothing left to write to the gather. */
  final CompletableFuture<Boolean> done = new CompletableFuture<>();

  private final AgentSynchronizer synchronizer;
  private final WorkerBlock block;
  private final Task task;
  private final AtomicBoolean taken = new AtomicBoolean();
  private volatile Optional<Throwable> thrown = Optional.empty();
  private volatile boolean interruptedByOthers;
  private @Nullable Thread thread;
  private boolean interrupted;

  FanOutWorker(
      AgentSynchronizer synchronizer,
      String gatherId,
      String name,
      AgentLease lease,
      Need need,
      Task task) {
    this.synchronizer = synchronizer;
    this.name = name;
    this.lease = lease;
    this.task = task;
    this.joined = new JoinedAgent(synchronizer, name, lease, need);
    this.block = new WorkerBlock(synchronizer.gathers(), gatherId, name, need, this::judge);
  }

  /** Returns true for the one caller that may run, fail or drop this worker. */
  boolean take() {
    return taken.compareAndSet(false, true);
  }

  /**
   * Runs the block and delivers its outcome. Returns the result if it counts.
   *
   * @param onInterrupt runs before the delivery, if other code has interrupted the block
   */
  Optional<Object> run(Runnable onInterrupt) {
    AtomicReference<@Nullable Object> result = new AtomicReference<>();
    boolean counts =
        deliver(
            () -> {
              result.set(callBlock(onInterrupt));
              return result.get();
            });
    if (interruptedByOthers) {
      Thread.currentThread().interrupt();
    }
    return counts ? Optional.ofNullable(result.get()) : Optional.empty();
  }

  /** Delivers the reason why the block could not be started. */
  void fail(Throwable reason) {
    deliver(
        () -> {
          throw new CompletionException(reason);
        });
  }

  private boolean deliver(WorkerBlock.Work<?> work) {
    try {
      return block.runStarted(work).status() == Delivery.Status.RECORDED;
    } catch (Throwable e) {
      // The lead reports it. Rethrown, it would only end a thread of the executor.
      if (judge(e).isEmpty()) {
        LOG.debug("Worker {} was stopped.", name, e);
      } else if (!FailureLog.has(e)) {
        FailureLog.log(block.gatherId(), name, e);
      }
      return false;
    } finally {
      joined.delivered.complete(true);
    }
  }

  private @Nullable Object callBlock(Runnable onInterrupt) throws Exception {
    synchronizer.beginAnew(name);
    if (!enter()) {
      return null;
    }
    try {
      return FutureResults.await(task.call(new Agent(synchronizer, name, Set.of(), joined)));
    } catch (Exception e) {
      if (Failures.isInterrupt(e)) {
        Thread.currentThread().interrupt();
      }
      throw e;
    } finally {
      leave();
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
    lease.beginSampling();
    lease.pinThread();
    return true;
  }

  /** Clears the interrupt flag, which would end the retries of the delivery. */
  private synchronized void leave() {
    thread = null;
    interruptedByOthers = Thread.interrupted() && !interrupted;
    if (!interrupted) {
      lease.endSampling();
    }
  }

  /** Drops the worker if it is queued, and interrupts it if it is in its block. */
  synchronized void stop() {
    if (take()) {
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

  /** No launcher restarts this worker, so an interrupt by other code is a failure too. */
  private Optional<AgentFailure> judge(Throwable e) {
    if (!joined.wasStopped(e)) {
      thrown = Optional.of(FutureResults.unwrap(e));
    }
    return failure();
  }

  /** Returns the exception with which the worker has failed, unless it was stopped. */
  Optional<Throwable> thrown() {
    return thrown;
  }

  Optional<AgentFailure> failure() {
    return thrown.map(it -> Failures.ofBlock(it, synchronizer.run()));
  }
}
