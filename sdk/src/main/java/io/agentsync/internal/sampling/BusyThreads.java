package io.agentsync.internal.sampling;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the application's threads that keep computing, other than the agents' own. */
final class BusyThreads {

  /** Together they must use more of a core than housekeeping does. */
  private static final double BUSY_SHARE = 0.1;

  /**
   * Leaves out threads that only poll, but not the workers of a large pool that share a few cores.
   */
  private static final double LEAST_SHARE = 0.01;

  /** The burst of a periodic task can span two readings, but not three. */
  private static final int BUSY_READINGS = 3;

  /** There is time for only this many readings before an agent's first dump. */
  private static final int FIRST_BUSY_READINGS = 2;

  /** Reading a thread takes microseconds, so this pause keeps the cost far below 1% of a core. */
  private static final long PAUSE_NANOS_PER_THREAD = Duration.ofMillis(2).toNanos();

  /** Enough to recognize a pool. */
  private static final int MOST_NAMES = 3;

  private Map<Long, Long> cpuNanos = Map.of();
  private long readAt;
  private long pause;
  private boolean measuring;
  private int missingReadings;
  private List<String> names = List.of();

  /** Forgets all readings, and returns no names. */
  List<String> reset() {
    cpuNanos = Map.of();
    measuring = false;
    names = List.of();
    return names;
  }

  /** Takes a reading if one is due, and returns the names of some of the busy threads. */
  List<String> names(ThreadProbe probe, Set<Long> ofAgents, long now) {
    if (now - readAt < pause && pause > 0) {
      return names;
    }
    List<Thread> threads = probe.applicationThreads();
    Map<Long, Long> readings = new HashMap<>();
    List<String> busy = new ArrayList<>();
    double total = 0;
    for (Thread thread : threads) {
      long reading =
          ofAgents.contains(thread.threadId()) ? ThreadProbe.UNKNOWN : probe.cpuNanos(thread);
      if (reading != ThreadProbe.UNKNOWN) {
        readings.put(thread.threadId(), reading);
        // A thread without an earlier reading has started since then.
        long used = reading - cpuNanos.getOrDefault(thread.threadId(), 0L);
        double share = (double) used / (now - readAt);
        if (measuring && share >= LEAST_SHARE) {
          total += share;
          busy.add(ThreadRef.of(thread).name());
        }
      }
    }
    if (!measuring) {
      missingReadings = FIRST_BUSY_READINGS;
    } else {
      missingReadings = total >= BUSY_SHARE ? Math.max(0, missingReadings - 1) : BUSY_READINGS;
    }
    Collections.sort(busy);
    names = missingReadings == 0 ? busy.stream().limit(MOST_NAMES).toList() : List.of();
    cpuNanos = readings;
    measuring = true;
    readAt = now;
    pause = threads.size() * PAUSE_NANOS_PER_THREAD;
    return names;
  }
}
