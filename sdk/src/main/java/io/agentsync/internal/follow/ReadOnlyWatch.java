package io.agentsync.internal.follow;

import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.EndedGeneration;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.RemovedGenerations;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.WatchOperation;
import io.agentsync.internal.view.BoundedRead;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Moment;
import io.agentsync.model.ReadOnlyStoreException;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the end of a generation by polling, for a client that may not write and therefore has
 * no session. It cannot end an overdue generation, and it does not guess the outcome, because an
 * operator can still extend the deadline.
 */
public final class ReadOnlyWatch {

  /** There are no notifications without a session, so this polls faster than a participant. */
  private static final Duration POLL = Duration.ofMillis(500);

  /** How long the participants get to end a generation. With one more poll, this meets SP-12. */
  private static final Duration GRACE = Duration.ofMillis(1_400);

  /** How long an outage may last if no deadline is running (SP-12). */
  private static final Duration OUTAGE = Duration.ofSeconds(10);

  /** How long a read may outlast the maximum wait, as for an observer with a session (SP-12). */
  private static final Duration LAST_READ = Duration.ofMillis(1_500);

  /** How often a caller checks its limits during a read. */
  private static final Duration STEP = Duration.ofMillis(100);

  /** How many of the newest archived journals each further attempt reads. */
  private static final List<Integer> REACH = List.of(1, 8, Integer.MAX_VALUE);

  private final JournalStore store;
  private final JournalName name;
  private final TimeSource time;
  private final DeadlineClock deadlines = new DeadlineClock();
  private Operation<Optional<SyncResult>> watch;
  private SyncPoint point = SyncPoint.startingAt(Head.FIRST);
  private @Nullable Long version;

  public ReadOnlyWatch(
      JournalStore store, JournalName name, WatchOperation watch, TimeSource time) {
    this.store = store;
    this.name = name;
    this.watch = watch;
    this.time = time;
  }

