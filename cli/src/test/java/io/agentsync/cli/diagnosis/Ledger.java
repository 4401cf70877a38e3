package io.agentsync.cli.diagnosis;

import io.agentsync.cli.diagnosis.RandomProgram.Meet;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What the agents of a program have done and seen, kept outside the store. Queries cover the latest
 * start, unless they say otherwise. The clock advances before each step, so the times also give the
 * order.
 */
final class Ledger {

  /**
   * What a call has returned.
   *
   * @param payloads the number of the start from which each agent has arrived
   */
  record Result(SyncOutcome outcome, Map<String, Integer> payloads, boolean late) {

    static Result of(SyncResult result) {
      Map<String, Integer> payloads = new TreeMap<>();
      result.payloads().forEach((agent, start) -> payloads.put(agent, ((Number) start).intValue()));
      return new Result(result.outcome(), payloads, result.late());
    }

    static Result of(JsonNode json) {
      Map<String, Integer> payloads = new TreeMap<>();
      json.get("payloads").forEachEntry((agent, start) -> payloads.put(agent, start.asInt()));
      return new Result(
          SyncOutcome.valueOf(json.get("outcome").asString()),
          payloads,
          json.get("late").asBoolean());
    }
  }

  /** One call at a barrier. It has no result if it was interrupted or killed. */
  static final class Entry {
    final PlayedAgent agent;
    final Meet barrier;
    final Instant arrived;
    volatile Instant left = Instant.MAX;
    volatile @Nullable Result result;
    volatile boolean killed;

    /** The cause that came with the result, if any. */
    volatile @Nullable ShownCause cause;

    /** What the caller got instead of a result, if it gave up. */
    volatile @Nullable SyncResult withdrawn;

    volatile @Nullable TimeoutException timeout;

    private Entry(PlayedAgent agent, Meet barrier, Instant arrived) {
      this.agent = agent;
      this.barrier = barrier;
      this.arrived = arrived;
    }

    void leave(Instant now, boolean byKill) {
      killed = byKill;
      left = now;
    }

    boolean isDeadAt(Instant time) {
      return killed && !left.isAfter(time);
    }

    /** A late or refused call leaves no arrival. */
    boolean hasArrived() {
      Result known = result;
      return known == null || !(known.late() || known.outcome() == SyncOutcome.MISMATCH);
    }

    boolean wasGivenUp() {
      return result == null && !killed && left.equals(agent.gaveUpAt);
    }

    boolean hasFailed() {
      Result known = result;
      return known != null && !known.outcome().success();
    }

    boolean got(SyncOutcome outcome) {
      Result known = result;
      return known != null && known.outcome() == outcome;
    }

    @Override
    public String toString() {
      return "%s (%s) of start %d %s, from %s to %s, and gets %s"
          .formatted(agent.name, agent.script.style(), agent.start, barrier, arrived, left, result);
    }
  }

  /** An operator's excuse of a missing agent. */
  record Excused(String syncId, String agent, Instant at) {}

  private final ManualTime time;
  private final List<Instant> moments = new ArrayList<>();
  private final List<Entry> entries = new CopyOnWriteArrayList<>();
  private final List<Excused> excuses = new ArrayList<>();
  private int start;
  private int firstMoment;

  Ledger(ManualTime time) {
    this.time = time;
  }

  void beginStart() {
    start++;
    firstMoment = moments.size();
  }

  int start() {
    return start;
  }

  Instant now() {
    return time.now().wall();
  }

  void advance(Duration pause) {
    time.advance(pause);
    moments.add(now());
  }

  /** Returns each time that the clock has shown. */
  List<Instant> moments() {
    return moments.subList(firstMoment, moments.size());
  }

  /** Returns each time that the clock has shown in any start. */
  List<Instant> allMoments() {
    return moments;
  }

  Entry arrive(PlayedAgent agent, Meet barrier) {
    Entry entry = new Entry(agent, barrier, now());
    entries.add(entry);
    return entry;
  }

  List<String> syncIds() {
    return latestCalls().map(it -> it.barrier.syncId()).distinct().toList();
  }

  List<Entry> callsAt(String syncId) {
    return latestCalls().filter(it -> it.barrier.syncId().equals(syncId)).toList();
  }

  private Stream<Entry> latestCalls() {
    return entries.stream().filter(it -> it.agent.start == start);
  }

  /** Returns the calls of all starts, the oldest first. */
  List<Entry> allCalls() {
    return List.copyOf(entries);
  }

  void excuse(String syncId, String agent) {
    excuses.add(new Excused(syncId, agent, now()));
  }

  /** Returns the agents that were excused at a sync point between two times, inclusive. */
  List<String> excusedAt(String syncId, Instant from, Instant to) {
    return excuses.stream()
        .filter(it -> it.syncId().equals(syncId))
        .filter(it -> !it.at().isBefore(from) && !it.at().isAfter(to))
        .map(Excused::agent)
        .toList();
  }
}
