package io.agentsync.internal.sampling;

import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Follows threads to the owners of the locks that they want, and finds deadlocks. The JVM's own
 * search leaves out virtual threads, so each link of a chain comes from one of three sources:
 *
 * <ul>
 *   <li>{@link ThreadMXBean} names the owner for a platform thread, unless a virtual thread holds
 *       the monitor that it wants.
 *   <li>A {@link StandIn} asks for a virtual thread that wants a lock of {@code
 *       java.util.concurrent}.
 *   <li>Only a {@link FullDump} shows the remaining owners of monitors.
 * </ul>
 */
final class LockChains {

  /**
   * The links are read at different times, so busy locks can look like a cycle once, but not this
   * many times in a row.
   */
  private static final int CONFIRMATIONS = 20;

  /** Keeps the dumps at half a percent of a core. */
  private static final Duration PAUSE_PER_THREAD = Duration.ofMillis(10);

  /** A dump that may be large is harmless only if no virtual thread has run for this long. */
  private static final long STANDSTILL_NANOS = Duration.ofSeconds(9).toNanos();

  /** Longer than the time between two readings of a stalled thread. */
  private static final long FORGET_NANOS = Duration.ofSeconds(15).toNanos();

  /**
   * A thread wants a lock.
   *
   * @param timed whether it is going to give up
   */
  private record Link(ThreadRef owner, boolean timed) {}

  /**
   * When a thread was first and last seen blocked on a monitor with an unknown owner.
   *
   * @param carrierNanos the CPU time of all carriers, which has not changed in between
   */
  private record Blocked(long first, long last, long carrierNanos) {}

  private final ThreadMXBean threads;
  private final ThreadProbe probe;
  private final FullDumps fullDumps = new FullDumps(PAUSE_PER_THREAD);
  private final Map<Long, Blocked> blocked = new HashMap<>();

  /** The links of the known deadlocks, which therefore need no further dump. */
  private final Map<Long, Link> inDeadlocks = new HashMap<>();

  LockChains(ThreadMXBean threads, ThreadProbe probe) {
    this.threads = threads;
    this.probe = probe;
  }

  /** Adds the owners of the locks to the dumps of threads. */
  Map<Thread, ThreadDump> follow(Map<Thread, ThreadDump> dumps) {
    long now = System.nanoTime();
    blocked.values().removeIf(it -> now - it.last() > FORGET_NANOS);
    Map<Thread, ThreadDump> followed = new HashMap<>();
    try (StandIn standIn = new StandIn(threads)) {
      Reading reading = new Reading(dumps.keySet(), standIn, now);
      dumps.forEach((thread, dump) -> followed.put(thread, reading.follow(thread, dump)));
    }
    return followed;
  }

  /** The links at one time. Many threads may share them, so each is read once. */
  private final class Reading {
    private final Map<Long, Thread> known = new HashMap<>();
    private final Map<Long, Optional<Link>> links = new HashMap<>();
    private final Map<Long, Boolean> confirmed = new HashMap<>();
    private final StandIn standIn;
    private final long now;
    private @Nullable Map<Long, Thread> platformThreads;
    private long carrierNanos = -1;
    private @Nullable FullDump full;

    Reading(Set<Thread> dumped, StandIn standIn, long now) {
      dumped.forEach(it -> known.put(it.threadId(), it));
      this.standIn = standIn;
      this.now = now;
    }

    ThreadDump follow(Thread start, ThreadDump dump) {
      if (dump.state() == Thread.State.RUNNABLE) {
        return dump;
      }
      Map<Long, Link> chain = new LinkedHashMap<>();
      long id = start.threadId();
      while (!chain.containsKey(id)) {
        Link link = links.computeIfAbsent(id, it -> Optional.ofNullable(read(it))).orElse(null);
        if (link == null) {
          break;
        }
        chain.put(id, link);
        id = link.owner().id();
      }
      boolean deadlocked =
          chain.containsKey(id)
              && chain.values().stream().noneMatch(Link::timed)
              && chain.entrySet().stream().allMatch(it -> holds(it.getKey(), chain));
      if (deadlocked) {
        inDeadlocks.putAll(chain);
      } else {
        inDeadlocks.remove(start.threadId());
      }
      List<String> owners = new ArrayList<>();
      chain.values().forEach(it -> owners.add(it.owner().name()));
      return new ThreadDump(dump.name(), dump.state(), dump.stack(), owners, deadlocked);
    }

