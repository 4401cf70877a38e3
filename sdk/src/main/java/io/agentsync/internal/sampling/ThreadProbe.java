package io.agentsync.internal.sampling;

import java.util.Map;
import java.util.Set;

/** What the JVM can tell about its threads. */
interface ThreadProbe {

  /** The result of a measurement that the JVM does not provide. */
  long UNKNOWN = -1;

  /** Returns the CPU time that a thread has used, without pausing the thread. */
  long cpuNanos(Thread thread);

  /** Returns the total time for which garbage collection has paused the JVM. */
  long gcMillis();

  /** Dumps all the given threads in one pause, and omits those that have ended. */
  Map<Thread, ThreadDump> dump(Set<Thread> threads);
}
