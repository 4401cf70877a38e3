package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Inspects real threads. */
class JvmProbeTest {

  @Test
  void theThreadsOfTheJvmAndOfThisLibraryAreNotTheApplications() {
    Semaphore end = new Semaphore(0);
    new Thread(end::acquireUninterruptibly, "embedder").start();
    new Thread(end::acquireUninterruptibly, "agent-sync-example").start();
    try {
      assertThat(new JvmProbe().applicationThreads())
          .extracting(Thread::getName)
          .contains("embedder")
          .doesNotContain("agent-sync-example", "Reference Handler");
    } finally {
      end.release(2);
    }
  }

  @Test
  void busyLocksAreNoDeadlock() throws InterruptedException {
    List<ReentrantLock> locks = List.of(new ReentrantLock(true), new ReentrantLock(true));
    Runnable contend =
        () -> {
          for (int i = 0; !Thread.interrupted(); i++) {
            ReentrantLock lock = locks.get(i % 2);
            lock.lock();
            try {
              LockSupport.parkNanos(10_000);
            } finally {
              lock.unlock();
            }
          }
        };
    Set<Thread> threads =
        Stream.of(Thread.ofVirtual().name("a"), Thread.ofVirtual().name("b"), Thread.ofPlatform())
            .map(it -> it.start(contend))
            .collect(Collectors.toSet());
    JvmProbe probe = new JvmProbe();
    try {
      for (int i = 0; i < 200; i++) {
        assertThat(probe.dump(threads).values()).noneMatch(ThreadDump::deadlocked);
      }
    } finally {
      for (Thread thread : threads) {
        thread.interrupt();
        thread.join();
      }
    }
  }
}
