package io.agentsync.internal.sampling;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Collectors;

/**
 * Inspects threads through {@code java.management}. That module is optional, so only this class and
 * the ones that it calls may refer to it.
 */
final class ManagementProbe implements ThreadProbe {

  /** Reaches the bottom of any ordinary stack, and bounds the pause for a runaway recursion. */
  private static final int DEEPEST = 1024;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final List<GarbageCollectorMXBean> collectors =
      ManagementFactory.getGarbageCollectorMXBeans();
  private final FullDumps fullDumps =
      new FullDumps(FullDump::take, this::workOfCarriers, System::nanoTime, ThreadRef::drawId);
  private final LockChains locks = new LockChains(threads, this, fullDumps);

  private ManagementProbe() {}

  /** Returns the interface, so that verifying the caller does not load this class. */
  static ThreadProbe create() {
    return new ManagementProbe();
  }

  @Override
  public long cpuNanos(Thread thread) {
    return threads.isThreadCpuTimeSupported()
        ? threads.getThreadCpuTime(thread.threadId())
        : UNKNOWN;
  }

  @Override
  public long gcMillis() {
    long total = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      // The cycles of ZGC and Shenandoah run alongside the application. Only their pauses count.
      if (!collector.getName().endsWith("Cycles")) {
        total += Math.max(0, collector.getCollectionTime());
      }
    }
    return total;
  }

  @Override
  public Map<Thread, ThreadDump> dump(Set<Thread> wanted) {
    // Reading a virtual thread does not pause the others.
    Map<Thread, ThreadDump> dumps = ThreadDump.ofEach(wanted.stream().filter(Thread::isVirtual));
    List<Thread> platform = wanted.stream().filter(it -> !it.isVirtual()).toList();
    ThreadInfo[] infos =
        threads.getThreadInfo(platform.stream().mapToLong(Thread::threadId).toArray(), DEEPEST);
    for (int i = 0; i < infos.length; i++) {
      if (infos[i] != null) {
        dumps.put(platform.get(i), dumpOf(platform.get(i), infos[i]));
      }
    }
    return locks.follow(dumps);
  }

  private static ThreadDump dumpOf(Thread thread, ThreadInfo info) {
    // The dump calls a thread runnable if a virtual thread holds the monitor that it wants.
    boolean blocked =
        info.getThreadState() == Thread.State.RUNNABLE && thread.getState() == Thread.State.BLOCKED;
    return new ThreadDump(
        ThreadRef.of(thread.threadId(), info.getThreadName()).name(),
        blocked ? Thread.State.BLOCKED : info.getThreadState(),
        List.of(info.getStackTrace()));
  }

  @Override
  public Optional<Set<Long>> workingThreads() {
    // With this setting, a dump leaves out threads that are running.
    return "false".equalsIgnoreCase(System.getProperty("jdk.trackAllThreads"))
        ? Optional.empty()
        : Optional.ofNullable(fullDumps.current(any -> true)).map(FullDump::working);
  }

  private Map<Long, Long> workOfCarriers() {
    return applicationThreads().stream()
        .filter(ThreadProbe::isCarrier)
        .collect(Collectors.toMap(Thread::threadId, this::workOf));
  }

  /** Windows counts CPU time in steps of 16 milliseconds, so the pool's tasks count too. */
  private long workOf(Thread carrier) {
    long cpu = cpuNanos(carrier);
    return cpu != UNKNOWN && carrier instanceof ForkJoinWorkerThread worker
        ? cpu + worker.getPool().getStealCount()
        : UNKNOWN;
  }
}
