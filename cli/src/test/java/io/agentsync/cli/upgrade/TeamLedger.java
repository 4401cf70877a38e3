package io.agentsync.cli.upgrade;

import static io.agentsync.cli.upgrade.LedgerMember.PHASES;
import static io.agentsync.cli.upgrade.LedgerMember.TEAM;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The work that the members have logged, in the order in which they appended it to one file. The
 * ledger knows nothing of the store. A <i>step</i> is one phase of one round, counted from 0.
 */
record TeamLedger(List<Entry> entries) {

  /** One line, as in {@code 4711 scorer begins process 3}. */
  record Entry(String line, long pid, String member, boolean begins, long step) {
    static Entry parse(String line) {
      String[] words = line.split(" ", -1);
      long step = (Long.parseLong(words[4]) - 1) * PHASES.size() + PHASES.indexOf(words[3]);
      return new Entry(line, Long.parseLong(words[0]), words[1], words[2].equals("begins"), step);
    }
  }

  /** Ignores a last line that is still being written. */
  static TeamLedger parse(String text) {
    return new TeamLedger(
        text.substring(0, text.lastIndexOf('\n') + 1).lines().map(Entry::parse).toList());
  }

  /** Returns the newest step that any member has begun, or -1. */
  long step() {
    return entries.stream().mapToLong(Entry::step).max().orElse(-1);
  }

  /** Returns the newest step that this process has finished, or -1. */
  long finishedBy(long pid) {
    return entries.stream()
        .filter(it -> it.pid() == pid && !it.begins())
        .mapToLong(Entry::step)
        .max()
        .orElse(-1);
  }

  /** Returns the work that was out of turn. A skipped phase or round counts as beginning early. */
  List<String> violations() {
    List<String> violations = new ArrayList<>();
    Map<String, Long> finished = new HashMap<>();
    Map<Long, Long> begunByProcess = new HashMap<>();
    long newest = -1;
    for (Entry entry : entries) {
      if (entry.step() < newest) {
        violations.add(entry.line() + ": the team has left this phase");
      }
      newest = Math.max(newest, entry.step());
      if (!entry.begins()) {
        finished.merge(entry.member(), entry.step(), Math::max);
        continue;
      }
      if (TEAM.stream().anyMatch(it -> finished.getOrDefault(it, -1L) < entry.step() - 1)) {
        violations.add(entry.line() + ": not every member has finished the previous phase");
      }
      Long before = begunByProcess.put(entry.pid(), entry.step());
      if (before != null && before == entry.step()) {
        violations.add(entry.line() + ": this process has already done this phase");
      }
    }
    return violations;
  }
}
