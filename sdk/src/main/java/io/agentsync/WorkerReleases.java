package io.agentsync;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.AgentSyncException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deregisters the agents of a fan-out. Workers that finish at about the same time share a write.
 */
final class WorkerReleases {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerReleases.class);

  /** This delays only the registry. The worker has delivered by then. */
  private static final long DELAY_MILLIS = 250;

  private static final ScheduledExecutorService TIMER = Threads.scheduler("agent-sync-releases");

  private final BlockingQueue<FanOutWorker> finished = new LinkedBlockingQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final ReentrantLock writing = new ReentrantLock();
  private boolean leadReleased;

  void releaseSoon(FanOutWorker worker) {
    finished.add(worker);
    if (scheduled.compareAndSet(false, true)) {
      var unused = TIMER.schedule(this::releaseFinished, DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void releaseFinished() {
    scheduled.set(false);
    List<FanOutWorker> batch = new ArrayList<>();
    finished.drainTo(batch);
    release(batch, Optional.empty());
  }

  /** Returns once the names are free. A failure of the store must not cost the lead its outcome. */
  void release(List<FanOutWorker> workers, Optional<AgentLease> lead) {
    // Withdrawing a wait can run the caller's code, so it comes before the lock.
    workers.forEach(it -> it.joined.waits.close());
    Map<AgentLease, Optional<AgentFailure>> leases = new LinkedHashMap<>();
    writing.lock();
    try {
      for (FanOutWorker worker : workers) {
        if (worker.joined.detach()) {
          leases.put(worker.lease, worker.failure());
        }
      }
      if (lead.isPresent() && !leadReleased) {
        leadReleased = true;
        leases.put(lead.get(), Optional.empty());
      }
      AgentLease.deregisterAll(leases);
    } catch (AgentSyncException e) {
      LOG.warn(
          "The agents of a fan-out could not be deregistered, so they will be reported as DEAD when this process ends.",
          e);
    } finally {
      leases.keySet().forEach(AgentLease::close);
      writing.unlock();
    }
  }
}
