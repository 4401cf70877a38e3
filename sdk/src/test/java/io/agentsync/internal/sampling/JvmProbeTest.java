package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Semaphore;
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
}
