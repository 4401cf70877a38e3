package io.agentsync.cli.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records when processes began, called and were killed, and checks whose payloads each call got. It
 * knows nothing of the store. A beginning or a call is recorded before it happens, and a kill
 * afterward, so a slow machine cannot cause a violation.
 *
 * <p>A process has a name such as {@code a12}. Its calls have IDs such as {@code a12.3}, which are
 * also their payloads.
 */
final class MeetingLedger {

  private record Called(Meeting meeting, long began, long at, Duration timeout) {}

  private final long start = System.nanoTime();
  private final Duration countsAfterKill;
  private final Map<String, Long> beginnings = new HashMap<>();
  private final Map<String, Long> kills = new HashMap<>();
  private final Map<String, Called> calls = new HashMap<>();
  private final Map<String, Called> unknownOutcomes = new HashMap<>();
  private final List<String> lines = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private int checked;
  private int recentlyKilled;

  /** Takes the time for which a killed process may still count for those that have survived it. */
  MeetingLedger(Duration countsAfterKill) {
    this.countsAfterKill = countsAfterKill;
  }

  synchronized void begins(String process) {
    beginnings.put(process, note(process + " begins"));
  }

  /** Records that one agent of a process begins later than the process, with its registration. */
  synchronized void begins(String process, Meeting meeting) {
    beginnings.put(process + meeting.id(), note(process + " begins at " + meeting.id()));
  }

  synchronized void killed(String process) {
    kills.put(process, note(process + " has been killed"));
  }

  synchronized void calls(String call, Meeting meeting, Duration timeout) {
    String process = processOf(call);
    long began = beginnings.getOrDefault(process + meeting.id(), beginnings.get(process));
    long now = note("%s calls %s within %s".formatted(call, meeting.id(), timeout));
    Called retried = unknownOutcomes.remove(process + meeting.id());
    calls.put(call, retried != null ? retried : new Called(meeting, began, now, timeout));
  }

  synchronized void returned(String call, String outcome, List<String> payloads) {
    Called called = calls.get(call);
    String fact = "%s got %s %s at %s".formatted(call, outcome, payloads, called.meeting().id());
    note(fact);
    if (outcome.equals("THREW")) {
      // A retry may get the outcome that this call has brought about.
      unknownOutcomes.put(processOf(call) + called.meeting().id(), called);
      return;
    }
    checked++;
    // A minimum is judged at the deadline. Only the call with the shortest timeout has reached it.
    long deadline = called.at() + called.timeout().toNanos();
    long judged = outcome.equals("FORCED") && deadline <= now() ? deadline : called.at();
    for (String payload : payloads) {
      Long killed = kills.get(processOf(payload));
      if (killed == null) {
        continue;
      }
      if (killed < called.began()) {
        violation("%s, but %s was killed before the caller began".formatted(fact, payload));
      } else if (judged - killed > countsAfterKill.toNanos()) {
        violation(
            "%s, but %s was killed %d ms earlier"
                .formatted(fact, payload, Duration.ofNanos(judged - killed).toMillis()));
      } else {
        recentlyKilled++;
      }
    }
  }

  synchronized void violation(String text) {
    note("VIOLATION: " + text);
    violations.add(text);
  }

  /** Adds a line, and returns its time. */
  synchronized long note(String text) {
    long now = now();
    lines.add("%7d ms  %s".formatted(Duration.ofNanos(now).toMillis(), text));
    return now;
  }

  synchronized List<String> violations() {
    return List.copyOf(violations);
  }

  synchronized List<String> lines() {
    return List.copyOf(lines);
  }

  synchronized String summary() {
    return "%d kills, %d calls checked, %d payloads of a recently killed process, %d violations, %d s"
        .formatted(
            kills.size(),
            checked,
            recentlyKilled,
            violations.size(),
            Duration.ofNanos(now()).toSeconds());
  }

  private long now() {
    return System.nanoTime() - start;
  }

  private static String processOf(String call) {
    return call.substring(0, call.indexOf('.'));
  }
}
