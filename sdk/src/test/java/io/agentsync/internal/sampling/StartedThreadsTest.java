package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses real threads, because the class relies on how the JDK numbers them. */
class StartedThreadsTest {

  private final StartedThreads started = new StartedThreads();
  private final ExecutorService pool = Executors.newSingleThreadExecutor();

  @AfterEach
  void endPool() {
    pool.shutdownNow();
  }

  @Test
  void onlyTheThreadsFromTheAgentsCodeCount() {
    Thread before = new Thread("before");
    Runnable end = started.followCallingThread();
    Thread own = new Thread("own");
    end.run();
    Thread after = new Thread("after");

    assertThat(started.among(List.of(before, own, after))).containsExactly(own);
  }

  @Test
  void aPlatformThreadIsNotTakenForAVirtualOne() {
    Runnable end = started.followCallingThread();
    Thread platform = new Thread("platform");
    end.run();

    assertThat(started.virtual.mayBeAlive()).isFalse();
    assertThat(started.among(List.of(platform))).containsExactly(platform);
  }

  @Test
  @Timeout(60)
  void aVirtualThreadIsForgottenOnlyAfterItsEnd() throws InterruptedException {
    Semaphore finish = new Semaphore(0);
    Runnable end = started.followCallingThread();
    Thread virtual = Thread.startVirtualThread(finish::acquireUninterruptibly);
    end.run();
    System.gc();
    assertThat(started.virtual.mayBeAlive()).isTrue();

    finish.release();
    virtual.join();

    while (started.virtual.mayBeAlive()) {
      System.gc();
      Thread.sleep(10);
    }
  }

  @Test
  void aThreadOfSuchAThreadCounts() throws Exception {
    Runnable end = started.followCallingThread();
    Thread grandchild = pool.submit(() -> new Thread("grandchild")).get();
    end.run();

    assertThat(started.among(List.of(grandchild))).containsExactly(grandchild);
  }

  @Test
  void aThreadThatAnotherThreadStartsMeanwhileDoesNotCount() throws Exception {
    pool.submit(() -> {}).get();
    Runnable end = started.followCallingThread();
    Thread own = new Thread("own");
    Thread foreign = pool.submit(() -> new Thread("foreign")).get();
    end.run();

    assertThat(started.among(List.of(own, foreign))).containsExactly(own);
  }

  @Test
  void anAgentInsideAnotherKeepsItsThreadsToItself() {
    Runnable end = started.followCallingThread();
    Runnable endOfInner = new StartedThreads().followCallingThread();
    Thread ofInner = new Thread("inner");
    endOfInner.run();
    Thread own = new Thread("own");
    end.run();

    assertThat(started.among(List.of(ofInner, own))).containsExactly(own);
  }

  @Test
  void amongManyThreadsOnlyTheOldOnesThatAreAliveAreRemembered() throws Exception {
    Runnable end = started.followCallingThread();
    Thread alive = pool.submit(Thread::currentThread).get();
    Thread old = new Thread("old");
    for (int i = 0; i < 5_000; i++) {
      var _ = new Thread("short");
    }
    end.run();

    assertThat(started.among(List.of(alive, old))).containsExactly(alive);
  }
}
