package io.agentsync.internal.inspect;

import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.history.Statistics;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.Space;
import io.agentsync.model.GenerationTimes;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreHealth;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitHistory.Timed;
import io.agentsync.model.report.WaitStatus.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Collects the statistics and the timeline of some spaces from all their journals, archived ones
 * included.
 */
public final class StatisticsCollector {

  /** Keeps the timeline of a busy store small enough to display. */
  private static final int MOST_GENERATIONS = 500;

  private final StoreView store;
  private final List<Space> spaces;
  private final JobIndex jobs;
  private final FailureCollector failures;
  private final Statistics statistics = new Statistics();
  private final List<Problem> problems = new ArrayList<>();
  private long journals;
  private long archivedJournals;
  private long historyBytes;
  private long tombstones;

  StatisticsCollector(
      StoreView store, List<Space> spaces, JobIndex jobs, FailureCollector failures) {
    this.jobs = jobs;
    this.store = store;
    this.spaces = spaces;
    this.failures = failures;
  }

  /** Reads all journals. */
  public WaitHistory take() {
    return history(take(name -> true, (name, journal) -> {}), List.of());
  }

  private WaitHistory history(SyncStatistics all, List<Timed> timeline) {
    return new WaitHistory(
        all,
        statistics.with(Standing.CANCELED),
        statistics.with(Standing.ABANDONED),
        statistics.partial().size(),
        statistics.agents(),
        statistics.byWait(),
        failures.withScopes(),
        timeline);
  }

  /**
   * Reads the journals of some sync points.
   *
   * @param wanted decides which sync points count
   * @param each receives what was read
   */
  private SyncStatistics take(
      Predicate<JournalName> wanted, BiConsumer<JournalName, SyncPoint> each) {
    List<JournalName> all = new ArrayList<>();
    for (Space space : spaces) {
      Set<JournalName> current = new TreeSet<>(store.list(space));
      Set<JournalName> names = new TreeSet<>(store.archived(space));
      names.addAll(current);
      names.removeIf(wanted.negate());
      all.addAll(names);
      journals += current.size();
      tombstones += store.tombstones(space).size();
    }
    SyncPointReader reader = new SyncPointReader(store.prefetch(all));
    all.forEach(name -> count(reader, name, each.andThen(failures::accept)));
    long dead = store.sessions().stream().filter(trace -> trace.life() == Life.DEAD).count();
    StoreHealth health =
        new StoreHealth(
            store.durability(), journals, archivedJournals, historyBytes, tombstones, dead);
    return statistics.result(health, problems, failures.result());
  }

  private void count(
      SyncPointReader reader, JournalName name, BiConsumer<JournalName, SyncPoint> each) {
    long archivedBefore = archivedJournals;
    try {
      reader
          .readAll(
              name,
              archived -> {
                archivedJournals++;
                historyBytes += archived.bytes();
                count(name, archived);
                each.accept(name, archived.state());
              })
          .ifPresent(
              current -> {
                count(name, current);
                if (current.state().newest().isEmpty()
                    && current.state().known()
                    && archivedJournals == archivedBefore) {
                  statistics.acceptUnopened();
                }
                each.accept(name, current.state());
              });
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
    }
  }

  private void count(JournalName name, Reading<SyncPoint> reading) {
    statistics.accept(
        new ScopedName(name.id(), SyncSpaces.scopeOf(name.space())),
        reading.state(),
        it -> jobs.standingOf(name, it));
    reading.problems().stream().filter(problem -> !problem.unused()).forEach(problems::add);
  }

  /** Puts the generations of all sync points, or of one, on one clock. */
  public WaitHistory timeline(Optional<String> syncId) {
    // By nonce: a journal that is archived meanwhile is read twice.
    Map<String, Timed> times = new HashMap<>();
    SyncStatistics all =
        take(
            name -> syncId.filter(id -> !id.equals(name.id())).isEmpty(),
            (name, journal) -> addTimes(name, journal, times));
    List<Timed> newest =
        times.values().stream()
            .sorted(
                Comparator.comparing(StatisticsCollector::interest)
                    .thenComparing(StatisticsCollector::began)
                    .reversed())
            .limit(MOST_GENERATIONS)
            .sorted(Comparator.comparing(StatisticsCollector::began))
            .toList();
    return history(all, newest);
  }

  /** Keeps a flood of completed generations from hiding the open and the failed ones. */
  private static int interest(Timed generation) {
    return generation.standing().calledOff()
        ? 0
        : generation.times().outcome().map(outcome -> outcome.success() ? 0 : 1).orElse(2);
  }

  private static Instant began(Timed generation) {
    return generation.times().arrivals().values().iterator().next();
  }

  private void addTimes(JournalName name, SyncPoint journal, Map<String, Timed> times) {
    for (Generation generation : journal.generations()) {
      if (generation.first().isPresent()) {
        times.put(
            generation.nonce(),
            new Timed(
                times(name, generation),
                SyncSpaces.scopeOf(name.space()),
                jobs.standingOf(name, generation),
                statistics.partial().contains(generation.nonce())));
      }
    }
  }

  static GenerationTimes times(JournalName name, Generation generation) {
    Map<String, Instant> arrivals = new LinkedHashMap<>();
    Optional<Gather> gather = generation.asGather();
    // The wait at a gather begins with the first lead, even if that lead has since gone.
    gather.flatMap(Gather::first).ifPresent(lead -> arrivals.put(lead.agent(), lead.at().wall()));
    for (Arrive claim : generation.claims()) {
      arrivals.putIfAbsent(claim.agent(), claim.at().wall());
    }
    // An arrival counts as waiting until the end, so the only worker among them is the last one.
    gather
        .flatMap(Gather::finalDelivery)
        .ifPresent(last -> arrivals.putIfAbsent(last.worker(), last.at().wall()));
    return new GenerationTimes(
        name.id(),
        name.space().run(),
        generation.number(),
        arrivals,
        generation.missing(),
        generation.end().map(End::at).map(Moment::wall),
        generation.end().map(End::outcome),
        generation.end().map(End::due).or(() -> SyncStatuses.deadline(generation)));
  }
}
