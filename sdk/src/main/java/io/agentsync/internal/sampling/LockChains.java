package io.agentsync.internal.sampling;

import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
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

  /** How a thread waits for a lock. */
  private enum Wait {
    /** It is going to give up. */
    TIMED,
    /** An interrupt may end the wait. */
    PARKED,
    /** Nothing but the monitor ends the wait. */
    BLOCKED
  }

  /** A thread wants a lock. */
  private record Link(ThreadRef owner, Wait waiting) {
    static Link of(ThreadInfo lock, Thread.State state) {
      return new Link(
          ThreadRef.of(lock.getLockOwnerId(), lock.getLockOwnerName()),
          switch (state) {
            case BLOCKED -> Wait.BLOCKED;
            case WAITING -> Wait.PARKED;
            default -> Wait.TIMED;
          });
    }
  }

  private final ThreadMXBean threads;
  private final ThreadProbe probe;
  private final FullDumps fullDumps;

  /** The links of deadlocks of monitors, which last forever, and so outlive their dump. */
  private final Map<Long, Link> forever = new HashMap<>();

  LockChains(ThreadMXBean threads, ThreadProbe probe, FullDumps fullDumps) {
    this.threads = threads;
    this.probe = probe;
    this.fullDumps = fullDumps;
  }

  /** Adds the owners of the locks to the dumps of threads. */
  Map<Thread, ThreadDump> follow(Map<Thread, ThreadDump> dumps) {
    Map<Thread, ThreadDump> followed = new HashMap<>();
    try (StandIn standIn = new StandIn(threads)) {
      Reading reading = new Reading(dumps.keySet(), standIn);
      dumps.forEach((thread, dump) -> followed.put(thread, reading.follow(thread, dump)));
    }
    return followed;
  }

  /** The links at one time. Many threads may share them, so each is read once. */
  private final class Reading {
    private final Map<Long, Thread> known = new HashMap<>();
    private final Map<Long, Optional<Link>> links = new HashMap<>();
    private final Map<Long, Boolean> confirmed = new HashMap<>();
    private final Map<Long, Optional<List<String>>> monitors = new HashMap<>();
    private final StandIn standIn;
    private int requests;
    private @Nullable FullDump full;
    private @Nullable Map<Long, Thread> platformThreads;

    Reading(Set<Thread> dumped, StandIn standIn) {
      dumped.forEach(it -> known.put(it.threadId(), it));
      this.standIn = standIn;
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
              && chain.values().stream().noneMatch(it -> it.waiting() == Wait.TIMED)
              && chain.entrySet().stream().allMatch(it -> holds(it.getKey(), chain));
      if (deadlocked && chain.values().stream().allMatch(it -> it.waiting() == Wait.BLOCKED)) {
        forever.putAll(chain);
      }
      List<String> owners = new ArrayList<>();
      chain.values().forEach(it -> owners.add(it.owner().name()));
      return new ThreadDump(dump.name(), dump.state(), dump.stack(), owners, deadlocked);
    }

    /** Returns whether a thread's link stays the same while its chain is read repeatedly. */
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
      return again != null
          && again.owner().id() == link.owner().id()
          && again.waiting() == link.waiting();
    }

    private @Nullable Link read(long id) {
      if (forever.containsKey(id)) {
        return forever.get(id);
      }
      Thread thread = known.containsKey(id) ? known.get(id) : platformThreads().get(id);
      if (thread != null && thread.isVirtual()) {
        return ofVirtual(thread);
      } else if (thread != null && ThreadProbe.isCarrier(thread)) {
        return null;
      }
      ThreadInfo info = threads.getThreadInfo(id);
      if (info == null) {
        // It is a virtual thread that runs no agent.
        return fromDump(dump(any -> true), id, true);
      } else if (wantsOwnedLock(info)) {
        return Link.of(info, info.getThreadState());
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
      return standing != null && wantsOwnedLock(standing) ? Link.of(standing, state) : null;
    }

    private @Nullable Link ofBlocked(Thread thread) {
      long id = thread.threadId();
      return fromDump(
          dump(it -> fromDump(it, id, thread.isVirtual()) != null), id, thread.isVirtual());
    }

    /** Asks once, and once more if that dump does not suffice, because asking lists the threads. */
    private @Nullable FullDump dump(Predicate<FullDump> suffices) {
      if (requests == 0 || (requests == 1 && full != null && !suffices.test(full))) {
        requests++;
        full = fullDumps.current(suffices);
      }
      return full;
    }

    /** A dump is still true of the virtual threads, but platform threads may have moved on. */
    private @Nullable Link fromDump(@Nullable FullDump dump, long id, boolean virtual) {
      FullDump.Wanted wanted = dump == null ? null : dump.wantedBy(id);
      if (wanted == null) {
        return null;
      }
      Optional<List<String>> ofPlatformOwner =
          monitors.computeIfAbsent(wanted.owner().id(), LockChains.this::monitorsOf);
      return ofPlatformOwner.map(held -> virtual && held.contains(wanted.monitor())).orElse(true)
          ? new Link(wanted.owner(), Wait.BLOCKED)
          : null;
    }

    private Map<Long, Thread> platformThreads() {
      if (platformThreads == null) {
        platformThreads =
            probe.applicationThreads().stream()
                .collect(Collectors.toMap(Thread::threadId, it -> it));
      }
      return platformThreads;
    }
  }

  /** Returns the monitors that a thread holds, if it is a platform thread. That pauses the JVM. */
  private Optional<List<String>> monitorsOf(long id) {
    ThreadInfo info =
        threads.getThreadInfo(id) == null
            ? null
            : threads.getThreadInfo(new long[] {id}, true, false)[0];
    return Optional.ofNullable(info)
        .map(it -> Arrays.stream(it.getLockedMonitors()).map(Object::toString).toList());
  }

  /** A thread in {@code Object.wait} also names a monitor and its owner, but does not want it. */
  private static boolean wantsOwnedLock(ThreadInfo info) {
    return info.getLockOwnerId() > 0
        && (info.getThreadState() == Thread.State.BLOCKED
            || String.valueOf(info.getLockName()).contains("Sync@"));
  }
}
