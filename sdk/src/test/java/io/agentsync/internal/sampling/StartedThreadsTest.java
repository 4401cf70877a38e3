package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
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
  void onlyTheVirtualThreadsAreKnownByTheirIds() {
    Runnable end = started.followCallingThread();
    Thread virtual = Thread.ofVirtual().unstarted(() -> {});
    Thread platform = new Thread("platform");
    end.run();

    assertThat(started.virtual.ids()).contains(Set.of(virtual.threadId()));
    assertThat(started.among(List.of(virtual, platform))).containsExactly(platform);
  }

  @Test
  @Timeout(60)
  void aVirtualThreadIsForgottenAfterItsEnd() throws InterruptedException {
    Runnable end = started.followCallingThread();
    Thread virtual = Thread.startVirtualThread(() -> {});
    end.run();
    virtual.join();

    while (!started.virtual.isEmpty()) {
      System.gc();
      Thread.sleep(10);
    }
    assertThat(started.virtual.ids()).contains(Set.of());
  }

  @Test
  void tooManyVirtualThreadsAreNotListed() {
    Runnable end = started.followCallingThread();
    List<Thread> threads =
        Stream.generate(() -> Thread.ofVirtual().unstarted(() -> {}))
            .limit(FullDumps.MOST_THREADS + 1)
            .toList();
    end.run();

    try {
      assertThat(started.virtual.ids()).isEmpty();
    } finally {
      Reference.reachabilityFence(threads);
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
