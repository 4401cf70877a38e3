package io.agentsync.testkit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks what the members of a team have printed, in the order in which they appended it to one
 * file. It knows nothing of the store. A <i>step</i> is one phase of one round, counted from 0.
 */
final class SoakLedger {

  static final List<String> PHASES = List.of("collect", "process", "publish");

  private static final Pattern LINE =
      Pattern.compile("(\\d+) (\\S+) (begins|finished) (\\S+) in round (\\d+)");

  /** The last step that a member has begun, and the process that began it. */
  private record Begun(long pid, long step) {}

  private final List<String> team;
  private final Map<String, Begun> begun = new HashMap<>();
  private final Map<String, Long> finished = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private long lines;
  private long newest = -1;

  SoakLedger(List<String> team) {
    this.team = team;
  }

  void add(String line) {
    lines++;
    Matcher parts = LINE.matcher(line);
    if (!parts.matches() || !PHASES.contains(parts.group(4))) {
      violation(line, "is not a line of the ledger");
      return;
    }
    String member = parts.group(2);
    long step =
        (Long.parseLong(parts.group(5)) - 1) * PHASES.size() + PHASES.indexOf(parts.group(4));
    if (step < newest) {
      violation(line, "works on a phase that has completed");
    }
    if (parts.group(3).equals("finished")) {
      finished.merge(member, step, Math::max);
      return;
    }
    if (team.stream().anyMatch(each -> finished.getOrDefault(each, -1L) < step - 1)) {
      violation(line, "begins before all have finished the previous phase");
    }
    long pid = Long.parseLong(parts.group(1));
    Begun before = begun.put(member, new Begun(pid, step));
    if (before != null && step < before.step() + (before.pid() == pid ? 1 : 0)) {
      violation(line, "repeats more than the current phase of a restarted member");
    }
    newest = Math.max(newest, step);
  }

  private void violation(String line, String what) {
    violations.add("line %d, \"%s\", %s".formatted(lines, line, what));
  }

  /** Returns the newest step that any member has begun, or -1. */
  long step() {
    return newest;
  }

  /** Returns whether this process is the last one that has begun work as this member. */
  boolean isWorking(String member, long pid) {
    Begun last = begun.get(member);
    return last != null && last.pid() == pid;
  }

  List<String> violations() {
    return List.copyOf(violations);
  }
}
