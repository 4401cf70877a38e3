package io.agentsync.testkit;

import io.agentsync.journal.JournalName;
import io.agentsync.model.SyncOutcome;
import io.agentsync.testkit.AgentCall.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The log of a {@link TortureProcessMain}. It has these lines, with times of {@link
 * System#nanoTime}:
 *
 * <pre>{@code
 * call ID BEGUN DEADLINE RUN POINT AGENT
 * result AT GENERATION OUTCOME ARRIVED; MISSING; ID
 * ran FROM UNTIL
 * outage AT
 * slow AT TEXT
 * failed AT TEXT
 * gather ...
 * }</pre>
 */
final class TortureLog {

  private static final long GRACE = Duration.ofSeconds(2).toNanos();
  private static final long OWN_FAILURE = Duration.ofMillis(100).toNanos();

  /** An exit may wait 2 seconds for pending results, and gets 5 more to withdraw its waits. */
  private static final long LONGEST_EXIT = Duration.ofSeconds(2 + 5).toNanos();

  /** Longer than the time between two {@code ran} lines of a process that is running. */
  private static final long MOMENT = Duration.ofMillis(500).toNanos();

  private final String name;
  private final long ended;
  private final Map<String, Call> calls = new LinkedHashMap<>();
  private final List<long[]> ran = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private final List<Long> outages = new ArrayList<>();
  private final List<SlowCall> tooSlow = new ArrayList<>();
  private final GatherLog gathers = new GatherLog();

  private record SlowCall(long at, String line) {}

  /** A call with its sync point and deadline. */
  record Call(JournalName point, long deadline, AgentCall agentCall) {}

  /**
   * Reads a log.
   *
   * @param ended when the process was killed or asked to end; later failures are no violations
   */
  TortureLog(Path log, long ended) {
    this.name = String.valueOf(log.getFileName());
    this.ended = ended;
    try {
      String text = Files.exists(log) ? Files.readString(log) : "";
      // A kill may have cut off the last line.
      text.substring(0, text.lastIndexOf('\n') + 1).lines().forEach(this::take);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  GatherLog gathers() {
    return gathers;
  }

  Collection<Call> calls() {
    return calls.values();
  }

  /**
   * Returns the calls that threw an exception because the server was too slow. They count only if
   * the process could run for most of their last seconds, since the server and the link share its
   * processors.
   */
  List<String> tooSlow() {
    return tooSlow.stream()
        .filter(call -> ranBetween(call.at() - GRACE, call.at()) > GRACE / 2)
        .map(call -> name + ": " + call.line())
        .toList();
  }

  /** Returns failures, and calls that returned too late. */
  List<String> violations() {
    List<String> all = new ArrayList<>(violations);
    if (ranBetween(ended, Long.MAX_VALUE) > LONGEST_EXIT) {
      all.add(name + " took too long to exit");
    }
    for (Call call : calls.values()) {
      long end = call.agentCall().result().map(Result::atNanos).orElse(ended);
      long delay = Math.max(delayByOutage(call, end), delayBySuspension(call));
      long late = ranBetween(call.deadline() + delay, end);
      if (late > GRACE) {
        all.add("a call overran its deadline by %dms: %s".formatted(late / 1_000_000, call));
      }
    }
    return all;
  }

  /** A process may be suspended after it has logged a call, but before the call's time starts. */
  private long delayBySuspension(Call call) {
    long begun = call.agentCall().begunNanos();
    long stopped = begun;
    for (long[] time : ran) {
      if (stopped - begun > MOMENT) {
        break;
      } else if (time[0] - stopped > MOMENT) {
        return time[0] - stopped;
      }
      stopped = Math.max(stopped, time[1]);
    }
    return 0;
  }

  /** A call that arrives only after an outage still gets its full timeout (SP-12). */
  private long delayByOutage(Call call, long end) {
    long begun = call.agentCall().begunNanos();
    // The failure of the call itself is logged just before its result, and excuses nothing.
    return outages.stream()
        .filter(at -> at - begun > 0 && end - at > OWN_FAILURE)
        .mapToLong(at -> at - begun)
        .max()
        .orElse(0);
  }

  /** Returns how long the process could run; it may have been suspended. */
  private long ranBetween(long from, long until) {
    return ran.stream()
        .mapToLong(time -> Math.min(until, time[1]) - Math.max(from, time[0]))
        .filter(overlap -> overlap > 0)
        .sum();
  }

  private void take(String line) {
    String[] words = line.split(" ", 7);
    switch (words[0]) {
      case "call" -> {
        Optional<String> run = Optional.of(words[4]).filter(said -> !said.isEmpty());
        AgentCall begun = new AgentCall(name, words[6], Long.parseLong(words[2]), Optional.empty());
        JournalName point = TortureSyncPoint.journal(run, words[5]);
        calls.put(words[1], new Call(point, Long.parseLong(words[3]), begun));
      }
      case "result" -> {
        Result result = Result.parse(line);
        calls.computeIfPresent(
            words[6],
            (id, call) ->
                new Call(call.point(), call.deadline(), call.agentCall().withResult(result)));
        if (result.outcome() == SyncOutcome.MISMATCH) {
          violations.add(name + ": " + line);
        }
      }
      case "gather" -> gathers.take(line);
      case "ran" -> ran.add(new long[] {Long.parseLong(words[1]), Long.parseLong(words[2])});
      case "outage" -> outages.add(Long.parseLong(words[1]));
      case "slow" -> tooSlow.add(new SlowCall(Long.parseLong(words[1]), line));
      default -> {
        if (Long.parseLong(words[1]) < ended) {
          violations.add(name + ": " + line);
        }
      }
    }
  }
}
