package io.agentsync;

import io.agentsync.admin.Courier;
import io.agentsync.internal.session.AgentLease;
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
 */
final class WorkerStarts {

  /** How long the first workers wait for an executor to start the others, to save round trips. */
  private static final long FOR_OTHERS_NANOS = Duration.ofMillis(10).toNanos();

  private final Need need;
  private final BlockingQueue<FanOutWorker> ready = new LinkedBlockingQueue<>();
  private final CountDownLatch allReady;
  private final AtomicReference<@Nullable CompletableFuture<Boolean>> writing =
      new AtomicReference<>();
  private boolean waitsForOthers;

  WorkerStarts(Gathers gathers, Need need, int workers) {
    this.need = need;
    this.allReady = new CountDownLatch(workers);
    this.waitsForOthers = !gathers.shared.store.onOneMachine();
  }

  /** Starts workers that have never been queued. */
  void startAll(List<FanOutWorker> workers) {
    List<Delivery> receipts =
        Courier.startAll(workers.stream().map(FanOutWorker::courier).toList());
    for (int i = 0; i < workers.size(); i++) {
      workers.get(i).start.complete(receipts.get(i).status() == Delivery.Status.RECORDED);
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
      if (need.isNeeded()) {
        AgentLease.updateAll(
            batch.stream().map(it -> it.lease).toList(), AgentStatus.ACTIVE, "started");
        startAll(batch);
      } else {
        batch.forEach(it -> it.start.complete(false));
      }
    } catch (RuntimeException | Error e) {
      batch.forEach(it -> it.start.completeExceptionally(e));
    }
  }
}
