package io.agentsync.model;

import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Statistics of all generations of a store, including its history.
 *
 * @param byState the number of generations by state, with all states
 * @param byOutcome the number of generations by outcome; only outcomes that occurred
 * @param waits the waiting times of ended generations; empty if no agent has waited
 * @param waitingSince the oldest first arrival of an open generation; empty if no agent waits
 * @param stragglers the agents that arrived last, the most expensive first
 * @param store the condition of the store
 * @param problems what could not be read; if not empty, the numbers may be too low
 * @param failures the failed generations that have a cause
 */
public record SyncStatistics(
    Map<SyncState, Long> byState,
    Map<SyncOutcome, Long> byOutcome,
    Optional<WaitTimes> waits,
    Optional<Instant> waitingSince,
    List<Straggler> stragglers,
    StoreHealth store,
    List<Problem> problems,
    List<FailedGeneration> failures) {

  /** Creates statistics without causes. */
  public SyncStatistics(
      Map<SyncState, Long> byState,
      Map<SyncOutcome, Long> byOutcome,
      Optional<WaitTimes> waits,
      Optional<Instant> waitingSince,
      List<Straggler> stragglers,
      StoreHealth store,
      List<Problem> problems) {
    this(byState, byOutcome, waits, waitingSince, stragglers, store, problems, List.of());
  }

  /** Creates statistics of a store in which no agent waits. */
  public SyncStatistics(
      Map<SyncState, Long> byState,
      Map<SyncOutcome, Long> byOutcome,
      Optional<WaitTimes> waits,
      List<Straggler> stragglers,
      StoreHealth store,
      List<Problem> problems) {
    this(byState, byOutcome, waits, Optional.empty(), stragglers, store, problems);
  }

  public SyncStatistics {
    Map<SyncState, Long> states = new EnumMap<>(SyncState.class);
    for (SyncState state : SyncState.values()) {
      states.put(state, byState.getOrDefault(state, 0L));
    }
    Map<SyncOutcome, Long> outcomes = new EnumMap<>(SyncOutcome.class);
    outcomes.putAll(byOutcome);
    byState = Collections.unmodifiableMap(states);
    byOutcome = Collections.unmodifiableMap(outcomes);
    stragglers = List.copyOf(stragglers);
    problems = List.copyOf(problems);
    failures = List.copyOf(failures);
  }

  /** Returns the number of generations, open and ended. */
  public long total() {
    return byState.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the number of generations in a state. */
  public long in(SyncState state) {
    return byState.getOrDefault(state, 0L);
  }

  /**
   * Returns the share of successful generations among the ended ones, 0 to 1; empty if none ended.
   */
  public OptionalDouble successRate() {
    long ended = in(SyncState.COMPLETED) + in(SyncState.ERROR);
    return ended == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of((double) in(SyncState.COMPLETED) / ended);
  }
}
