package io.agentsync.internal.sampling;

import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.thread.BestEffort;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks all Java agents in this JVM once a second, and dumps the threads of those that have
 * stalled. Its one thread exists only while there are agents.
 *
 * <p>An agent's evidence is written about 8 seconds after it hangs at the latest: up to one round
 * to notice, {@link AgentWatch#STALL_NANOS}, and the rest of the pause between two dumps. That is
 * in time for a wait of 10 seconds, unless the machine is overloaded. An unchanged sample is not
 * written again, so the store does not grow while an agent hangs.
 */
class ThreadSampler implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(ThreadSampler.class);

  /** No thread of this library polls more than once a second. */
  static final long ROUND_NANOS = Duration.ofSeconds(1).toNanos();

  /** A dump pauses the whole JVM, so all agents share one, and dumps are this far apart. */
  private static final long DUMP_NANOS = Duration.ofSeconds(5).toNanos();

  /** Enough for the classes that a round may have to initialize. */
  private static final int RESERVE_BYTES = 256 * 1024;

  static final ThreadSampler OF_THIS_JVM = new ThreadSampler(SystemTime.INSTANCE, new JvmProbe());

  final TimeSource time;
  private final ThreadProbe probe;
  private final Set<AgentWatch> watches = ConcurrentHashMap.newKeySet();
  private @Nullable Thread thread;

  // The rest belongs to the thread.
  private final GcMeter gc = new GcMeter();
  private final BusyThreads busy = new BusyThreads();
  private long nextDump;
  private int lastGcPercent;

  @SuppressWarnings({
    "UnusedVariable",
    "FieldCanBeLocal"
  }) // Keeps the JIT from dropping the allocation.
  private volatile byte @Nullable [] reserve;

  ThreadSampler(TimeSource time, ThreadProbe probe) {
    this.time = time;
    this.probe = probe;
    this.nextDump = time.now().nanos();
  }

  final void add(AgentWatch watch) {
    watches.add(watch);
    start();
  }

  /** Removes an agent. The thread stays until its next round, in case another agent follows. */
  final void remove(AgentWatch watch) {
    watch.stop();
    watches.remove(watch);
  }

  /** Ends the thread immediately if there are no agents. */
  final synchronized void endIfIdle() {
    if (watches.isEmpty()) {
      LockSupport.unpark(thread);
    }
  }

  /** Starts the thread unless it is running. Tests override this, and run the rounds themselves. */
  synchronized void start() {
    if (thread != null) {
      return;
    }
    try {
      // The thread outlives the agent that starts it, so it must not keep that agent's loader.
      Thread created = Threads.daemon("agent-sync-sampler", this);
      created.setContextClassLoader(ThreadSampler.class.getClassLoader());
      BestEffort.load();
      created.start();
      thread = created;
    } catch (OutOfMemoryError noThread) {
      // The agent runs without samples, and the next registration tries again.
    }
  }

  @Override
  public final void run() {
    while (awaitRound()) {
      try {
        round();
      } catch (RuntimeException | Error e) {
        survive(e);
      }
    }
  }

  /** Waits for the next round, and returns false if the thread should end instead. */
  private boolean awaitRound() {
    // A pending interrupt would turn the pause into a busy loop.
    Thread.interrupted();
    LockSupport.parkNanos(this, ROUND_NANOS);
    synchronized (this) {
      if (watches.isEmpty()) {
        thread = null;
      }
      return thread != null;
    }
  }

  final void round() {
    requireMemory();
    List<AgentWatch> checked = new ArrayList<>(watches);
    Set<Thread> wanted = new HashSet<>();
    Set<Long> ofAgents = new HashSet<>();
    boolean anyQuiet = false;
    boolean anyPausing = false;
    for (AgentWatch watch : checked) {
      watch.check();
      anyQuiet |= watch.isQuiet();
    }
    int gcPercent = anyQuiet ? gc.percent(probe.gcMillis(), time.now().nanos()) : gc.reset();
    for (AgentWatch watch : checked) {
      watch.measure(probe, gcPercent);
      watch.threadToDump().ifPresent(wanted::add);
      anyPausing |= watch.isPausing();
      ofAgents.add(watch.thread().threadId());
    }
    checkBackgrounds(checked, ofAgents);
    Set<Thread> immediate = new HashSet<>();
    checked.forEach(it -> it.requestDumps(immediate, wanted));
    long now = time.now().nanos();
    if (gcPercent >= GcMeter.THRASHING && lastGcPercent < GcMeter.THRASHING) {
      // The figure reaches the sample of a stalled thread only with a dump.
      nextDump = now;
    }
    lastGcPercent = gcPercent;
    List<String> busyThreads = anyPausing ? busy.names(probe, ofAgents, now) : busy.reset();
    JvmLoad jvm = new JvmLoad(gcPercent, busyThreads, checked.size() == 1);
    Map<Thread, ThreadDump> dumps = Map.of();
    if (!wanted.isEmpty() && now - nextDump >= 0) {
      nextDump = now + DUMP_NANOS;
      dumps = probe.dump(wanted);
    }
    dumpDuringWaits(checked, immediate, dumps);
    for (AgentWatch watch : checked) {
      try {
        watch.update(watch.threadToDump().map(dumps::get), jvm);
      } catch (RuntimeException e) {
        // One store's failure must not cost the agents of other stores their samples.
        survive(e);
      }
    }
  }

  /** Lists the application's threads once, and only if some agent needs them. */
  private void checkBackgrounds(List<AgentWatch> checked, Set<Long> ofAgents) {
    List<Thread> others = new ArrayList<>();
    if (checked.stream().anyMatch(AgentWatch::dependsOnBackground)) {
      others.addAll(probe.applicationThreads());
      others.removeIf(it -> ofAgents.contains(it.threadId()) || ThreadProbe.isCarrier(it));
    }
    Optional<Set<Long>> working =
        checked.stream().anyMatch(AgentWatch::dependsOnVirtualThreads)
            ? probe.workingThreads().map(it -> without(it, ofAgents))
            : Optional.empty();
    checked.forEach(it -> it.checkBackground(others, working, probe));
  }

  private static Set<Long> without(Set<Long> threads, Set<Long> some) {
    Set<Long> rest = new HashSet<>(threads);
    rest.removeAll(some);
    return rest;
  }

  /** Does not wait for the next regular dump, because a wait needs only a few of these dumps. */
  private void dumpDuringWaits(
      List<AgentWatch> checked, Set<Thread> immediate, Map<Thread, ThreadDump> regular) {
    Map<Thread, ThreadDump> dumps = new HashMap<>(regular);
    if (!regular.keySet().containsAll(immediate)) {
      dumps.putAll(probe.dump(immediate));
    }
    checked.forEach(it -> it.readDuringWait(dumps));
  }

  /**
   * Ends the round with an {@link OutOfMemoryError} if the heap is full. It is better to fail here
   * than while initializing a class, which would leave that class unusable even for the
   * application.
   */
  private void requireMemory() {
    Runtime runtime = Runtime.getRuntime();
    // The figures include garbage, so only an allocation can tell whether the heap is really full.
    if (runtime.totalMemory() - runtime.freeMemory() > runtime.maxMemory() / 4 * 3) {
      reserve = new byte[RESERVE_BYTES];
      reserve = null;
    }
  }

  private static void survive(Throwable error) {
    try {
      BestEffort.report(error);
      LOG.debug("The threads of this process's agents could not be sampled.", error);
    } catch (RuntimeException | Error again) {
      // There is no memory left to log it. The next round tries again.
    }
  }
}
