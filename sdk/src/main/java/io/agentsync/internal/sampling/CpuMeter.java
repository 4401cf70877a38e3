package io.agentsync.internal.sampling;

/** Decides from a thread's CPU time, read once in each round, whether the thread is computing. */
final class CpuMeter {

  /** More than a polling loop uses, and less than a busy thread gets on an overloaded machine. */
  private static final double BUSY_SHARE = 0.05;

  private long cpuNanos = ThreadProbe.UNKNOWN;
  private long readAt;
  private double lastShare;
  private int runnableRounds;

  /** Forgets all readings. */
  void reset() {
    cpuNanos = ThreadProbe.UNKNOWN;
    lastShare = 0;
    runnableRounds = 0;
  }

  /** Takes a reading, and returns whether the thread has been busy since the last one. */
  boolean isBusy(Thread thread, ThreadProbe probe, long now) {
    long reading = probe.cpuNanos(thread);
    boolean comparable =
        reading != ThreadProbe.UNKNOWN && cpuNanos != ThreadProbe.UNKNOWN && now != readAt;
    double share = comparable ? (double) (reading - cpuNanos) / (now - readAt) : 0;
    // Averaging two rounds keeps the short burst of an occasional retry from counting.
    boolean busy = share >= BUSY_SHARE && (share + lastShare) / 2 >= BUSY_SHARE;
    cpuNanos = reading;
    readAt = now;
    lastShare = share;
    runnableRounds = thread.getState() == Thread.State.RUNNABLE ? runnableRounds + 1 : 0;
    return busy;
  }

  /**
   * Returns whether only the stack can tell if the thread is computing: its CPU time is unknown,
   * and it was runnable twice in a row, which a polling loop rarely is.
   */
  boolean mayBeComputing() {
    return cpuNanos == ThreadProbe.UNKNOWN && runnableRounds >= 2;
  }
}
