package io.agentsync.internal.sampling;

import io.agentsync.internal.registry.ActivitySample.ExecutingThread;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether one of an agent's {@link StartedThreads} is working while the agent's own
 * thread is not. Such a thread may still arrive at another sync point. An instance serves the agent
 * until its next wait begins.
 *
 * <p>Only a stack tells an idle pool from a call to a model. The first dump is taken immediately,
 * so that a deadlock is reported without delay. After that, a thread is part of a regular dump if
 * it has run since its last one.
 */
final class BackgroundWatch {

  /** The first pause that still counts as work, once the threads have resumed their work. */
  private static final long FIRST_GRACE_ROUNDS = 5;

  /** What a dump has shown, and the thread's CPU time just before it. */
  private record Seen(boolean working, long cpuNanos) {}

  /** What the agent's virtual threads are doing. */
  enum VirtualWork {
    /** They have ended or are idle. */
    NONE,
    /** Some may be alive, and there is no {@link FullDump}. */
    UNSEEN,
    WORKING
  }

  private final Map<Thread, Seen> seen = new HashMap<>();
  private Map<Thread, Long> cpuNanos = Map.of();
  private VirtualWork virtual = VirtualWork.NONE;
  private boolean examined;
  private boolean hasWorked;
  private boolean working;
  private long idleRounds;

  /** Doubles whenever the work resumes, so that the writes end for a task that keeps returning. */
  private long graceRounds;

  /** Takes the platform threads that are alive, without pausing them, once in each round. */
  void check(List<Thread> threads, VirtualWork virtual, ThreadProbe probe) {
    this.virtual = virtual;
    cpuNanos = new HashMap<>();
    threads.forEach(it -> cpuNanos.put(it, probe.cpuNanos(it)));
    seen.keySet().retainAll(cpuNanos.keySet());
  }

  /** Returns the threads that cannot wait for the next regular dump. */
  Set<Thread> toDumpNow() {
    return examined ? Set.of() : cpuNanos.keySet();
  }

  /** Returns the threads whose last dump may be outdated. */
  Set<Thread> toDumpLater() {
    Set<Thread> outdated = new HashSet<>();
    cpuNanos.forEach((thread, nanos) -> {
      Seen last = seen.get(thread);
      if (last == null ? examined : last.cpuNanos() != nanos || nanos == ThreadProbe.UNKNOWN) {
        outdated.add(thread);
      }
    });
    return outdated;
  }

  /** Ends a round. A thread counts as working until its first dump. */
  void read(Map<Thread, ThreadDump> dumps) {
    cpuNanos.forEach((thread, nanos) -> {
      ThreadDump dump = dumps.get(thread);
      if (dump != null) {
        seen.put(thread, new Seen(StackReader.isBackgroundWork(dump), nanos));
      }
    });
    examined |= !cpuNanos.isEmpty();
    if (seen.size() < cpuNanos.size()
        || seen.values().stream().anyMatch(Seen::working)
        || virtual == VirtualWork.WORKING) {
      if (hasWorked && !working) {
        graceRounds = Math.max(FIRST_GRACE_ROUNDS, graceRounds * 2);
      }
      hasWorked = true;
      working = true;
      idleRounds = 0;
    } else if (idleRounds++ >= graceRounds) {
      working = false;
    }
  }

  /** Returns where the agent is, if these threads decide that. */
  Optional<ExecutingThread> place() {
    if (working) {
      return Optional.of(ExecutingThread.ELSEWHERE);
    }
    return virtual == VirtualWork.UNSEEN ? Optional.of(ExecutingThread.UNSEEN) : Optional.empty();
  }
}
