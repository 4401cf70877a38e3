package io.agentsync.internal.job;

import io.agentsync.internal.agent.Need;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.delivery.DelayedWrites;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Records the starts of a fan-out's workers. Those that get a thread together share their writes.
 * No worker starts while the store is full or failing, because its result could not be stored
 * either.
 */
final class WorkerStarts {

  /** How long the first workers wait for an executor to start the others, to save round trips. */
  private static final long FOR_OTHERS_NANOS = Duration.ofMillis(10).toNanos();

  private static final Duration NEED_POLL = Duration.ofMillis(100);

  private final Need need;
  private final DelayedWrites delays;
  private final BlockingQueue<FanOutWorker> ready = new LinkedBlockingQueue<>();
  private final CountDownLatch allReady;
  private final AtomicReference<@Nullable CompletableFuture<Boolean>> writing =
      new AtomicReference<>();
  private boolean waitsForOthers;

  WorkerStarts(ScopeContext context, Need need, int workers, DelayedWrites delays) {
    this.delays = delays;
    this.need = need;
    this.allReady = new CountDownLatch(workers);
    this.waitsForOthers = !context.store().onOneMachine();
  }

  /** Starts workers that have never been queued. */
  void startAll(List<FanOutWorker> workers) {
    note(workers, Courier.startAll(couriers(workers)));
  }

  private static List<Courier> couriers(List<FanOutWorker> workers) {
    return workers.stream().map(FanOutWorker::courier).toList();
  }

  /** A worker without a receipt is not to run. */
  private static void note(List<FanOutWorker> workers, List<Delivery> receipts) {
    for (int i = 0; i < workers.size(); i++) {
      workers
          .get(i)
          .start
          .complete(i < receipts.size() && receipts.get(i).status() == Delivery.Status.RECORDED);
    }
  }

  /** Starts a worker if that has not been done, and returns whether it is to run. */
  boolean start(FanOutWorker worker) {
    if (!worker.start.isDone()) {
      ready.add(worker);
      allReady.countDown();
      // A worker that is part of another thread's batch must not wait for the batch after it.
      while (!ready.isEmpty() && !worker.start.isDone()) {
        startBatchOrWait();
      }
    }
    return worker.start.join();
  }

  private void startBatchOrWait() {
    CompletableFuture<Boolean> own = new CompletableFuture<>();
    CompletableFuture<Boolean> other = writing.compareAndExchange(null, own);
    if (other != null) {
      other.join();
      return;
    }
    try {
      startBatch();
    } finally {
      writing.set(null);
      own.complete(true);
    }
  }

  private void startBatch() {
    if (waitsForOthers) {
      waitsForOthers = false;
      Threads.uninterruptibly(FOR_OTHERS_NANOS, allReady::await);
    }
    List<FanOutWorker> batch = new ArrayList<>();
    ready.drainTo(batch);
    try {
      awaitDeliveries();
      if (!batch.isEmpty() && need.isNeeded()) {
        AgentLease.updateAll(
            batch.stream().map(it -> it.lease).toList(), AgentStatus.ACTIVE, "started");
        note(batch, Courier.startAllWhile(need::isNeeded, couriers(batch)));
      } else {
        note(batch, List.of());
      }
    } catch (RuntimeException | Error e) {
      batch.forEach(it -> it.start.completeExceptionally(e));
    }
  }

  private void awaitDeliveries() {
    while (delays.any() && need.isNeeded()) {
      Threads.uninterruptibly(NEED_POLL.toNanos(), delays::awaitNone);
    }
  }
}