    /** Returns whether a thread's link stays, while those of its chain are read again and again. */
    private boolean holds(long id, Map<Long, Link> chain) {
      if (!confirmed.containsKey(id)) {
        Map<Long, Link> open = new LinkedHashMap<>(chain);
        open.keySet().removeAll(confirmed.keySet());
        open.keySet().forEach(it -> confirmed.put(it, true));
        for (int i = 0; i < CONFIRMATIONS; i++) {
          open.forEach(
              (each, link) -> confirmed.merge(each, isStill(each, link), (a, b) -> a && b));
        }
      }
      return confirmed.getOrDefault(id, false);
    }

    private boolean isStill(long id, Link link) {
      Link again = read(id);
      return again != null && again.owner().id() == link.owner().id() && !again.timed();
    }

    private @Nullable Link read(long id) {
      Thread thread = known.containsKey(id) ? known.get(id) : platformThreads().get(id);
      if (thread != null && thread.isVirtual()) {
        return ofVirtual(thread);
      } else if (thread != null && ThreadProbe.isCarrier(thread)) {
        return null;
      }
      ThreadInfo info = threads.getThreadInfo(id);
      if (info == null) {
        // It is a virtual thread that runs no agent, and is not worth a dump of its own.
        return ofMonitor(id);
      } else if (wantsOwnedLock(info)) {
        return new Link(ownerIn(info), info.getThreadState() == Thread.State.TIMED_WAITING);
      }
      // The JVM names no owner if a virtual thread holds the monitor.
      return thread != null && thread.getState() == Thread.State.BLOCKED ? ofBlocked(thread) : null;
    }

    private @Nullable Link ofVirtual(Thread thread) {
      Thread.State state = thread.getState();
      if (state == Thread.State.BLOCKED) {
        return ofBlocked(thread);
      }
      ThreadInfo standing =
          state == Thread.State.RUNNABLE ? null : standIn.parkOn(LockSupport.getBlocker(thread));
      return standing != null && wantsOwnedLock(standing)
          ? new Link(ownerIn(standing), state == Thread.State.TIMED_WAITING)
          : null;
    }

    private @Nullable Link ofBlocked(Thread thread) {
      dumpFor(thread);
      return ofMonitor(thread.threadId());
    }

    private Map<Long, Thread> platformThreads() {
      if (platformThreads == null) {
        platformThreads =
            probe.applicationThreads().stream()
                .collect(Collectors.toMap(Thread::threadId, it -> it));
      }
      return platformThreads;
    }

    private void dumpFor(Thread thread) {
      if (full != null || inDeadlocks.containsKey(thread.threadId())) {
        return;
      }
      if (carrierNanos < 0) {
        carrierNanos =
            platformThreads().values().stream()
                .filter(ThreadProbe::isCarrier)
                .mapToLong(it -> Math.max(0, probe.cpuNanos(it)))
                .sum();
      }
      Blocked before = blocked.get(thread.threadId());
      long first = before != null && before.carrierNanos() == carrierNanos ? before.first() : now;
      blocked.put(thread.threadId(), new Blocked(first, now, carrierNanos));
      if (now - first >= STANDSTILL_NANOS) {
        full = fullDumps.atAnySize().orElse(null);
      } else if (thread.isVirtual() || before != null) {
        // A platform thread also looks like this once if its monitor has just been released.
        full = fullDumps.ifSmall(Set.of()).orElse(null);
      }
    }

    private @Nullable Link ofMonitor(long id) {
      if (full == null) {
        return inDeadlocks.get(id);
      }
      ThreadRef owner = full.blockerOf(id);
      return owner == null ? null : new Link(owner, false);
    }
  }

  private static ThreadRef ownerIn(ThreadInfo info) {
    return ThreadRef.of(info.getLockOwnerId(), info.getLockOwnerName());
  }

  /** A thread in {@code Object.wait} also names a monitor and its owner, but does not want it. */
  private static boolean wantsOwnedLock(ThreadInfo info) {
    return info.getLockOwnerId() > 0
        && (info.getThreadState() == Thread.State.BLOCKED
            || String.valueOf(info.getLockName()).contains("Sync@"));
  }
}
