package io.agentsync.internal.history;

import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.model.FailedGeneration;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreHealth;
import io.agentsync.model.Straggler;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.WaitTimes;
import io.agentsync.model.report.WaitStatus.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Counts how generations ended, how long they took, and which agents arrived last. Journals may be
 * added in any order; a generation that occurs twice counts once.
 *
 * <p>This class is not thread-safe.
 */
public final class Statistics {

  private static final Comparator<Straggler> WORST_FIRST =
      Comparator.comparing(Straggler::cost)
          .thenComparing(Straggler::timesLast)
          .reversed()
          .thenComparing(Straggler::agent);

  private final Map<SyncState, Long> byState = new EnumMap<>(SyncState.class);
  private final Map<SyncOutcome, Long> byOutcome = new EnumMap<>(SyncOutcome.class);
  private final Map<Standing, Long> byStanding = new EnumMap<>(Standing.class);
  private final List<Duration> waits = new ArrayList<>();
  private final TreeSet<Instant> openSince = new TreeSet<>();
  private final Map<String, Straggler> stragglers = new HashMap<>();
  private final Set<String> seen = new HashSet<>();

  /** Adds all generations of a journal. Those that were called off count only in {@link #with}. */
  public void accept(SyncPoint journal, Function<Generation, Standing> standings) {
    for (Generation generation : journal.generations()) {
      if (!seen.add(generation.nonce())) {
        continue;
      }
      Standing standing = standings.apply(generation);
      byStanding.merge(standing, 1L, Long::sum);
      if (!standing.calledOff()) {
        byState.merge(generation.state(), 1L, Long::sum);
        if (generation.end().isPresent()) {
          count(generation, generation.end().get());
        } else if (!generation.claims().isEmpty()) {
          // A gather stays open after its leads have gone, but then no one is waiting.
          generation.first().ifPresent(first -> openSince.add(first.at().wall()));
        }
      }
    }
  }

  /** Adds a sync point of which only the spec is left, because its history has been pruned. */
  public void acceptUnopened() {
    byState.merge(SyncState.READY, 1L, Long::sum);
  }

  /** Returns the number of generations with a standing. */
  public long with(Standing standing) {
    return byStanding.getOrDefault(standing, 0L);
  }

  /** Returns the numbers for all journals added so far. */
  public SyncStatistics result(
      StoreHealth store, List<Problem> problems, List<FailedGeneration> failures) {
    List<Straggler> worstFirst = stragglers.values().stream().sorted(WORST_FIRST).toList();
    Optional<Instant> waitingSince = openSince.stream().findFirst();
    return new SyncStatistics(
        byState, byOutcome, waitTimes(), waitingSince, worstFirst, store, problems, failures);
  }

  private void count(Generation generation, End end) {
    byOutcome.merge(end.outcome(), 1L, Long::sum);
    generation.first().ifPresent(first -> waits.add(first.at().elapsedUntil(end.at())));
    if (end.outcome() == SyncOutcome.COMPLETED) {
      generation
          .straggler()
          .ifPresent(last -> stragglers.merge(last.agent(), last, Statistics::sum));
    }
  }

  private static Straggler sum(Straggler one, Straggler other) {
    return new Straggler(
        one.agent(), one.timesLast() + other.timesLast(), one.cost().plus(other.cost()));
  }

  private Optional<WaitTimes> waitTimes() {
    List<Duration> sorted = waits.stream().sorted().toList();
    return sorted.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new WaitTimes(percentile(sorted, 50), percentile(sorted, 95), percentile(sorted, 100)));
  }

  /** Returns a percentile by the nearest-rank method. */
  private static Duration percentile(List<Duration> sorted, int percent) {
    int rank = (sorted.size() * percent + 99) / 100;
    return sorted.get(rank - 1);
  }
}
