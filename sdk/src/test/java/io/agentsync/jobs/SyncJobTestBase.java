package io.agentsync.jobs;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.internal.session.worker.SyncPointWorker;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.ManualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;

/** A job in memory, with a clock that only the test advances. */
public abstract class SyncJobTestBase {

  protected static final List<String> ABC = List.of("a", "b", "c");

  protected final ManualTime time = new ManualTime();
  protected final AgentSynchronizer sync =
      AgentSynchronizer.builder().store("memory://" + UUID.randomUUID()).time(time).build();
  protected final SyncJob job = sync.job("j");
  protected final ExecutorService oneThread = Executors.newSingleThreadExecutor();
  protected final List<String> ran = new CopyOnWriteArrayList<>();
  protected final Semaphore started = new Semaphore(0);
  protected final Semaphore interrupted = new Semaphore(0);

  @AfterEach
  void close() {
    job.close();
    sync.close();
    oneThread.shutdownNow();
  }

  /** Advances the clock and polls every wait, which would otherwise take up to a second. */
  protected void advanceAndPoll(Duration duration) {
    time.advance(duration);
    Contexts.of(sync).handle().session().workers.all().values().forEach(SyncPointWorker::poll);
  }

  protected FanOut<String, String> fanOut(FanOut.Worker<String, String> worker) {
    return job.fanOut("g", ABC, String.class, worker);
  }

  protected String echo(Agent me, String input) {
    ran.add(input);
    return input;
  }

  /** Blocks until it is interrupted, and then throws something else, with the flag set. */
  protected String hang(Agent me, String input) throws IOException {
    ran.add(input);
    awaitInterrupt();
    throw new IOException("connection closed");
  }

  protected void awaitInterrupt() {
    started.release();
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      interrupted.release();
    }
  }

  @SuppressWarnings("DoNotCallSuggester") // It stands in for a worker.
  protected static String broken() throws IOException {
    throw new IOException("no sources");
  }

  protected GatherStatus status() {
    return sync.job("j").synchronizer().gathers().status("g").orElseThrow();
  }

  protected void drain() throws Exception {
    oneThread.submit(() -> {}).get();
  }
}
