package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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
        Set.of(
            Thread.startVirtualThread(contend),
            Thread.startVirtualThread(contend),
            Thread.ofPlatform().start(contend));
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

  @Test
  @Timeout(60)
  void aCarrierIsNamedAfterItsVirtualThread() throws InterruptedException {
    Thread virtual =
        Thread.ofVirtual()
            .name("embedder")
            .start(() -> {
              while (!Thread.interrupted()) {
                Thread.onSpinWait();
              }
            });
    JvmProbe probe = new JvmProbe();
    List<ThreadRef> running;
    try {
      do {
        Thread.sleep(5);
        running = probe.applicationThreads().stream().map(probe::runningOn).toList();
      } while (running.stream().noneMatch(it -> it.id() == virtual.threadId()));
    } finally {
      virtual.interrupt();
    }

    assertThat(running).contains(new ThreadRef(virtual.threadId(), "embedder"));
  }
}
