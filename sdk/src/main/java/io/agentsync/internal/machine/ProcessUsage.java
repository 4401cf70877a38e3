package io.agentsync.internal.machine;

/**
 * What one process has used since it started.
 *
 * @param started when it started, in the platform's unit; tells apart processes with the same ID
 * @param own what the process itself has used
 * @param reaped what its children that have ended have used
 * @param ioKnown false if only the CPU time can be read
 * @param outputPosition the offset of its standard output, if that is a file, or else 0
 */
public record ProcessUsage(
    long pid,
    long started,
    long parent,
    String program,
    Role role,
    int threads,
    Counters own,
    Counters reaped,
    boolean ioKnown,
    long outputPosition) {

  /** How a process relates to the work of a command. */
  public enum Role {
    /** It does the command's work. */
    WORKER,
    /** It is a use of {@code sync-diag} that arrives at a sync point, or leads a gather. */
    ARRIVAL,
    /** It is {@code sync-diag wait}, which does not arrive. */
    OBSERVER,
    /** It is a use of {@code sync-diag} that runs a stage, a job or a member, and so watches it. */
    RUNNER,
    /** It is any other use of {@code sync-diag}. */
    TOOL,
    /** It is a well-known daemon, which stays after the command that started it is done. */
    DAEMON;

    /** Returns whether the process is {@code sync-diag}, whose activity is not progress. */
    public boolean isTool() {
      return isAtSyncPoint() || this == RUNNER || this == TOOL;
    }

    public boolean isAtSyncPoint() {
      return this == ARRIVAL || this == OBSERVER;
    }
  }

  /**
   * Amounts of CPU time and I/O.
   *
   * @param read the bytes read from files, pipes and terminals, and by some programs from sockets
   * @param written the bytes written, likewise
   * @param writes the number of calls that wrote them
   * @param stored the bytes that were destined for a disk
   */
  public record Counters(long cpuMillis, long read, long written, long writes, long stored) {

    public static final Counters ZERO = new Counters(0, 0, 0, 0, 0);

    public Counters plus(Counters other) {
      return new Counters(
          cpuMillis + other.cpuMillis,
          read + other.read,
          written + other.written,
          writes + other.writes,
          stored + other.stored);
    }

    /** Subtracts, but not below zero, because counters are not read at exactly the same time. */
    public Counters minus(Counters other) {
      return new Counters(
          Math.max(0, cpuMillis - other.cpuMillis),
          Math.max(0, read - other.read),
          Math.max(0, written - other.written),
          Math.max(0, writes - other.writes),
          Math.max(0, stored - other.stored));
    }
  }

  /** Returns what the process and its ended children have used. */
  public Counters total() {
    return own.plus(reaped);
  }

  /** Returns whether the other reading is of this process, and not of one that reuses its ID. */
  public boolean isSameProcess(ProcessUsage other) {
    return pid == other.pid && started == other.started;
  }
}
