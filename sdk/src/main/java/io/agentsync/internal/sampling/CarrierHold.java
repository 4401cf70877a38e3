package io.agentsync.internal.sampling;

import io.agentsync.internal.thread.Threads;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Keeps the application's virtual threads from running, by occupying every carrier with a virtual
 * thread of our own. Platform threads continue.
 *
 * <p>Java 25 can crash if a virtual thread gets or leaves a carrier while a {@link FullDump} reads
 * it (JDK-8364343). Beside eight threads that sleep in a loop, a thousand dumps are enough for
 * that.
 */
final class CarrierHold implements AutoCloseable {

  private static final long TO_OCCUPY_NANOS = Duration.ofMillis(200).toNanos();

  private final CountDownLatch released = new CountDownLatch(1);

  /** Returns whether no virtual thread is running at this moment. */
  static boolean areCarriersIdle() {
    return busyCarriers() == 0;
  }

  /** Returns whether no other virtual thread can run, until this object is closed. */
  boolean occupyAll() {
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int carriers = scheduler.getParallelism();
    CountDownLatch occupied = new CountDownLatch(carriers);
    Thread.Builder holders =
        Thread.ofVirtual().name("agent-sync-hold").inheritInheritableThreadLocals(false);
    for (int i = 0; i < carriers; i++) {
      holders.start(() -> occupy(occupied));
    }
    // There are extra carriers while a virtual thread is blocked on a file or a pipe.
    return Threads.uninterruptibly(TO_OCCUPY_NANOS, occupied::await)
        && scheduler.getMountedVirtualThreadCount() == carriers
        && busyCarriers() == carriers;
  }

  /** The JVM calls a stack walker's function from native code, which pins the thread. */
  private void occupy(CountDownLatch occupied) {
    var _ =
        StackWalker.getInstance()
            .walk(any -> {
              occupied.countDown();
              return Threads.uninterruptibly(Long.MAX_VALUE, released::await);
            });
  }

  /** An idle thread of a pool is parked on that pool. */
  private static long busyCarriers() {
    return new JvmProbe()
        .applicationThreads().stream()
            .filter(ThreadProbe::isCarrier)
            .filter(it -> !(LockSupport.getBlocker(it) instanceof ForkJoinPool))
            .count();
  }

  @Override
  public void close() {
    released.countDown();
  }
}
