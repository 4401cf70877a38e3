package io.agentsync.internal.sampling;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the JVM can tell about its threads. */
interface ThreadProbe {

  /** The result of a measurement that the JVM does not provide. */
  long UNKNOWN = -1;

  /** Returns the CPU time that a thread has used, without pausing the thread. */
  long cpuNanos(Thread thread);

  /** Returns the total time for which garbage collection has paused the JVM. */
  long gcMillis();

  /** Lists the platform threads, except the JVM's and this library's, without pausing them. */
  default List<Thread> applicationThreads() {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    ThreadGroup system = group;
    // The extra room is for threads that start meanwhile.
    Thread[] threads = new Thread[system.activeCount() * 2];
    return Arrays.stream(threads, 0, system.enumerate(threads))
        .filter(it -> !system.equals(it.getThreadGroup()))
        .filter(it -> !it.getName().startsWith("agent-sync-"))
        .toList();
  }

  /**
   * Returns whether a thread runs virtual threads. It must not be dumped, because asking {@code
   * ThreadMXBean} about it can crash the JVM (JDK-8392031).
   */
  static boolean isCarrier(Thread thread) {
    return thread.getClass().getName().equals("jdk.internal.misc.CarrierThread");
  }

  /** Dumps all the given threads in one pause, and omits those that have ended. */
  Map<Thread, ThreadDump> dump(Set<Thread> threads);

  /** Returns the IDs of all threads that are working, virtual ones included, if that is known. */
  Optional<Set<Long>> workingThreads();
}
