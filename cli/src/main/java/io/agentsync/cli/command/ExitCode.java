package io.agentsync.cli.command;

import java.util.LinkedHashMap;
import java.util.Map;

/** Exit codes of the tool. */
public enum ExitCode {
  DONE(0, "success, or healthy"),
  FINDINGS(1, "problems found: unhealthy, or not successful"),
  USAGE(2, "invalid usage"),
  UNKNOWN(3, "no such sync point or agent"),
  STORE(4, "store or part of it unreadable, output not writable, or out of memory"),
  BUSY(5, "locked by another process"),
  OPEN(6, "still open after the maximum wait"),
  INTERRUPTED(130, "interrupted by Ctrl-C"),
  TERMINATED(143, "terminated by SIGTERM");

  private final int code;
  private final String meaning;

  ExitCode(int code, String meaning) {
    this.code = code;
    this.meaning = meaning;
  }

  public int code() {
    return code;
  }

  static Map<String, String> table() {
    Map<String, String> table = new LinkedHashMap<>();
    for (ExitCode each : values()) {
      table.put(Integer.toString(each.code), each.meaning);
    }
    return table;
  }
}
