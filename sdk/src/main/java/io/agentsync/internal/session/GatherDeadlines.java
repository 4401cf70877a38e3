package io.agentsync.internal.session;

import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the deadlines of the gathers that this process is working for, because a worker needs
 * the deadline just when it cannot read the store (SP-12). The lead often comes after its workers
 * have started, so each gather is read again at intervals that double.
 *
 * <p>This class is thread-safe.
 */
public final class GatherDeadlines {

  private final Duration firstPause;
  private final BiPredicate<JournalName, String> registered;
  private final Map<JournalName, Watch> watches = new HashMap<>();
  private final ScheduledExecutorService thread = Threads.scheduler("agent-sync-deadlines");

  /**
   * Whether each worker was registered when it started. Unlike a watch, an entry outlasts the end
   * of its gather. The size is limited, because a worker may never deliver.
   */
  private final Map<Started, Boolean> undelivered = RecentlyUsed.map();

  private record Started(JournalName gather, String worker) {}

  private static final class Watch {
    final Set<String> workers = new HashSet<>();
    final Supplier<Optional<SyncStatus>> reader;
    volatile Optional<Instant> deadline = Optional.empty();
    @Nullable Future<?> nextRead;

    Watch(Supplier<Optional<SyncStatus>> reader) {
      this.reader = reader;
    }
  }

  GatherDeadlines(Duration firstPause, BiPredicate<JournalName, String> registered) {
    this.registered = registered;
    this.firstPause = firstPause;
  }

  /** Notes that a worker has started, and the deadline that it has seen. */
  public synchronized void started(
      JournalName gather,
      String worker,
      Optional<Instant> deadline,
      Supplier<Optional<SyncStatus>> reader) {
    Watch watch = watches.computeIfAbsent(gather, any -> new Watch(reader));
    watch.workers.add(worker);
    undelivered.put(new Started(gather, worker), registered.test(gather, worker));
    if (deadline.isPresent()) {
      watch.deadline = deadline;
    }
    if (watch.nextRead == null) {
      schedule(gather, watch, firstPause);
    }
  }

  /** Returns whether a worker has started in this process, and has not delivered. */
  public synchronized boolean isWorking(JournalName gather, String worker) {
    Watch watch = watches.get(gather);
    return watch != null && watch.workers.contains(worker);
  }

  /** Notes that a worker has delivered. */
  public synchronized void finished(JournalName gather, String worker) {
    undelivered.remove(new Started(gather, worker));
    Watch watch = watches.get(gather);
    if (watch != null && watch.workers.remove(worker) && watch.workers.isEmpty()) {
      forget(gather, watch);
    }
  }

  /**
   * Returns the gathers, open or not, to which a worker may still deliver. Only the end of a
   * registration shows that a worker has stopped.
   */
  synchronized List<JournalName> undelivered() {
    return undelivered.entrySet().stream()
        .filter(it -> !it.getValue() || registered.test(it.getKey().gather(), it.getKey().worker()))
        .map(it -> it.getKey().gather())
        .toList();
  }

  /** Returns the deadline as it was last seen. */
  public synchronized Optional<Instant> of(JournalName gather) {
    return Optional.ofNullable(watches.get(gather)).flatMap(watch -> watch.deadline);
  }

  void close() {
    thread.shutdown();
  }

  private synchronized void schedule(JournalName gather, Watch watch, Duration pause) {
    if (!watch.workers.isEmpty()) {
      watch.nextRead =
          thread.schedule(
              () -> read(gather, watch, pause), pause.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void read(JournalName gather, Watch watch, Duration pause) {
    try {
      Optional<SyncStatus> open = watch.reader.get().filter(SyncStatus::open);
      if (open.isEmpty()) {
        forget(gather, watch);
        return;
      }
      watch.deadline = open.get().deadline();
    } catch (AgentSyncException e) {
      // The last deadline stands. If the error lasts, the delivery reports it.
    }
    schedule(gather, watch, pause.multipliedBy(2));
  }

  private synchronized void forget(JournalName gather, Watch watch) {
    watches.remove(gather, watch);
    if (watch.nextRead != null) {
      watch.nextRead.cancel(false);
    }
  }
}
