package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.PhaseResults;
import io.agentsync.internal.session.StoreErrors;
import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Cleans up a team's store twice a second, with a history of at most a second. */
final class SoakCleanups implements AutoCloseable {

  private static final List<String> PHASES =
      Stream.concat(SoakLedger.PHASES.stream(), Stream.of(SoakMemberMain.MEETING)).toList();

  /**
   * What a running team needs, however long it has run. A round takes about 25 records, and a saved
   * result has two records besides the payloads.
   */
  private static final Size LEVEL =
      new Size(300, PHASES.size() * (SoakTeam.MEMBERS.size() + 2), 3 * SoakTeam.MEMBERS.size(), 10);

  /**
   * The size of a store.
   *
   * @param phaseRecords the records of the phases, including their history
   * @param resultRecords the records of the saved results, including any history
   * @param agentJournals the agents' journals, including archived ones. Rotation limits each.
   */
  private record Size(int phaseRecords, int resultRecords, int agentJournals, int sessions) {
    boolean isWithin(Size limit) {
      return phaseRecords <= limit.phaseRecords
          && resultRecords <= limit.resultRecords
          && agentJournals <= limit.agentJournals
          && sessions <= limit.sessions;
    }
  }

  private final ScheduledExecutorService thread = Threads.scheduler("testkit-cleanup");
  private final AgentSynchronizer sync;
  private final JournalStore store;
  private final Random random;
  private final Future<?> repeated;
  private volatile Duration staleAgents = Duration.ZERO;

  SoakCleanups(String location, long seed) {
    sync = AgentSynchronizer.open(location);
    store = Engines.open(location, Durability.PROCESS);
    random = new Random(seed);
    repeated = thread.scheduleWithFixedDelay(this::cleanUp, 500, 500, TimeUnit.MILLISECONDS);
  }

  /** Sets how long the cleanups keep an agent that is gone. At first, that is no time at all. */
  void removeAgentsAfter(Duration age) {
    staleAgents = age;
  }

  private void cleanUp() {
    try {
      sync.cleanup(
          new CleanupOptions(
              Duration.ZERO,
              Set.of(SyncState.COMPLETED, SyncState.ERROR),
              Optional.of(staleAgents),
              Optional.of(Duration.ofSeconds(random.nextInt(2))),
              false));
    } catch (StoreException e) {
      if (!StoreErrors.mayPass(e)) {
        throw e;
      }
    }
  }

  /** Waits until the cleanups have caught up with the running team, and describes the size. */
  String requireLevel() throws ExecutionException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (true) {
      if (repeated.isDone()) {
        repeated.get();
      }
      Size size = size();
      if (size.isWithin(LEVEL)) {
        return size.toString();
      }
      assertThat(System.nanoTime() - end)
          .withFailMessage(
              "The store has grown to %s, beyond %s. The agents' journals are %s",
              size, LEVEL, agentJournals())
          .isNegative();
      Thread.sleep(200);
    }
  }

  private Size size() {
    int phaseRecords = 0;
    int resultRecords = 0;
    for (Space space : store.spaces(SyncSpaces.SYNC_POINTS)) {
      for (String phase : PHASES) {
        phaseRecords += records(space.journal(phase));
      }
      Space results = PhaseResults.of(space);
      Set<JournalName> names = new HashSet<>(store.list(results));
      names.addAll(store.archived(results));
      resultRecords += names.stream().mapToInt(this::records).sum();
    }
    return new Size(phaseRecords, resultRecords, agentJournals().size(), store.sessions().size());
  }

  private List<String> agentJournals() {
    List<String> journals = new ArrayList<>();
    for (Space space : List.of(AgentJournals.SPACE, ActivityJournals.SPACE)) {
      // A process that is killed before its first record leaves a journal that no cleanup removes.
      store.list(space).stream()
          .filter(name -> records(name) > 1)
          .forEach(name -> journals.add(name.toString()));
      store
          .archived(space)
          .forEach(name -> store.history(name, any -> journals.add(name + " (archived)")));
    }
    return journals;
  }

  private int records(JournalName name) {
    AtomicInteger records = new AtomicInteger();
    store.history(name, archived -> records.addAndGet(archived.read().size()));
    Optional<Journal> current = store.open(name);
    current.ifPresent(journal -> records.addAndGet(journal.read().size()));
    current.ifPresent(Journal::close);
    return records.get();
  }

  @Override
  public void close() {
    Threads.stop(thread);
    sync.close();
    store.close();
  }
}
