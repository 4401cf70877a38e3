package io.agentsync.internal.sampling;

import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.ThreadEvidence.State;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes the progress of a thread that uses little CPU time itself: it keeps receiving data, it
 * is waiting for threads that compute, or it is running but starved.
 */
final class IndirectWork {

  /** Whether the previous dump showed the thread in a read, with data arriving. */
  private boolean received;

  /** Whether the previous dump showed the thread running Java code. */
  private boolean ran;

  void reset() {
    received = false;
    ran = false;
  }

  /**
   * Interprets the next dump of an agent's thread. Returns nothing if the thread may only have been
   * caught between two pauses of a polling loop, which is neither progress nor being blocked.
   *
   * @param awaitsStages whether the thread is blocked on a future whose wait is over
   */
  Optional<ThreadEvidence> read(ThreadDump dump, boolean awaitsStages, CpuMeter cpu, JvmLoad jvm) {
    ThreadEvidence seen = readIndirect(dump, awaitsStages, cpu, jvm);
    boolean ranBefore = ran;
    ran = StackReader.isRunning(dump) && !cpu.isHeldByJvm();
    if (!ran
        || seen.state() == State.COMPUTING
        || seen.state() == State.RECEIVING
        || seen.state() == State.AT_SYNC_POINT) {
      return Optional.of(seen);
    }
    return ranBefore || jvm.gcPercent() > 0
        ? Optional.of(StackReader.revised(seen, State.COMPUTING, List.of()))
        : Optional.empty();
  }

  private ThreadEvidence readIndirect(
      ThreadDump dump, boolean awaitsStages, CpuMeter cpu, JvmLoad jvm) {
    ThreadEvidence seen = StackReader.read(dump, cpu.mayBeComputing(), jvm.gcPercent());
    if (awaitsStages && seen.state() == State.AT_SYNC_POINT) {
      seen = StackReader.revised(seen, State.WAITING, List.of());
    }
    List<StackTraceElement> call = StackReader.inLibrary(dump);
    boolean receivedBefore = received;
    // A stream has to be steady to count, but may then pause as long as any other work.
    received =
        seen.state() == State.NETWORK
            && isReadingData(call)
            && (receivedBefore ? cpu.wokeRecently() : cpu.wakesSteadily());
    boolean betweenReads =
        receivedBefore
            && seen.state() == State.WAITING
            && dump.state() == Thread.State.RUNNABLE
            && cpu.wakesSteadily();
    if (received || betweenReads) {
      return StackReader.revised(seen, State.RECEIVING, List.of());
    } else if (seen.state() != State.WAITING || jvm.busyThreads().isEmpty()) {
      return seen;
    }
    boolean forThisAgent = jvm.oneAgent() && KnownCode.AWAITING_THREADS.isIn(call);
    return StackReader.revised(
        seen, forThisAgent ? State.DELEGATING : State.WAITING, jvm.busyThreads());
  }

  /** Returns whether a thread that wakes up in this call has received data. */
  private static boolean isReadingData(List<StackTraceElement> call) {
    // A bare read with a timeout also wakes up in a loop that receives nothing.
    return KnownCode.BODY_READ.isIn(call)
        || (KnownCode.SOCKET_READ.isIn(call)
            && !KnownCode.REQUEST.isIn(call)
            && (!KnownCode.TIMED_READ.isIn(call) || KnownCode.READ_TO_END.isIn(call)));
  }
}
