package io.agentsync.model;

import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A sample of a command and its descendants. It contains the names of programs and lock files, but
 * no arguments, environment or data.
 *
 * @param working whether the processes have recently computed or done I/O, which counts as progress
 * @param period the time that the three figures cover, which ended when the sample was taken
 * @param cpuPercent the CPU time that the processes used, as a percentage of one core, or {@link
 *     #UNKNOWN}
 * @param bytesRead the number of bytes that they read, or {@link #UNKNOWN}
 * @param bytesWritten the number of bytes that they wrote, or {@link #UNKNOWN}
 * @param blocked what the processes are waiting for, the most informative first
 * @param detached whether the command itself has exited, and left the process in {@code blocked}
 *     running. That process is not sampled, so it may or may not be making progress.
 */
public record ProcessEvidence(
    boolean working,
    Duration period,
    int cpuPercent,
    long bytesRead,
    long bytesWritten,
    List<Blocked> blocked,
    boolean detached) {

  /** The value of a figure that the platform does not provide, or that was not measured. */
  public static final int UNKNOWN = -1;

  /** Reading less than this is not worth mentioning if there is any output. */
  private static final long MEGABYTE = 1_000_000;

  /** A second process is described only if the clause stays this short. */
  private static final int READABLE_LENGTH = 220;

  /**
   * A process that is waiting.
   *
   * @param program the name of its program
   * @param pid its process ID, on the agent's machine
   * @param on what it is waiting for
   * @param detail what it is doing, in words that follow "is", such as {@code blocked by a lock on
   *     build.lock, which make (pid 7) holds}; may be empty
   */
  public record Blocked(String program, long pid, Wait on, String detail) {

    /** Describes the process as a clause, such as {@code cat (pid 7) is blocked on a pipe}. */
    public String describe() {
      return name() + " is " + (detail.isEmpty() ? inGeneral() : detail);
    }

    private String name() {
      return program + " (pid " + pid + ")";
    }

    private String inGeneral() {
      return switch (on) {
        case STANDARD_INPUT -> "reading from its standard input";
        case PIPE -> "blocked on a pipe";
        case FILE_LOCK -> "blocked by a file lock";
        case NETWORK -> "blocked on the network";
        case SLEEP -> "sleeping";
        case OTHER -> "idle";
      };
    }
  }

  /** What a process is waiting for. */
  public enum Wait {
    /** Input on its standard input, unless another process of the command is known to write it. */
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
   * its standard input, which is a pipe}, or {@code 93% CPU, and 48 MB written over 10s when last
   * sampled}.
   */
  public String describe() {
    if (detached) {
      String survivor = blocked.isEmpty() ? "a process that" : blocked.get(0).name() + ", which";
      return "its command has exited, but %s it started%s is still running"
          .formatted(survivor, blocked.isEmpty() ? "" : ",");
    }
    return working ? describeWork() : describeWaits();
  }

  private String describeWork() {
    List<String> figures = new ArrayList<>();
    if (cpuPercent > 0) {
      figures.add(cpuPercent + "% CPU");
    }
    if (bytesWritten > 0 && (bytesRead < MEGABYTE || bytesWritten >= bytesRead / 100)) {
      figures.add(Phrases.traffic(bytesWritten) + " written");
    } else if (bytesRead > 0) {
      figures.add(Phrases.traffic(bytesRead) + " read");
    }
    if (figures.isEmpty()) {
      // The kernel does not count the bytes of most socket calls.
      figures.add("data received from the network");
    }
    Duration seconds = Duration.ofSeconds(Math.max(1, period.plusMillis(500).toSeconds()));
    return String.join(", and ", figures)
        + " over "
        + Durations.format(seconds)
        + " when last sampled";
  }

  private String describeWaits() {
    if (blocked.isEmpty()) {
      return bytesWritten == UNKNOWN
          ? "its processes are using almost no CPU, and their I/O cannot be measured"
          : "its processes are using almost no CPU and doing almost no I/O";
    }
    String first = blocked.get(0).describe();
    String both = blocked.size() > 1 ? first + ", and " + blocked.get(1).describe() : first;
    return both.length() <= READABLE_LENGTH ? both : first;
  }
}
