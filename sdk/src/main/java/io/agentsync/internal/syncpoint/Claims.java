package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.ArrivalStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The arrivals that count in one generation. Several calls may wait for the same agent: it has
 * arrived as long as one of its arrivals counts, and the latest one gives its status, its payload
 * and the number of agents that it needs (SP-5).
 */
final class Claims {

  private final Map<String, Arrive> byOp = new LinkedHashMap<>();
  private final Map<String, Arrive> latest = new HashMap<>();
  private int ok;
  private int failed;

  boolean empty() {
    return byOp.isEmpty();
  }

  boolean holds(String op) {
    return byOp.containsKey(op);
  }

  Collection<Arrive> inOrder() {
    return Collections.unmodifiableCollection(byOp.values());
  }

  Set<String> agents() {
    return latest.keySet();
  }

  /** Returns the arrival that speaks for an agent. */
  Optional<Arrive> latestOf(String agent) {
    return Optional.ofNullable(latest.get(agent));
  }

  /** Returns how many agents have arrived with status OK. */
  int ok() {
    return ok;
  }

  /** Returns how many agents have arrived with status FAILED. */
  int failed() {
    return failed;
  }

  /** Returns the payloads by agent, sorted. */
  Map<String, Object> payloads() {
    Map<String, Object> payloads = new TreeMap<>();
    for (Arrive arrival : latest.values()) {
      if (arrival.payload().isPresent()) {
        payloads.put(arrival.agent(), arrival.payload().get());
      }
    }
    return payloads;
  }

  /**
   * Returns the number of agents that is enough at the deadline: the highest one that an agent asks
   * for. Empty if an agent needs all, or none of them asks for a number (SP-20).
   */
  Optional<Integer> enoughAtDeadline() {
    int highest = 0;
    for (Arrive arrival : latest.values()) {
      if (arrival.atLeast().isEmpty()) {
        return Optional.empty();
      }
      highest = Math.max(highest, arrival.atLeast().get());
    }
    return highest == 0 ? Optional.empty() : Optional.of(highest);
  }

  /** Adds an arrival; returns false if it counts already. */
  boolean add(Arrive arrival) {
    if (byOp.putIfAbsent(arrival.op(), arrival) != null) {
      return false;
    }
    setLatest(arrival.agent(), arrival);
    return true;
  }

  /** Removes an arrival, and returns it if it counted until now. */
  @Nullable Arrive remove(String op) {
    Arrive removed = byOp.remove(op);
    if (removed != null) {
      setLatest(removed.agent(), lastOf(removed.agent()));
    }
    return removed;
  }

  private void setLatest(String agent, @Nullable Arrive now) {
    Arrive before = now == null ? latest.remove(agent) : latest.put(agent, now);
    count(before, -1);
    count(now, 1);
  }

  private void count(@Nullable Arrive arrival, int change) {
    if (arrival != null) {
      ok += arrival.status() == ArrivalStatus.OK ? change : 0;
      failed += arrival.status() == ArrivalStatus.FAILED ? change : 0;
    }
  }

  private @Nullable Arrive lastOf(String agent) {
    Arrive last = null;
    for (Arrive arrival : byOp.values()) {
      last = arrival.agent().equals(agent) ? arrival : last;
    }
    return last;
  }
}
