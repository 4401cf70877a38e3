package io.agentsync.cli.invocation;

import io.agentsync.model.Delivery;
import io.agentsync.model.report.Tally;
import java.util.LinkedHashMap;
import java.util.Map;

/** Exit codes of the tool. */
public enum ExitCode {
  DONE(0, "Success, or everything is healthy."),
  FINDINGS(1, "A problem was found, or the wait or repair did not succeed."),
  USAGE(2, "The command line is invalid."),
  UNKNOWN(3, "The sync point, agent or job was not found."),
  STORE(
      4,
      "Some or all of the store could not be read or written, the output could not be written, or sync-diag ran out of memory."),
  BUSY(5, "Another process holds a lock that sync-diag needs."),
  OPEN(6, "The generation was still open when the timeout expired."),
  INTERRUPTED(130, "Interrupted by Ctrl-C (SIGINT)."),
  TERMINATED(143, "Terminated by SIGTERM.");

  private final int code;
  private final String meaning;

  ExitCode(int code, String meaning) {
    this.code = code;
    this.meaning = meaning;
  }

  /** Returns the exit code for the receipt of a delivery. */
  public static ExitCode of(Delivery delivery) {
    return switch (delivery.status()) {
      case RECORDED, ALREADY_DELIVERED -> DONE;
      case LATE, TOO_LARGE -> FINDINGS;
      case UNEXPECTED -> UNKNOWN;
    };
  }

  /** Returns the exit code for a verdict. */
  public static ExitCode of(Tally verdict) {
    return verdict.healthy() ? DONE : FINDINGS;
  }

  /** Returns the code with which a shell reports a signal, such as {@code INT}. */
  public static int afterSignal(String name) {
    return switch (name) {
      case "HUP" -> 129;
      case "INT" -> INTERRUPTED.code;
      case "QUIT" -> 131;
      default -> TERMINATED.code;
    };
  }

  public int code() {
    return code;
  }

  public static Map<String, String> table() {
    Map<String, String> table = new LinkedHashMap<>();
    for (ExitCode each : values()) {
      table.put(Integer.toString(each.code), each.meaning);
    }
    return table;
  }
}
