package io.agentsync.internal.history;

import io.agentsync.model.FailedGeneration;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreHealth;
import io.agentsync.model.Straggler;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.WaitTimes;
import io.agentsync.model.report.AgentFigures;
import io.agentsync.model.report.AgentFigures.Place;
import io.agentsync.model.report.Percentiles;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StageRun;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitStatus.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Counts how generations ended, how long they took, and which agents arrived last. Generations may
 * be added in any order.
 *
 * <p>This class is not thread-safe.
 */
public final class Statistics {

  private static final Comparator<Straggler> WORST_FIRST =
      Comparator.comparing(Straggler::cost)
          .thenComparingLong(Straggler::timesLast)
          .reversed()
          .thenComparing(Straggler::agent);

  private final Map<SyncState, Long> byState = new EnumMap<>(SyncState.class);
  private final Map<SyncOutcome, Long> byOutcome = new EnumMap<>(SyncOutcome.class);
  private final Map<Standing, Long> byStanding = new EnumMap<>(Standing.class);
  private final List<Duration> waits = new ArrayList<>();
  private final TreeSet<Instant> openSince = new TreeSet<>();
  private final Map<ScopedName, Straggler> stragglers = new HashMap<>();

  private final Map<ScopedName, Place> places = new HashMap<>();
  private final List<AgentFigures.Task> tasks = new ArrayList<>();
  private final Map<ScopedName, WaitHistory.Count> byWait = new HashMap<>();
  private final List<StageRun> runs = new ArrayList<>();
  private final List<WaitHistory.Drop> drops = new ArrayList<>();
  private long partial;
  private Optional<Instant> since = Optional.empty();

  /** Adds a generation. One that was called off counts only in {@link #with}. */
  public void add(ScopedName wait, CountedGeneration generation) {
    boolean calledOff = generation.standing().calledOff();
    byStanding.merge(generation.standing(), 1L, Long::sum);
    boolean failed = !calledOff && generation.state() == SyncState.ERROR;
    byWait.merge(wait, new WaitHistory.Count(1, failed ? 1 : 0), WaitHistory.Count::plus);
    generation.participants().forEach((agent, worker) -> addPlace(wait, agent, worker));
    if (!calledOff) {
      tasks.addAll(generation.tasks());
      runs.add(
          new StageRun(
              wait,
              generation.state(),
              generation.waited(),
              generation.stage(),
              generation.tasks(),
              generation.keptOpen()));
      partial += generation.partial() ? 1 : 0;
      if (!generation.dropped().isEmpty()) {
        drops.add(new WaitHistory.Drop(generation.dropped(), generation.ended().orElseThrow()));
      }
      byState.merge(generation.state(), 1L, Long::sum);
      generation.outcome().ifPresent(it -> byOutcome.merge(it, 1L, Long::sum));
      since =
          Stream.concat(since.stream(), generation.began().stream()).min(Comparator.naturalOrder());
      generation.waited().ifPresent(waits::add);
      generation.openSince().ifPresent(openSince::add);
      generation
          .straggler()
          .ifPresent(last ->
              stragglers.merge(new ScopedName(last.agent(), wait.scope()), last, Statistics::sum));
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

  /** Returns when the oldest generation that counts has begun. */
  public Optional<Instant> since() {
    return since;
  }

  /** Returns the number of gathers that have only met their minimum. */
  public long partial() {
    return partial;
  }

  public List<WaitHistory.Drop> drops() {
    return List.copyOf(drops);
  }

  public Map<ScopedName, WaitHistory.Count> byWait() {
    return Collections.unmodifiableMap(byWait);
  }

  public AgentFigures agents() {
    List<AgentFigures.Delay> delays = new ArrayList<>();
    stragglers.forEach(
        (agent, it) -> delays.add(new AgentFigures.Delay(agent, it.timesLast(), it.cost())));
    return new AgentFigures(
        delays, List.copyOf(tasks), Collections.unmodifiableMap(places), List.copyOf(runs));
  }

  /** Returns the numbers for all journals added so far. */
  public SyncStatistics result(
      StoreHealth store, List<Problem> problems, List<FailedGeneration> failures) {
    Map<String, Straggler> byName = new HashMap<>();
    stragglers.values().forEach(it -> byName.merge(it.agent(), it, Statistics::sum));
    List<Straggler> worstFirst = byName.values().stream().sorted(WORST_FIRST).toList();
    Optional<Instant> waitingSince = openSince.stream().findFirst();
    return new SyncStatistics(
        byState, byOutcome, waitTimes(), waitingSince, worstFirst, store, problems, failures);
  }

  private void addPlace(ScopedName wait, String agent, boolean worker) {
    places.merge(
        new ScopedName(agent, wait.scope()),
        new Place(wait.id(), worker),
        (known, other) -> known.worker() || !other.worker() ? known : other);
  }

  private static Straggler sum(Straggler one, Straggler other) {
    return new Straggler(
        one.agent(), one.timesLast() + other.timesLast(), one.cost().plus(other.cost()));
  }

  private Optional<WaitTimes> waitTimes() {
    Percentiles times = new Percentiles(waits);
    return waits.isEmpty()
        ? Optional.empty()
        : Optional.of(new WaitTimes(times.at(50), times.at(95), times.at(100)));
  }
}
