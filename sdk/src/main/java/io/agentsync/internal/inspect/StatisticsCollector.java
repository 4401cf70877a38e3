package io.agentsync.internal.inspect;

import io.agentsync.internal.diagnosis.Statistics;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreHealth;
import io.agentsync.model.SyncStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Collects the statistics of some spaces from all their journals, archived ones included. */
public final class StatisticsCollector {

  private final JournalStore store;
  private final List<Space> spaces;
  private final SyncPointReader reader;
  private final FailureCollector failures;
  private final Statistics statistics = new Statistics();
  private final List<Problem> problems = new ArrayList<>();
  private long journals;
  private long archivedJournals;
  private long historyBytes;
  private long tombstones;

  StatisticsCollector(JournalStore store, List<Space> spaces, FailureCollector failures) {
    this.store = store;
    this.spaces = spaces;
    this.failures = failures;
    this.reader = new SyncPointReader(store);
  }

  /** Reads all journals. */
  public SyncStatistics take() {
    return take(name -> true, (name, journal) -> {});
  }

  /**
   * Reads the journals of some sync points.
   *
   * @param wanted decides which sync points count
   * @param each receives what was read
   */
  SyncStatistics take(Predicate<JournalName> wanted, BiConsumer<JournalName, SyncPoint> each) {
    for (Space space : spaces) {
      Set<JournalName> current = new TreeSet<>(store.list(space));
      Set<JournalName> names = new TreeSet<>(store.archived(space));
      names.addAll(current);
      names.removeIf(wanted.negate());
      names.forEach(name -> count(name, each.andThen(failures::accept)));
      journals += current.size();
      tombstones += store.tombstones(space).size();
    }
    long dead = store.sessions().stream().filter(trace -> trace.life() == Life.DEAD).count();
    StoreHealth health =
        new StoreHealth(
            store.durability(), journals, archivedJournals, historyBytes, tombstones, dead);
    return statistics.result(health, problems, failures.result());
  }

  private void count(JournalName name, BiConsumer<JournalName, SyncPoint> each) {
    try {
      reader
          .readAll(
              name,
              archived -> {
                archivedJournals++;
                historyBytes += archived.bytes();
                count(archived);
                each.accept(name, archived.state());
              })
          .ifPresent(
              current -> {
                count(current);
                each.accept(name, current.state());
              });
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
    }
  }

  private void count(Reading<SyncPoint> reading) {
    statistics.accept(reading.state());
    reading.problems().stream().filter(problem -> !problem.unused()).forEach(problems::add);
  }
}
