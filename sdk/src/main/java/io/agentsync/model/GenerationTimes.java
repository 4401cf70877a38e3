package io.agentsync.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * When the agents of one generation arrived, and when it ended.
 *
 * @param syncId the sync point
 * @param run its run; empty if it is in none
 * @param number the number of the generation
 * @param arrivals the time of the first arrival of each agent, in order
 * @param missing the agents that have not arrived, sorted
 * @param endedAt the time of its end; empty while it is open
 * @param outcome its outcome; empty while it is open
 * @param due its deadline, or its end if that came first; empty if it has neither
 */
public record GenerationTimes(
    String syncId,
    Optional<String> run,
    long number,
    Map<String, Instant> arrivals,
    Set<String> missing,
    Optional<Instant> endedAt,
    Optional<SyncOutcome> outcome,
    Optional<Instant> due) {

  /** Creates the times of a generation with an unknown deadline. */
  public GenerationTimes(
      String syncId,
      Optional<String> run,
      long number,
      Map<String, Instant> arrivals,
      Set<String> missing,
      Optional<Instant> endedAt,
      Optional<SyncOutcome> outcome) {
    this(syncId, run, number, arrivals, missing, endedAt, outcome, endedAt);
  }

  public GenerationTimes {
    arrivals = Collections.unmodifiableMap(new LinkedHashMap<>(arrivals));
    missing = Names.sorted(missing);
  }

  /** Returns the agent that kept the others waiting; empty unless all of several have arrived. */
  public Optional<String> last() {
    return outcome.filter(SyncOutcome.COMPLETED::equals).isEmpty() || arrivals.size() < 2
        ? Optional.empty()
        : arrivals.keySet().stream().reduce((before, next) -> next);
  }

  /** Returns the time up to which its agents have waited. Its end may be written much later. */
  public Instant waitedUntil(Instant now) {
    return due.filter(time -> endedAt.isPresent() || time.isBefore(now)).orElse(now);
  }

  /** Returns the sum of the times that its agents have waited. */
  public Duration cost(Instant now) {
    Instant until = waitedUntil(now);
    return arrivals.values().stream()
        .filter(until::isAfter)
        .map(arrival -> Duration.between(arrival, until))
        .reduce(Duration.ZERO, Duration::plus);
  }
}
