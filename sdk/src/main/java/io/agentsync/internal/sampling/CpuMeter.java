package io.agentsync.internal.sampling;

/** Decides from a thread's CPU time, read once in each round, whether the thread is computing. */
final class CpuMeter {

  /** More than a polling loop uses, and less than a busy thread gets on an overloaded machine. */
  private static final double BUSY_SHARE = 0.05;

  /** The rounds between two dumps. */
  private static final int WINDOW = 5;

  /** A loop that times out every two seconds stays below this share of the rounds. */
  private static final double STEADY_SHARE = 0.75;

  /** The last three rounds, after which any agent counts as stalled. */
  private static final int RECENT_ROUNDS = 0b111;

  private long cpuNanos = ThreadProbe.UNKNOWN;
  private long readAt;
  private double lastShare;
  private int runnableRounds;

  /** One bit for each round in the window, set if the thread woke up. The lowest is the latest. */
  private int wakeUps;

  private int rounds;

  /** Forgets all readings. */
  void reset() {
    cpuNanos = ThreadProbe.UNKNOWN;
    lastShare = 0;
    runnableRounds = 0;
    wakeUps = 0;
    rounds = 0;
  }

  /**
   * Takes a reading, and returns whether the thread has been busy since the last one. Only the time
   * that garbage collection has left to the thread counts.
   */
  boolean isBusy(Thread thread, ThreadProbe probe, long now, int gcPercent) {
    long reading = probe.cpuNanos(thread);
    boolean comparable =
        reading != ThreadProbe.UNKNOWN && cpuNanos != ThreadProbe.UNKNOWN && now != readAt;
    double share = comparable ? (double) (reading - cpuNanos) / (now - readAt) : 0;
    // Averaging two rounds keeps the short burst of an occasional retry from counting.
    double least = BUSY_SHARE * Math.max(1, 100 - gcPercent) / 100;
    boolean busy = share >= least && (share + lastShare) / 2 >= least;
    Thread.State state = thread.getState();
    if (comparable) {
      // A blocked thread uses no CPU time at all. One that is sleeping was woken by its timer.
      boolean woke = share > 0 && state != Thread.State.TIMED_WAITING;
      wakeUps = ((wakeUps << 1) | (woke ? 1 : 0)) & ((1 << WINDOW) - 1);
      rounds = Math.min(WINDOW, rounds + 1);
    }
    cpuNanos = reading;
    readAt = now;
    lastShare = share;
    runnableRounds = state == Thread.State.RUNNABLE ? runnableRounds + 1 : 0;
    return busy;
  }

  /** Returns whether something other than a sleep has woken the thread in nearly every round. */
  boolean wakesSteadily() {
    return rounds >= 2 && Integer.bitCount(wakeUps) >= rounds * STEADY_SHARE;
  }

  /** Returns whether the JVM has reported the CPU time at the last reading. */
  boolean isKnown() {
    return cpuNanos != ThreadProbe.UNKNOWN;
  }

  /**
   * Returns whether the thread stays runnable without using any CPU time, as it does while another
   * thread initializes a class for it.
   */
  boolean isHeldByJvm() {
    return rounds > 0 && lastShare == 0 && runnableRounds >= 2;
  }

  boolean wokeRecently() {
    return (wakeUps & RECENT_ROUNDS) != 0;
  }

  /**
   * Returns whether only the stack can tell if the thread is computing: its CPU time is unknown,
   * and it was runnable twice in a row, which a polling loop rarely is.
   */
  boolean mayBeComputing() {
    return !isKnown() && runnableRounds >= 2;
  }
}
