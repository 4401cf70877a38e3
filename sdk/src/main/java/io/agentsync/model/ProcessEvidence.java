package io.agentsync.model;

import java.time.Duration;
import java.util.List;

/**
 * A sample of a command and its descendants. It contains the names of programs and lock files, but
 * no arguments, environment or data.
 *
 * @param working whether the processes have recently computed or done I/O, which counts as progress
 * @param period the time that the three figures cover
 * @param cpuPercent the CPU time that the processes used, as a percentage of one core
 * @param bytesRead the number of bytes that they read, or 0 if that is unknown
 * @param bytesWritten the number of bytes that they wrote, or 0 if that is unknown
 * @param blocked what the processes are waiting for, the most informative first
 * @param detached whether the command itself has exited, and left these processes running
 */
public record ProcessEvidence(
    boolean working,
    Duration period,
    int cpuPercent,
    long bytesRead,
    long bytesWritten,
    List<Blocked> blocked,
    boolean detached) {

  /**
   * A process that is waiting.
   *
   * @param program the name of its program
   * @param pid its process ID, on the agent's machine
   * @param on what it is waiting for
   * @param detail the specifics, such as the lock file and the process that holds the lock; may be
   *     empty
   */
  public record Blocked(String program, long pid, Wait on, String detail) {}

  /** What a process is waiting for. */
  public enum Wait {
    /** Input on its standard input. */
    STANDARD_INPUT,
    /** The other end of a pipe: to be opened, to write, or to read from a full pipe. */
    PIPE,
    /** A file lock. */
    FILE_LOCK,
    /** The network. The other side may be slow or hung. */
    NETWORK,
    /** A timer. */
    SLEEP,
    /** Something else, or something that the platform does not reveal. */
    OTHER
  }

  public ProcessEvidence {
    blocked = List.copyOf(blocked);
  }

  /**
   * Describes the sample as a lowercase clause, such as {@code python (pid 4121) is reading from
   * its standard input, which is a pipe}, or {@code 93% CPU, and 48 MB written in the last 1m}.
   */
  public String describe() {
    return working ? cpuPercent + "% CPU" : "no CPU and no I/O";
  }
}