  /**
   * Waits for the outcome.
   *
   * @param closed is released when the caller's synchronizer is closed
   * @return empty if {@code maxWait} elapses or {@code closed} is released first
   * @throws ReadOnlyStoreException if the generation is overdue, and no other process ends it
   */
  public Optional<SyncResult> await(Moment start, Optional<Duration> maxWait, CountDownLatch closed)
      throws InterruptedException {
    // As with a session, the wait ends when the JVM exits.
    Thread hook = new Thread(closed::countDown, "agent-sync-exit");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      return keepPolling(start, maxWait, closed);
    } catch (CancellationException closedDuringRead) {
      return Optional.empty();
    } finally {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException exiting) {
        // The hook has run.
      }
    }
  }

  private Optional<SyncResult> keepPolling(
      Moment start, Optional<Duration> maxWait, CountDownLatch closed) throws InterruptedException {
    Moment answered = time.now();
    Optional<SyncResult> result = pollWithin(store, start, maxWait, closed);
    JournalStore quick = store.withShortTimeout();
    StoreUnreachableException outage = null;
    while (result.isEmpty()) {
      Moment now = time.now();
      Duration left = maxWait.map(it -> it.minus(start.elapsedUntil(now))).orElse(POLL);
      boolean elapsed = left.isNegative() || left.isZero();
      // Judge by the last successful read, so that a pause of this process is not held against
      // the participants.
      Optional<Duration> due = untilDeadline(outage == null ? answered : now);
      boolean overdue = due.filter(it -> it.plus(GRACE).isNegative()).isPresent();
      if (outage != null
          && (elapsed
              || overdue
              || (due.isEmpty() && answered.elapsedUntil(now).compareTo(OUTAGE) > 0))) {
        throw outage;
      }
      if (overdue) {
        throw new ReadOnlyStoreException(
            store.location(),
            "generation %d of \"%s\" is overdue, but no process has ended it, and a read-only client cannot. Wait for it with a role that may write"
                .formatted(point.open().orElseThrow().number(), name.id()),
            null);
      }
      if (elapsed
          || closed.await(
              (left.compareTo(POLL) < 0 ? left : POLL).toNanos(), TimeUnit.NANOSECONDS)) {
        break;
      }
      try {
        Moment asked = time.now();
        result = pollWithin(quick, start, maxWait, closed);
        answered = asked;
        outage = null;
      } catch (StoreUnreachableException e) {
        outage = e;
      }
    }
    return result;
  }

  private Optional<Duration> untilDeadline(Moment at) {
    return point.open().flatMap(open -> deadlines.untilNext(open, at).map(open.overtime()::plus));
  }

  /**
   * Polls on another thread, so that a slow server cannot hold the caller. The watch must not be
   * used again after a poll has been left behind.
   */
  private Optional<SyncResult> pollWithin(
      JournalStore from, Moment start, Optional<Duration> maxWait, CountDownLatch closed)
      throws InterruptedException {
    BoundedRead<Optional<SyncResult>> read =
        new BoundedRead<>(from, "agent-sync-watch", () -> poll(from));
    // Counted in steps, so that a pause of this process is not held against the server.
    Duration over = Duration.ZERO;
    while (over.compareTo(LAST_READ) < 0) {
      try {
        return read.await(STEP);
      } catch (TimeoutException e) {
        if (closed.getCount() == 0) {
          throw new CancellationException();
        }
        if (maxWait.filter(it -> start.elapsedUntil(time.now()).compareTo(it) > 0).isPresent()) {
          over = over.plus(STEP);
        }
      }
    }
    throw new StoreException(
        name + " in " + store.location(),
        "gave up while waiting for the server to transfer the journal. Retry with a longer maximum wait",
        new TimeoutException("the maximum wait has passed"));
  }

  private Optional<SyncResult> poll(JournalStore from) {
    Long current = from.versionsOf(List.of(name)).get(name);
    if (current != null && current.equals(version)) {
      return Optional.empty();
    }
    SyncPointReader reader = new SyncPointReader(SyncPointJournals.KIND, from);
    point =
        reader
            .read(name)
            .map(JournalReader.Reading::state)
            .or(() -> reader.current(name).filter(SyncPoint::closed))
            .orElseGet(
                () -> SyncPoint.startingAt((Head) SyncPointJournals.KIND.expectedHead(from, name)));
    Step<Optional<SyncResult>> step = next(watch);
    for (int newest : REACH) {
      if (step instanceof Step.Recall<Optional<SyncResult>> recall) {
        RemovedGenerations past = new RemovedGenerations();
        reader.history(name, newest, past::add);
        boolean all = newest == Integer.MAX_VALUE;
        point
            .oldOutcomes()
            .recall(
                past.generations(),
                all ? Head.FIRST : past.oldest().or(point::head).orElse(Head.FIRST));
        step = next(recall.then());
      }
    }
    for (int newest : REACH) {
      if (step instanceof Step.ReadAgain<Optional<SyncResult>> again) {
        reader.history(name, newest, journal -> remember(again.generation(), journal));
        step = next(again.then());
      }
    }
    if (step instanceof Step.Done<Optional<SyncResult>> done) {
      return done.result();
    }
    if (!(step instanceof Step.Wait<Optional<SyncResult>> waiting)) {
      throw new StoreException(
          store.location(),
          "the history of \"%s\" was deleted while it was being read. Try again"
              .formatted(name.id()),
          null);
    }
    watch = waiting.then();
    version = current;
    return Optional.empty();
  }

  private Step<Optional<SyncResult>> next(Operation<Optional<SyncResult>> operation) {
    return operation.next(point, time.now(), "");
  }

  private void remember(EndedGeneration wanted, SyncPoint journal) {
    journal.generations().stream()
        .filter(it -> !it.open() && it.nonce().equals(wanted.nonce()))
        .forEach(point.oldOutcomes()::remember);
  }
}
