package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.admin.ServiceHealth;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.GatherStatus;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** At a shutdown, running workers deliver, and nothing more starts (JOB-11). */
@Timeout(60)
class DrainTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final List<String> ABC = List.of("a", "b", "c");

  private final String store = "memory://" + UUID.randomUUID();
  private final AgentSynchronizer observer = AgentSynchronizer.open(store);
  private final ExecutorService callers = Executors.newCachedThreadPool();
  private final ExecutorService oneThread = Executors.newSingleThreadExecutor();
  private final List<String> ran = new CopyOnWriteArrayList<>();
  private final Semaphore started = new Semaphore(0);
  private final CountDownLatch mayReturn = new CountDownLatch(1);
  private AgentSynchronizer sync = withGrace(HOUR);

  private AgentSynchronizer withGrace(Duration grace) {
    return AgentSynchronizer.builder().store(store).timeout(HOUR).shutdownGrace(grace).build();
  }

  @AfterEach
  void close() {
    sync.close();
    observer.close();
    callers.shutdownNow();
    oneThread.shutdownNow();
  }

  private String call(Agent me, String input) throws InterruptedException {
    ran.add(input);
    started.release();
    mayReturn.await();
    return input;
  }

  private Object fanOut(SyncJob job) throws InterruptedException {
    return job.fanOut("g", ABC, String.class, this::call).on(oneThread).await();
  }

  private Future<?> inBackground(Work work) throws InterruptedException {
    Future<?> caller =
        callers.submit(() -> {
          try (SyncJob job = sync.job("j")) {
            return job.resume(lead -> work.in(job));
          }
        });
    started.acquire();
    return caller;
  }

  private interface Work {
    Object in(SyncJob job) throws InterruptedException;
  }

  private void drainWhileTheCallIsRunning() throws Exception {
    Future<?> drain = callers.submit(() -> InternalAccess.drainWorkers(sync));
    while (!Contexts.of(sync).handle().workers().isDraining()) {
      Thread.sleep(1);
    }
    mayReturn.countDown();
    drain.get();
  }

  private GatherStatus status(String gather) {
    return observer.job("j").synchronizer().gathers().status(gather).orElseThrow();
  }

  @Test
  void job11_theRunningWorkerDelivers_andTheQueuedOnesDoNotStart() throws Exception {
    Future<?> caller = inBackground(this::fanOut);

    drainWhileTheCallIsRunning();

    assertThatThrownBy(caller::get).hasMessageContaining("shutting down");
    assertThat(ran).containsExactly("a");
    assertThat(status("g").succeeded()).hasSize(1);
  }

  @Test
  void job11_nobodyIsBlamed() throws Exception {
    Future<?> caller = inBackground(this::fanOut);

    drainWhileTheCallIsRunning();

    assertThatThrownBy(caller::get).hasCauseInstanceOf(AgentSyncException.class);
    assertThat(status("g").failures()).isEmpty();
    assertThat(ServiceHealth.read(InternalAccess.admin(observer), HOUR).failures()).isEmpty();
  }

  @Test
  void job11_aWorkerWhoseNestedFanOutCannotFinish_isNotWaitedFor() throws Exception {
    var _ = inBackground(job -> job.step("outer", 1, Object.class, HOUR, (me, in) -> fanOut(job)));

    drainWhileTheCallIsRunning();

    assertThat(status("g").succeeded()).hasSize(1);
    assertThat(status("outer").failures()).isEmpty();
  }

  @Test
  void job11_aWorkerInsideDeliverIsWaitedFor() throws Exception {
    var _ = inBackground(job -> job.agent("w").deliver("g", me -> call(me, "a")));

    drainWhileTheCallIsRunning();

    assertThat(status("g").succeeded()).containsExactly("w");
  }

  @Test
  void job11_afterADrain_noWorkStarts() throws Exception {
    SyncJob job = sync.job("j");
    job.resume(lead -> "opens the session");
    InternalAccess.drainWorkers(sync);

    assertThatThrownBy(() -> job.resume(lead -> ran.add("block")))
        .hasMessageContaining("shutting down");
    assertThatThrownBy(() -> job.agent("w").deliver("h", me -> ran.add("w")))
        .hasMessageContaining("shutting down");
    assertThatThrownBy(() -> fanOut(job)).hasMessageContaining("shutting down");
    assertThat(ran).isEmpty();
  }

  @Test
  void job11_aWorkerThatOutlastsTheGracePeriodIsStopped() throws Exception {
    sync.close();
    sync = withGrace(Duration.ofMillis(1));
    Future<?> caller = inBackground(this::fanOut);

    InternalAccess.drainWorkers(sync);

    assertThatThrownBy(caller::get).hasMessageContaining("shutting down");
    assertThat(status("g").failures()).isEmpty();
  }

  @Test
  void anOrdinaryCloseDoesNotWaitForWorkers() throws Exception {
    Future<?> caller = inBackground(this::fanOut);

    sync.close();

    assertThatThrownBy(caller::get).hasMessageContaining("was stopped");
    assertThat(status("g").succeeded()).isEmpty();
  }
}
