package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Spellings;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.model.Moment;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Knows where agents have arrived in one run, or in no run. This class is not thread-safe. */
public final class Sightings {

  private final Map<String, List<Sighting>> byAgent = new HashMap<>();
  private final Map<String, NavigableMap<Instant, Sighting>> byTime = new HashMap<>();
  private final Function<String, List<Map<String, Sighting>>> otherRuns;
  private final Function<String, Optional<WaitInOtherRun>> waitsInOtherRuns;
  private @Nullable Spellings spellings;

  /** Collects sightings that follow no wait into another run. */
  public Sightings(
      List<Map<String, Sighting>> syncPoints,
      Function<String, List<Map<String, Sighting>>> otherRuns) {
    this(syncPoints, otherRuns, agent -> Optional.empty());
  }

  /**
   * Collects the sightings.
   *
   * @param syncPoints the sightings at each sync point, by agent
   * @param otherRuns reads the same for the sync points of one ID in other runs
   * @param waitsInOtherRuns reads an agent's latest wait in another run
   */
  public Sightings(
      List<Map<String, Sighting>> syncPoints,
      Function<String, List<Map<String, Sighting>>> otherRuns,
      Function<String, Optional<WaitInOtherRun>> waitsInOtherRuns) {
    this.waitsInOtherRuns = waitsInOtherRuns;
    this.otherRuns = otherRuns;
    for (Map<String, Sighting> point : syncPoints) {
      point.forEach(
          (agent, seen) -> byAgent.computeIfAbsent(agent, its -> new ArrayList<>()).add(seen));
    }
  }

  /** Returns the sightings of an agent up to a time, the last one first. */
  public Iterable<Sighting> upTo(String agent, Instant horizon) {
    return byTime
        .computeIfAbsent(agent, this::sorted)
        .headMap(horizon, true)
        .descendingMap()
        .values();
  }

  private NavigableMap<Instant, Sighting> sorted(String agent) {
    NavigableMap<Instant, Sighting> sorted = new TreeMap<>();
    for (Sighting seen : byAgent.getOrDefault(agent, List.of())) {
      // Of two within a millisecond, the one that is still open came last.
      sorted.merge(seen.at(), seen, (one, other) -> one.openAt(Instant.MAX) ? one : other);
    }
    return sorted;
  }

  Optional<Sighting> last(String agent, Instant horizon) {
    Iterator<Sighting> all = upTo(agent, horizon).iterator();
    return all.hasNext() ? Optional.of(all.next()) : Optional.empty();
  }

  Optional<Sighting> lastArrival(String agent, Instant horizon) {
    for (Sighting seen : upTo(agent, horizon)) {
      if (!seen.isWithdrawalOf(agent)) {
        return Optional.of(seen);
      }
    }
    return Optional.empty();
  }

  /** Returns the last sighting; instead of a withdrawal, a wait that continued and ended later. */
  Optional<Sighting> lastWait(String agent, Instant horizon) {
    Optional<Sighting> last = last(agent, horizon);
    return lastArrival(agent, horizon)
        .filter(
            seen ->
                seen.endBy(horizon)
                    .filter(end -> end.due().isAfter(last.orElseThrow().at()))
                    .isPresent())
        .or(() -> last);
  }

  /** Returns an agent in other runs, except in those where the waiting agents exist too. */
  Stream<Sighting> inOtherRuns(MissingAgent agent, Set<String> waiting) {
    return otherRuns.apply(agent.here().syncId()).stream()
        .flatMap(
            point ->
                Stream.ofNullable(point.get(agent.id()))
                    .filter(
                        seen -> mayBe(agent, seen, waiting.stream().anyMatch(point::containsKey))));
  }

  private static boolean mayBe(MissingAgent agent, Sighting seen, boolean hasOwnTeam) {
    if (seen.scope().isJob() || agent.at().scope().isJob()) {
      // Each side has its own agents, so one that is registered here has only a namesake there.
      return !hasOwnTeam && agent.registered().isEmpty();
    }
    return !hasOwnTeam || seen.scope().run().isEmpty();
  }

  Optional<WaitInOtherRun> waitInOtherRun(String agent) {
    return waitsInOtherRuns.apply(agent);
  }

  /** Returns a name in use that looks like another spelling of the agent's name. */
  Optional<String> similar(String agent, Facts.Registry registry, Predicate<String> wanted) {
    if (spellings == null) {
      Set<String> names = new HashSet<>(registry.names());
      names.addAll(byAgent.keySet());
      spellings = new Spellings(names);
    }
    return spellings.other(agent, wanted);
  }

  /**
   * The last arrival of an agent at one sync point, its withdrawal, or its last record as a worker.
   *
   * @param generation its generation; may be empty if all agents have completed it, and is empty
   *     for a worker, which waits for no one
   * @param workerOf the gather for which the agent has started or delivered
   */
  public record Sighting(
      String syncId,
      Scope scope,
      Moment moment,
      Optional<Generation> generation,
      Optional<Gather> workerOf) {

    /** Creates the sighting of an agent that is not a worker there. */
    public Sighting(String syncId, Scope scope, Moment at, Optional<Generation> generation) {
      this(syncId, scope, at, generation, Optional.empty());
    }

    public Instant at() {
      return moment.wall();
    }

    /** Returns the cause with which its wait ended. In a gather, that may be a failed worker. */
    Optional<RootCause> causeOfEnd() {
      return generation.flatMap(it -> JournalCauses.passedOn(syncId, it));
    }

    LastSign sign() {
      return LastSign.seen(Optional.of(at()), Optional.of(syncId));
    }

    /** Returns the end of its generation, if that came before a time. */
    Optional<End> endBy(Instant horizon) {
      return generation.flatMap(Generation::end).filter(end -> end.due().isBefore(horizon));
    }

    /** Returns when its generation ended, or will end at the latest. */
    Instant waitedUntil() {
      Generation there = generation.orElseThrow();
      return there.end().map(End::due).or(() -> SyncStatuses.deadline(there)).orElse(Instant.MAX);
    }

    boolean isWithdrawalOf(String agent) {
      return generation.filter(it -> !it.waiting().contains(agent)).isPresent();
    }

    /** Returns whether its generation was still open at a time. */
    public boolean openAt(Instant horizon) {
      return generation.isPresent() && endBy(horizon).isEmpty();
    }
  }
}
