package io.agentsync.internal.session;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.session.OperationRunner.RecordBatch;
import io.agentsync.internal.session.SyncPointWorkers.Release;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.thread.BestEffort;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.NotDurableException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does all of this process's work at one sync point. The worker has no thread of its own. Callers
 * submit operations, such as an agent's arrival, and whichever thread gets the lock takes a
 * <em>turn</em> on behalf of all of them ({@link #work}):
 *
 * <ol>
 *   <li>It reads the journal.
 *   <li>It ends the open generation if {@link GenerationMonitor} says so, for example at the
 *       deadline.
 *   <li>It has {@link OutcomePublisher} make any outcome durable and notify other processes.
 *   <li>It lets each operation take a step, {@linkplain #append appends} the resulting records, and
 *       repeats from step 2.
 * </ol>
 *
 * <p>Futures are completed after the lock is released, so user code never runs under it. {@link
 * Notifications} triggers the next turn.
 *
 * <p>If the disk is full, a call that cannot append its record fails with the engine's {@code
 * StoreException}. Agents that have already arrived keep waiting. If the end of the generation
 * cannot be written either, {@link StoreOutage} fails them with that exception a second after their
 * deadline.
 */
final class SyncPointWorker {

  private static final Logger LOG = LoggerFactory.getLogger(SyncPointWorker.class);
  private static final String UNEXPECTED =
      "An unexpected error occurred at a sync point. Its journal will be read again.";
  private static final int RETIRED = Integer.MIN_VALUE;

  /** Keeps the listening thread from spinning when a poll is already overdue. */
  private static final long SHORTEST_PAUSE_NANOS = 1_000_000;

  private static final Duration LONG_LOCK_WAIT = JournalFollower.LOCK_TIMEOUT;

  /**
   * Keeps another process's lock from stalling the listening thread, which serves every sync point.
   */
  private static final Duration SHORT_LOCK_WAIT = Duration.ofMillis(10);

  /** A read this recent is fresh enough to append an arrival without reading again first. */
  private static final Duration JUST_NOW = Duration.ofMillis(10);

  private final JournalFollower<SyncRecord, SyncPoint> journal;
  private final OperationRunner operations;
  private final GenerationMonitor monitor;
  private final OutcomePublisher outcomes;
  private final JournalRotation rotation;
  final StoreOutage outage;
  private final TimeSource time;
  final StoreSession session;
  final JournalName point;
  private final ReentrantLock lock = new ReentrantLock();
  private final GroupCommit groupCommit = new GroupCommit(System.nanoTime());
  private final AtomicInteger users = new AtomicInteger();
  private volatile long nextPoll;
  private volatile boolean requested;
  private volatile boolean awaited;
  private volatile boolean notified;
  private volatile boolean checkCurrent;

  // The rest belongs to the thread that has its turn.
  /** When the journal was last read or appended to. */
  private Moment now;

  private boolean justRead;
  private boolean journalClosed = true;
  private int openings;

  SyncPointWorker(StoreSession session, JournalName point) {
    JournalStore store = session.shortTimeoutStore;
    WaitCauses causes = new WaitCauses(session, point);
    this.session = session;
    this.point = point;
    this.time = session.time;
    this.journal = new JournalFollower<>(SyncPointJournals.KIND, store, point);
    this.monitor = new GenerationMonitor(session, point, causes);
    this.outcomes = new OutcomePublisher(session, point, journal);
    this.rotation = new JournalRotation(journal, time, session.ids, session.longestJournal);
    PastGenerations past = new PastGenerations(store, point);
    this.operations = new OperationRunner(journal, outcomes, rotation, past, causes, session.ids);
    this.outage = new StoreOutage(journal, operations, monitor.deadlines());
    this.now = time.now();
  }

  /** Runs an operation until it is done or waits; this or another thread passes its result on. */
  void submit(PendingOperation<?> operation) {
    operations.submit(operation);
    requested = true;
    lock.lock();
    if (requested) {
      takeTurnAndUnlock(LONG_LOCK_WAIT);
      takeTurns(LONG_LOCK_WAIT);
    } else {
      unlockAndCatchUp();
    }
  }

  /** Queues an operation, so that one append can hold the records of several agents. */
  void enqueue(PendingOperation<?> operation) {
    // Requests no turn: the thread that has just woken this agent would take it immediately.
    operations.submit(operation);
  }

  /**
   * Runs all queued operations, or leaves them to an agent that follows, or else to the next poll.
   */
  void runQueuedUnlessOthersFollow() {
    if (groupCommit.othersFollow(System.nanoTime())) {
      session.notifications.schedule(this);
    } else {
      runQueued();
    }
  }

  /** Runs all queued operations, unless another thread does that. */
  void runQueued() {
    if (operations.anySubmitted()) {
      requested = true;
    }
    takeTurns(LONG_LOCK_WAIT);
  }

  /** Gives an operation up; its sink receives the result. */
  void cancel(PendingOperation<?> operation) {
    operations.cancel(operation);
    requested = true;
    takeTurns(LONG_LOCK_WAIT);
  }

  /** Reads what another process has notified this one of. */
  void notified() {
    notified = true;
    requested = true;
    takeTurns(SHORT_LOCK_WAIT);
  }

  /** Reads the journal, and checks whether it is still the current one. */
  void poll() {
    // Queued arrivals need not wait for that: their append finds it out.
    if (!operations.anySubmitted()) {
      checkCurrent = true;
    }
    pollUnchanged();
  }

  /** Polls a journal that is known to be unchanged, and reads it only if that is needed anyway. */
  void pollUnchanged() {
    requested = true;
    takeTurns(SHORT_LOCK_WAIT);
  }

  /**
   * Removes the sync point if its newest generation has ended and is wanted. Waits for its turn.
   *
   * @return whether this call removed it
   */
  boolean remove(Predicate<Generation> wanted, Duration maxWait) {
    lock.lock();
    try {
      holdJournal();
      journal.waitAtMost(LONG_LOCK_WAIT);
      journal.readOn();
      requested = true;
      moveToNextJournal();
      return rotation.remove(wanted, this::readNewest, maxWait);
    } finally {
      unlockAndCatchUp();
    }
  }

  private Optional<Generation> readNewest() {
    return new SyncPointReader(session.shortTimeoutStore)
        .read(point)
        .flatMap(reading -> reading.state().newest());
  }

  /** Releases the lock, and does what other threads have left to this one meanwhile. */
  private void unlockAndCatchUp() {
    lock.unlock();
    session.notifications.schedule(this);
    takeTurns(LONG_LOCK_WAIT);
  }

  /**
   * Takes turns until none is requested, unless another thread does that already.
   *
   * @param maxWait how long the thread may wait for other processes
   */
  private void takeTurns(Duration maxWait) {
    boolean good = true;
    while (good && requested && lock.tryLock()) {
      good = takeTurnAndUnlock(maxWait);
    }
  }

  /** Logs an unexpected error and returns false: it may belong to the request of another thread. */
  private boolean takeTurnAndUnlock(Duration maxWait) {
    try {
      try {
        Runnable completions = workAndUnlock(maxWait);
        if (completions != null) {
          completions.run();
        }
        return true;
      } finally {
        session.notifications.schedule(this);
      }
    } catch (RuntimeException | Error e) {
      BestEffort.log(LOG, UNEXPECTED, e);
      return false;
    }
  }

  private @Nullable Runnable workAndUnlock(Duration maxWait) {
    requested = false;
    try {
      holdJournal();
      journal.waitAtMost(maxWait);
      operations.takeRequests();
      work(maxWait.compareTo(SHORT_LOCK_WAIT) > 0);
      if (outcomes.returning() > 0) {
        groupCommit.met(outcomes.returning(), System.nanoTime());
      }
      return outcomes.takePublication();
    } catch (RuntimeException | Error e) {
      // The next turn finds what is left.
      requested = true;
      throw e;
    } finally {
      try {
        planNextPoll();
      } finally {
        lock.unlock();
      }
    }
  }

  /**
   * Notifies the session that the journal is about to be opened, so that it is closed when unused.
   */
  private void holdJournal() {
    if (journalClosed) {
      journalClosed = false;
      session.workers.journalOpened(point);
    }
  }

  /**
   * Does all that can be done now: until each operation is done, or waits for other agents.
   *
   * @param longWait whether the thread may wait seconds for another process, not milliseconds
   */
  private void work(boolean longWait) {
    try {
      boolean onlyNotified = notified && !operations.anyActive();
      boolean mustRead = notified || checkCurrent || operations.anyActive() || isOverdue();
      notified = false;
      RecordBatch batch = arrivalsBeforeReading();
      if (!mustRead && journal.inUse()) {
        now = time.now();
      } else if (batch.isEmpty()) {
        readJournal(onlyNotified);
      }
      justRead = mustRead;
      do {
        if (!batch.isEmpty()) {
          append(batch);
        }
        moveToNextJournal();
        endGenerationIfDue();
        settleOutcomes();
        if (operations.anyActive()) {
          if (rotation.isDue() && operations.anyOpensGeneration(time.now())) {
            rotation.rotate();
          }
          moveToNextJournal();
        }
        batch = operations.step(time.now());
      } while (!batch.isEmpty());
      if (!operations.anyActive()) {
        journal.state().outline(outcomes.settled());
      }
      outage.good(journal.state(), now);
    } catch (RuntimeException | Error e) {
      justRead = false;
      checkCurrent = true;
      outage.failed(e, longWait, time.now());
    }
  }

  /**
   * Returns arrivals that can be appended before the journal is read, which saves one read. If the
   * generation has ended meanwhile, the record is ignored, and the agent arrives again.
   */
  private RecordBatch arrivalsBeforeReading() {
    if (!justRead
        || checkCurrent
        || !operations.anyActive()
        || !journal.inUse()
        || rotation.isDue()) {
      return RecordBatch.NONE;
    }
    Moment start = time.now();
    Generation open = journal.state().open().orElse(null);
    Duration since = now.until(start).orElse(JUST_NOW);
    return since.compareTo(JUST_NOW) >= 0 || (open != null && monitor.isOverdue(open, start))
        ? RecordBatch.NONE
        : operations.stepToArrivals(start);
  }

  private boolean isOverdue() {
    Generation open = journal.state().open().orElse(null);
    return open != null && monitor.isOverdue(open, time.now());
  }

  private void readJournal(boolean onlyNotified) {
    if (checkCurrent) {
      checkCurrent = false;
      journal.readAndCheck();
    } else if (onlyNotified) {
      journal.readNotified();
    } else {
      journal.readOn();
    }
    now = time.now();
  }

  /** Appends records and reads the journal up to them. */
  private void append(RecordBatch batch) {
    for (PendingOperation<?> writer : batch.writers()) {
      if (writer.lossGrace() != null) {
        monitor.beforeAppending(batch.records(), journal.state());
        break;
      }
    }
    try {
      journal.appendAndRead(batch.records());
      now = time.now();
    } catch (StoreUnreachableException e) {
      // Once the store is back, the operations check for their records, and append them again.
      throw e;
    } catch (AgentSyncException e) {
      if (e instanceof InvalidRequestException && batch.records().size() > 1) {
        appendOneByOne(batch);
      } else {
        // Such as a full disk. A record may have been written anyway: if not, its operation fails.
        batch.writers().forEach(operation -> operation.appendFailed(e));
        journal.readOn();
      }
    }
  }

  /** One record is too long, and nothing was written: the others need not fail for it. */
  private void appendOneByOne(RecordBatch batch) {
    int before = journal.openings();
    for (RecordBatch single : batch.oneByOne()) {
      // In another journal, the operations that are left start over.
      if (journal.openings() == before) {
        append(single);
      }
    }
  }

  /** Leaves a journal that was closed or removed, and starts over in the next one. */
  private void moveToNextJournal() {
    while (journal.over()) {
      // A generation may have ended in it since it was read.
      journal.readOn();
      settleOutcomes();
      operations.finishBeforeLeaving(time.now());
      journal.reopen();
      now = time.now();
    }
    if (journal.openings() != openings) {
      openings = journal.openings();
      outcomes.reset();
      rotation.reset();
      operations.restart();
    }
  }

  /** Ends the open generation if it is overdue, or can no longer complete. */
  private void endGenerationIfDue() {
    Generation open = isIdle() ? null : journal.state().open().orElse(null);
    SyncRecord end = open == null ? null : monitor.endingRecord(open, operations, now).orElse(null);
    if (end != null) {
      journal.appendAndRead(List.of(end));
      now = time.now();
    }
  }

  /** Settles the outcomes of ended generations, and resumes the operations that wait for them. */
  private void settleOutcomes() {
    if (!isIdle()) {
      try {
        if (outcomes.settle(now)) {
          now = time.now();
        }
      } catch (NotDurableException e) {
        rotation.replace(e);
      }
    }
    operations.resumeEnded();
  }

  private boolean isIdle() {
    return operations.isEmpty() && outcomes.nothingToPublish();
  }

  private void planNextPoll() {
    awaited = !isIdle();
    nextPoll = Notifications.nextTick();
    try {
      Duration due = awaited ? outage.untilDue(journal.state(), time.now()).orElse(null) : null;
      if (due != null && due.toSeconds() <= 0) {
        long pause = Math.max(SHORTEST_PAUSE_NANOS, due.toNanos());
        nextPoll = Math.min(System.nanoTime() + pause, nextPoll);
      }
    } catch (RuntimeException | Error e) {
      BestEffort.log(LOG, UNEXPECTED, e);
    }
  }

  /**
   * Returns when {@link #poll} has to be called, by {@link System#nanoTime}; empty if no operation
   * waits. During a turn that is the next tick: the thread says afterwards if it has to be sooner.
   */
  OptionalLong nextPollAt() {
    boolean queued = operations.anySubmitted();
    if (!queued && !awaited && !requested) {
      return OptionalLong.empty();
    }
    if (lock.isLocked()) {
      return OptionalLong.of(Notifications.nextTick());
    }
    return OptionalLong.of(queued ? groupCommit.until() : nextPoll);
  }

  /** Keeps the worker in use until {@link #leave}; returns false if it has retired. */
  boolean enter() {
    return users.incrementAndGet() > 0;
  }

  void leave() {
    users.decrementAndGet();
  }

  /** Retires a worker that is not in use; returns whether it has retired. */
  boolean retire() {
    return users.compareAndSet(0, RETIRED);
  }

  /** Takes {@link #retire} back. */
  void undoRetire() {
    users.set(0);
  }

  /** Closes the journal if it is not needed. */
  Release release() {
    if (!lock.tryLock()) {
      return Release.IN_USE;
    }
    try {
      if (!isIdle() || requested) {
        return Release.IN_USE;
      }
      operations.forgetPast();
      journal.close();
      journalClosed = true;
      return journal.remembersNothing() ? Release.FORGETTABLE : Release.CLOSED;
    } finally {
      unlockAndCatchUp();
    }
  }
}
