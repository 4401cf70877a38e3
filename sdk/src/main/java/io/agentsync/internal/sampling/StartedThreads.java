package io.agentsync.internal.sampling;

import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows which threads one agent's code has started, directly or through other such threads. A
 * thread of the library counts too, while it is running the stages of one of the agent's futures,
 * and so do the threads of the common pool, unless they were already at work when the agent began.
 *
 * <p>The JVM does not record a thread's parent. But the constructor of a thread copies inheritable
 * values, and that runs our code in the parent. It cannot see the new thread, so it draws an ID
 * with a thread that is never started. IDs are consecutive, which makes the ID of that
 * <em>marker</em> follow the new thread's. If another thread is constructed in those few
 * microseconds, it is taken for the new one.
 *
 * <p>This class is thread-safe.
 */
final class StartedThreads {

  /** A thread may not have been started yet while its marker is among this many latest IDs. */
  private static final int RECENT_IDS = 2_000;

  /** Deep enough to reach the constructor of the new thread's own class. */
  private static final int CONSTRUCTOR_FRAMES = 9;

  /**
   * The value is weak and a type of the JDK, so a thread that outlives us keeps no class loader.
   */
  private static final ThreadLocal<@Nullable WeakReference<StartedThreads>> OWNER =
      new InheritableThreadLocal<>() {
        @Override
        protected @Nullable WeakReference<StartedThreads> childValue(
            @Nullable WeakReference<StartedThreads> ofParent) {
          StartedThreads owner = ofParent == null ? null : ofParent.get();
          return owner == null ? ofParent : owner.addChild();
        }
      };

  final StartedVirtualThreads<WeakReference<StartedThreads>> virtual =
      new StartedVirtualThreads<>();

  /** The markers of platform threads. */
  private final NavigableSet<Long> markers = new TreeSet<>();

  private final Set<Thread> inStages = ConcurrentHashMap.newKeySet();
  private final Set<Thread> busyBefore = busyInCommonPool();
  private int limit = RECENT_IDS;

  /** Counts the threads that the calling thread starts, until it runs the returned action. */
  Runnable followCallingThread() {
    WeakReference<StartedThreads> outer = OWNER.get();
    OWNER.set(new WeakReference<>(this));
    return outer == null ? OWNER::remove : () -> OWNER.set(outer);
  }

  void runAsOneOfThem(Runnable stages) {
    Runnable end = followCallingThread();
    try {
      inStages.add(Thread.currentThread());
      stages.run();
    } finally {
      inStages.remove(Thread.currentThread());
      end.run();
    }
  }

  /** Leaves out the virtual threads. */
  synchronized boolean isEmpty() {
    return markers.isEmpty() && inStages.isEmpty() && ForkJoinPool.commonPool().isQuiescent();
  }

  /** Picks the agent's platform threads out of the application's live threads. */
  synchronized List<Thread> among(List<Thread> ofApplication) {
    return Stream.concat(
            ofApplication.stream()
                .filter(it ->
                    markers.contains(markerOf(it))
                        || (isInCommonPool(it) && !busyBefore.contains(it))),
            inStages.stream())
        .toList();
  }

  /** Notes the thread that the calling thread is constructing, and returns its value. */
  private WeakReference<StartedThreads> addChild() {
    long marker = ThreadRef.drawId();
    WeakReference<StartedThreads> ofChild = new WeakReference<>(this);
    if (isConstructingVirtualThread()) {
      return virtual.add(marker - 1, ofChild);
    }
    add(marker);
    return ofChild;
  }

  private synchronized void add(long marker) {
    markers.add(marker);
    if (markers.size() > limit) {
      Set<Long> alive = new HashSet<>();
      new JvmProbe().applicationThreads().forEach(it -> alive.add(markerOf(it)));
      markers.headSet(marker - RECENT_IDS).retainAll(alive);
      limit = markers.size() + RECENT_IDS;
    }
  }

  private static boolean isConstructingVirtualThread() {
    return StackWalker.getInstance(Set.of(StackWalker.Option.DROP_METHOD_INFO), CONSTRUCTOR_FRAMES)
        .walk(frames ->
            frames
                .limit(CONSTRUCTOR_FRAMES)
                .anyMatch(it -> it.getClassName().equals("java.lang.BaseVirtualThread")));
  }

  /** An idle thread of a pool is parked on that pool. */
  private static Set<Thread> busyInCommonPool() {
    if (ForkJoinPool.commonPool().isQuiescent()) {
      return Set.of();
    }
    return new JvmProbe()
        .applicationThreads().stream()
            .filter(
                it -> isInCommonPool(it) && !(LockSupport.getBlocker(it) instanceof ForkJoinPool))
            .collect(Collectors.toSet());
  }

  /** These threads inherit nothing, so their task may be any agent's. */
  private static boolean isInCommonPool(Thread thread) {
    return thread instanceof ForkJoinWorkerThread it
        && it.getPool().equals(ForkJoinPool.commonPool());
  }

  private static long markerOf(Thread thread) {
    return thread.threadId() + 1;
  }
}
