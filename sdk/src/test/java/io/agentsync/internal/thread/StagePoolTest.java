package io.agentsync.internal.thread;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.session.PrintedWarnings;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test ends each tick by hand. */
@Timeout(60)
class StagePoolTest {
  private static final int LIMIT = 100;

  private final Queue<Runnable> checks = new ConcurrentLinkedQueue<>();
  private final StagePool pool = new StagePool(LIMIT, checks::add);
  private final Semaphore started = new Semaphore(0);
  private final CountDownLatch release = new CountDownLatch(1);
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

  @AfterEach
  void releaseAll() {
    release.countDown();
  }

  @Test
  void blockedTasksDoubleTheThreadsInEachTick() throws Exception {
    submitBlocking(64);
    started.acquire();

    growBy(1, 2, 4, 8, 16, 32);

    assertThat(threads).hasSize(64);
  }

  @Test
  void ticksThatComeBeforeTheNewThreadsHaveStartedAddNoMore() throws Exception {
    long before = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount();
    // Holding the pool's lock keeps its threads back, as a busy machine does.
    synchronized (pool) {
      submitBlocking(10);
      for (int tick = 0; tick < 20 && !checks.isEmpty(); tick++) {
        checks.remove().run();
      }
    }
    started.acquire(10);

    // A few threads of other pools may have started meanwhile.
    assertThat(ManagementFactory.getThreadMXBean().getTotalStartedThreadCount() - before)
        .isLessThan(30);
  }

  @Test
  void aQueueThatMovesQuicklyGetsNoThread() throws Exception {
    Semaphore turns = new Semaphore(0);
    for (int i = 0; i < 1000; i++) {
      pool.execute(() -> run(turns::acquireUninterruptibly));
    }
    started.acquire();

    for (int tick = 0; tick < 9; tick++) {
      turns.release(100);
      started.acquire(100);
      checks.remove().run();
    }
    turns.release(100);
    started.acquire(99);

    assertThat(threads).hasSize(1);
  }

  @Test
  void aboveTheLimitTasksQueue_andRunLater() throws Exception {
    submitBlocking(LIMIT + 5);
    started.acquire();
    growBy(1, 2, 4, 8, 16, 32, 36, 0, 0);

    release.countDown();
    started.acquire(5);

    assertThat(threads).hasSize(LIMIT);
  }

  @Test
  void theLimitIsWarnedOfOnce() throws Exception {
    assertThat(PrintedWarnings.outputOf(StagePoolTest.class).lines())
        .filteredOn(it -> it.startsWith("WARN"))
        .singleElement()
        .asString()
        .startsWith("WARN 100 stages of agent-sync's futures are running, which is the limit.");
  }

  /** Keeps a pool at its limit for three ticks. */
  public static void main(String[] args) throws Exception {
    StagePoolTest test = new StagePoolTest();
    test.submitBlocking(LIMIT + 5);
    test.started.acquire();
    test.growBy(1, 2, 4, 8, 16, 32, 36, 0, 0, 0);
  }

  @Test
  void anInterruptDoesNotReachTheNextTask() throws Exception {
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    submitBlocking(1);
    pool.execute(() -> Thread.currentThread().interrupt());
    pool.execute(() -> interrupted.complete(Thread.currentThread().isInterrupted()));

    release.countDown();

    assertThat(interrupted.get()).isFalse();
  }

  @Test
  void aStageLosesItsThreadWhenItIsOver() throws Exception {
    CompletableFuture<StagePool.Stage> first = new CompletableFuture<>();
    CompletableFuture<Boolean> hasThread = new CompletableFuture<>();
    submitBlocking(1);
    pool.execute(() -> first.complete(StagePool.current().orElseThrow()));
    pool.execute(() -> hasThread.complete(first.join().thread().isPresent()));

    release.countDown();

    assertThat(hasThread.get()).isFalse();
  }

  private void growBy(Integer... steps) throws InterruptedException {
    for (int more : List.of(steps)) {
      checks.remove().run();
      started.acquire(more);
    }
  }

  private void submitBlocking(int tasks) {
    for (int i = 0; i < tasks; i++) {
      pool.execute(() -> run(() -> Threads.uninterruptibly(Long.MAX_VALUE, release::await)));
    }
  }

  private void run(Runnable work) {
    threads.add(Thread.currentThread());
    started.release();
    work.run();
  }
}
