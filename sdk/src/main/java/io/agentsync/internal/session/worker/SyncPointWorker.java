package io.agentsync.internal.session.worker;

import static io.agentsync.internal.session.worker.Turns.LONG_LOCK_WAIT;
import static io.agentsync.internal.session.worker.Turns.SHORT_LOCK_WAIT;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.GenerationMonitor;
import io.agentsync.internal.session.watch.LastLook;
import io.agentsync.internal.session.watch.Monitors;
import io.agentsync.internal.session.watch.SessionJobs;
import io.agentsync.internal.session.watch.WaitCauses;
import io.agentsync.internal.syncpoint.CancelOperation;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Moment;
import io.agentsync.model.NotDurableException;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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
 *   <li>It lets each operation take a step, appends the resulting records, and repeats from step 2.
 *       {@link WaiterGate} may first withdraw dead arrivals, and it and {@link ReplayGate} may hold
 *       a call back.
 * </ol>
 *
 * <p>Futures are completed after the lock is released, so user code never runs under it. {@link
 * Notifications} triggers the next turn, and {@link Turns} chooses its thread. On one machine, that
 * is a caller's thread or the listening thread. With a server, it is a pool thread, so that a slow
 * read holds up no other wait, and {@link CallLimits} ends calls on time even if a turn is slow.
 *
 * <p>A notification is only a hint, so a worker at which an agent is waiting also takes a turn once
 * a second (W-1). If the last agent is killed right after its append, the others therefore still
 * read its arrival, and carry out step 3 themselves.
 *
 * <p>If the disk is full, a call that cannot append its record fails with the engine's {@code
 * StoreException}. Agents that have already arrived keep waiting. If the end of the generation
 * cannot be written either, {@link StoreOutage} fails them with that exception a second after their
 * deadline.
 */
public final class SyncPointWorker {

  private static final int RETIRED = Integer.MIN_VALUE;

  /** Keeps the listening thread from spinning when a poll is already overdue. */
  private static final long SHORTEST_PAUSE_NANOS = 1_000_000;

  /**
   * A read this recent is fresh enough to append an arrival without reading again first. That is
   * safe because the arrival's position in the journal determines what it means. In ZooKeeper, this
   * and not waiting for the {@code ended} record reduce the cost from six requests per agent and
   * round to four.
   */
  private static final Duration JUST_NOW = Duration.ofMillis(10);

  /** What became of a journal that was to be closed. */
  enum Release {
    IN_USE,
    CLOSED,
    /** Closed, and the worker knows nothing that another process could not read. */
    FORGETTABLE
  }

  private final JournalFollower<SyncRecord, SyncPoint> journal;
  private final OperationRunner operations;
  private final GenerationMonitor monitor;
  private final WaitCauses causes;
  private final LastLook lastLook;
  private final JobGate job;
  private final WaiterGate waiters;
  private final CutOffCalls cutOff;
  private final OperationIds ids;
  private final OutcomePublisher outcomes;
  private final JournalRotation rotation;
  final StoreOutage outage;
  private final TimeSource time;
  private final Ticker ticker;
  private final JournalStore store;
  private final Notifications notifications;
  private final Consumer<JournalName> journalOpened;
  private final JournalName point;
  private final TurnLock lock;
  private final Turns turns;
  private final BatchAppender appender;
  private final PastGenerations past;
  private final KeptResults results = new KeptResults();
  private final GroupCommit groupCommit;
  private final AtomicInteger users = new AtomicInteger();
  private volatile long nextPoll;
  private volatile boolean awaited;
  private volatile boolean hasGather;
  private final AtomicBoolean notified = new AtomicBoolean();
  private volatile boolean checkCurrent;
  private volatile OptionalLong failedAt = OptionalLong.empty();

  // The rest belongs to the thread that has its turn.
  /** When the journal was last read or appended to. Any thread may read this. */
  private volatile Moment now;

  private boolean justRead;

  /** How long the end of an overdue generation has to wait for a sign of life, if it does. */
  private Optional<Duration> endInDoubt = Optional.empty();

  private boolean journalClosed = true;
  private int openings;

  /**
   * Creates a worker whose journal is still closed.
   *
   * @param journalOpened is called each time the journal is about to be opened
   */
  SyncPointWorker(
      SessionContext context,
      JournalName point,
      StoreMode mode,
      Monitors monitors,
      SessionJobs jobs,
      Notifications notifications,
      Consumer<JournalName> journalOpened) {
    this.store = context.store();
    this.time = context.time();
    this.ticker = context.ticker();
    this.point = point;
    this.notifications = notifications;
    this.journalOpened = journalOpened;
    this.groupCommit = new GroupCommit(ticker.nanos());
    this.journal = new JournalFollower<>(SyncPointJournals.KIND, store, point, results::trim);
    this.past = new PastGenerations(store, point, this::readHistory);
    this.lock = new TurnLock(this, notifications);
    this.turns = mode.turnsOf(this, lock, journal, past);
    this.causes = monitors.causesAt(point, turns::spareNanos);
    this.lastLook = causes.lastLook();
    this.monitor = monitors.monitorAt(point, causes, turns::spareNanos);
    this.outcomes = new OutcomePublisher(context, notifications, point, journal);
    this.rotation = new JournalRotation(context, journal);
    this.appender = new BatchAppender(journal, monitor);
    SharedIds sharedIds = new SharedIds(store, point, journal);
    this.job = new JobGate(jobs, point, sharedIds, this);
    this.ids = context.ids();
    HeldCalls held = new HeldCalls(ticker, causes);
    this.waiters = new WaiterGate(context, point, journal, monitors.probeAt(point), held);
    this.operations =
        new OperationRunner(
            journal,
            outcomes,
            rotation,
            past,
            causes,
            monitors.resultsAt(point, causes),
            ids,
            sharedIds,
            results,
            job,
            waiters,
            new ReplayGate(context, point, notifications, held, monitors.refusalsAt(point)));
    this.cutOff = new CutOffCalls(context, point, operations);
    this.outage = new StoreOutage(journal, operations, monitor.deadlines());
    this.now = time.now();
  }

  private void readHistory(Runnable read) {
    turns.readHistory(read);
  }

  public JournalName point() {
    return point;
  }

  Moment lastRead() {
    return now;
  }

  boolean isInTurn() {
    return turns.inProgress();
  }

  /** Runs an operation until it is done or waits; this or another thread passes its result on. */
  public void submit(PendingOperation<?> operation) {
    enqueue(operation);
    turns.requestAndTake();
  }

  /** Like {@link #submit}, for operations whose records share an append. */
  public void submitAll(List<? extends PendingOperation<?>> all) {
    all.forEach(turns::callBegun);
    operations.submitAll(all);
    turns.requestAndTake();
  }

  /** Queues an operation, so that one append can hold the records of several agents. */
  public void enqueue(PendingOperation<?> operation) {
    turns.callBegun(operation);
    // Requests no turn: the thread that has just woken this agent would take it immediately.
    operations.submit(operation);
  }

  /**
   * Runs all queued operations, or leaves them to an agent that follows, or else to the next poll.
   */
  public void runQueuedUnlessOthersFollow() {
    if (groupCommit.othersFollow(ticker.nanos())) {
      notifications.schedule(this);
    } else {
      runQueued();
    }
  }

  /** Runs all queued operations, unless another thread does that. */
  public void runQueued() {
    if (operations.anySubmitted()) {
      lock.request();
    }
    turns.take(LONG_LOCK_WAIT);
  }

  /** Gives an operation up; its sink receives the result. */
  public void cancel(PendingOperation<?> operation) {
    turns.callCanceled(operation);
    giveUp(operation);
  }

  /** As {@link #cancel}, for an observer that still wants to know if the generation has ended. */
  public void endWait(PendingOperation<?> operation) {
    turns.waitEnded(operation);
    giveUp(operation);
  }

  private void giveUp(PendingOperation<?> operation) {
    operations.cancel(operation);
    lock.request();
    turns.take(LONG_LOCK_WAIT);
  }

  /** Reads what another process has notified this one of. */
  public void notified() {
    notified.set(true);
    lock.request();
    turns.take(SHORT_LOCK_WAIT);
  }

  /** Reads the journal, and checks whether it is still the current one. */
  public void poll() {
    // Queued arrivals need not wait for that: their append finds it out.
    if (!operations.anySubmitted()) {
      checkCurrent = true;
    }
    pollUnchanged();
  }

  /** Polls a journal that is known to be unchanged, and reads it only if that is needed anyway. */
  void pollUnchanged() {
    lock.request();
    turns.take(SHORT_LOCK_WAIT);
  }

  /**
   * Removes the sync point if its newest generation has ended and is wanted. Waits for its turn.
   *
   * @return whether this call removed it
   */
  public boolean remove(Predicate<Generation> wanted, Duration maxWait) {
    lock.lock();
    try {
      holdJournal();
      journal.waitAtMost(LONG_LOCK_WAIT);
      journal.readAndCheck();
      lock.request();
      moveToNextJournal();
      return rotation.remove(wanted, this::readNewest, maxWait);
    } finally {
      unlockAndCatchUp();
    }
  }

  /**
   * Brings a job's gather up to date, and passes its state to a reader. This waits for its turn,
   * and appends nothing.
   *
   * @param forLead whether the reader needs the results, which are then held for a lead
   * @param reader runs under the lock, and must neither change the state nor keep a part of it
   * @return empty if there is no gather or the store fails, which a read of its own can explain
   */
  public <T> Optional<T> readGather(boolean forLead, Function<SyncPoint, T> reader) {
    lock.lock();
    try {
      holdJournal();
      journal.waitAtMost(LONG_LOCK_WAIT);
      if (forLead) {
        results.hold();
      }
      if (results.areMissingFrom(journal.state())) {
        journal.rewind();
      }
      readJournal(false);
      moveToNextJournal();
      SyncPoint state = journal.state();
      job.afterReading(state);
      hasGather = state.gather().isPresent();
      return hasGather ? Optional.of(reader.apply(state)) : Optional.empty();
    } catch (StoreException e) {
      justRead = false;
      checkCurrent = true;
      return Optional.empty();
    } finally {
      if (!isIdle()) {
        lock.request();
      }
      unlockAndCatchUp();
    }
  }

  /**
   * Passes the state to a reader as it was last read, without a request to the store. This waits
   * for its turn.
   *
   * @param reader runs under the lock, and must neither change the state nor keep a part of it
   */
  public <T> T inMemory(Function<SyncPoint, T> reader) {
    lock.lock();
    try {
      return reader.apply(journal.state());
    } finally {
      unlockAndCatchUp();
    }
  }

  /** Returns whether {@link #readGather} is likely to read only the newest records. */
  public boolean followsGather() {
    return hasGather && !hasJustFailed();
  }

  /** Returns whether a call is waiting here, so that the journal is polled. */
  public boolean isAwaited() {
    return awaited;
  }

  /**
   * Says whom the calls here are waiting for, and why. Any thread may ask, and is never blocked.
   */
  public String stillWaiting() {
    return lastLook.stillWaiting(time.now().wall());
  }

  /** Frees the results that {@link #readGather} has held, unless a call needs them. */
  public void letGoOfResults() {
    if (results.letGo() && lock.tryLock()) {
      try {
        results.trim(journal.state());
      } finally {
        unlockAndCatchUp();
      }
    }
  }

  /** Notes that this sync point is a phase of a team (SP-23). */
  public void usedAsPhase() {
    rotation.usedAsPhase();
  }

  private Optional<Generation> readNewest() {
    return new SyncPointReader(store).read(point).flatMap(reading -> reading.state().newest());
  }

  /** Takes one turn, under the lock. Returns what to do once the lock is released. */
  @Nullable Runnable turn(Duration maxWait) {
    holdJournal();
    journal.waitAtMost(maxWait);
    operations.takeRequests();
    if (results.areMissingFrom(journal.state())) {
      journal.rewind();
    }
    work(maxWait.compareTo(SHORT_LOCK_WAIT) > 0);
    if (outcomes.returning() > 0) {
      groupCommit.met(outcomes.returning(), ticker.nanos());
    }
    return outcomes.takePublication();
  }

  /**
   * Notifies the session that the journal is about to be opened, so that it is closed when unused.
   */
  private void holdJournal() {
    if (journalClosed) {
      journalClosed = false;
      journalOpened.accept(point);
    }
  }

  /**
   * Does all that can be done now: until each operation is done, or waits for other agents.
   *
   * @param longWait whether the thread may wait seconds for another process, not milliseconds
   */
  private void work(boolean longWait) {
    try {
      operations.releaseHeld();
      boolean isNew = job.check(operations, journal.expectsFirst());
      boolean news = notified.getAndSet(false);
      boolean onlyNotified = news && !operations.anyActive();
      boolean mustRead = news || checkCurrent || operations.anyActive() || isOverdue();
      RecordBatch batch = arrivalsBeforeReading();
      if (!mustRead && journal.inUse()) {
        now = time.now();
      } else if (isNew) {
        checkCurrent = false;
        journal.foundUnused();
        now = time.now();
      } else if (batch.isEmpty()) {
        readJournal(onlyNotified);
        operations.takeDeliveries();
      }
      justRead = mustRead;
      do {
        if (!batch.isEmpty()) {
          appender.append(batch);
          operations.takeCancellations();
          now = time.now();
        }
        if (waiters.hasFoundDead()) {
          waiters.withdrawDead();
          now = time.now();
        }
        operations.releaseHeld();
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
      } while (!batch.isEmpty() || waiters.hasFoundDead());
      operations.streamResults();
      if (mustRead) {
        job.afterReading(journal.state());
      }
      if (!operations.anyActive() && !operations.anyReading()) {
        journal.state().kept().outline(outcomes.settled());
        past.dropUnclaimed();
      }
      outage.good(journal.state(), now);
    } catch (RuntimeException | Error e) {
      justRead = false;
      checkCurrent = true;
      if (e instanceof StoreException && !(e instanceof StoreBusyException)) {
        noteFailure();
      }
      endInDoubt = Optional.empty();
      operations.releaseHeld();
      outage.failed(e, longWait, time.now());
    }
  }

  void noteFailure() {
    failedAt = OptionalLong.of(ticker.nanos());
  }

  /** Returns whether the store has failed here so recently that a write is likely to wait. */
  public boolean hasJustFailed() {
    OptionalLong last = failedAt;
    return last.isPresent() && ticker.nanos() - last.getAsLong() < CallLimits.OUTAGE_NEWS;
  }

  /**
   * Returns arrivals that can be appended before the journal is read, which saves one read. If the
   * generation has ended meanwhile, the record is ignored, and the agent arrives again. The start
   * of a job's worker counts as an arrival here, because its place in the journal decides its
   * receipt.
   */
  private RecordBatch arrivalsBeforeReading() {
    if (!justRead
        || job.cancel() != null
        || job.awaitsEntry()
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
    // In a job or on a server, a cleanup can delete the closing record before it is read (J-7).
    if (checkCurrent || (!onlyNotified && (point.space().inJob() || !store.onOneMachine()))) {
      checkCurrent = false;
      journal.readAndCheck();
    } else if (onlyNotified) {
      journal.readNotified();
    } else {
      journal.readOn();
    }
    now = time.now();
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
      past.journalChanged();
      operations.restart();
    }
  }

  /**
   * Ends the open generation if its job is canceled, it is overdue, or it can no longer complete.
   */
  private void endGenerationIfDue() {
    Generation open = isIdle() ? null : journal.state().open().orElse(null);
    endInDoubt = Optional.empty();
    CancelOperation cancel = job.cancel();
    if (open != null && cancel != null) {
      journal.appendAndRead(List.of(cancel.abort(open, ids.next(), now)));
      now = time.now();
      return;
    }
    if (open != null && monitor.isOverdue(open, now) && !operations.sparesOverdue()) {
      endInDoubt = waiters.beforeDeadline(open, now);
      now = time.now();
      if (endInDoubt.isPresent() || !open.open() || journal.over()) {
        return;
      }
    }
    List<SyncRecord> due =
        open == null ? List.of() : monitor.dueRecords(journal.state(), open, operations, now);
    if (open != null && !due.isEmpty()) {
      journal.appendAndRead(due.stream().map(it -> outage.explain(it, open, now)).toList());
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
    cutOff.resume(journal.state());
    operations.resumeEnded();
  }

  private boolean isIdle() {
    return operations.isEmpty() && outcomes.nothingToPublish();
  }

  /** Ends every turn, even one that has failed. */
  void planNextPoll() {
    awaited = !isIdle();
    hasGather = point.space().inJob() && journal.state().gather().isPresent();
    nextPoll = ticker.nextTick();
    if (awaited) {
      endInDoubt.or(() -> outage.untilDue(journal.state(), time.now())).ifPresent(this::pollWithin);
    }
    operations.untilEndOfHold().ifPresent(this::pollWithin);
    turns.afterTurn(journal.state(), outage);
    job.afterTurn(!operations.isEmpty());
  }

  private void pollWithin(Duration due) {
    if (due.toSeconds() <= 0) {
      long pause = Math.max(SHORTEST_PAUSE_NANOS, due.toNanos());
      nextPoll = Math.min(ticker.nanos() + pause, nextPoll);
    }
  }

  /**
   * Returns when {@link #poll} has to be called, by the {@link Ticker}; empty if no operation
   * waits. During a turn that is the next tick: the thread says afterwards if it has to be sooner.
   */
  OptionalLong nextPollAt() {
    boolean queued = operations.anySubmitted();
    if (!queued && !awaited && !lock.requested()) {
      return OptionalLong.empty();
    }
    if (turns.inProgress()) {
      return OptionalLong.of(ticker.nextTick());
    }
    return OptionalLong.of(queued ? groupCommit.until() : nextPoll);
  }

  /** Returns how this process times the deadlines. Only operations may use it, in their steps. */
  public DeadlineClock deadlines() {
    return monitor.deadlines();
  }

  /** Keeps the worker in use until {@link #leave}; returns false if it has retired. */
  boolean enter() {
    return users.incrementAndGet() > 0;
  }

  public void leave() {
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
  public Release release() {
    if (!lock.tryLock()) {
      return Release.IN_USE;
    }
    try {
      if (!isIdle() || lock.requested()) {
        return Release.IN_USE;
      }
      past.forget();
      journal.close();
      journalClosed = true;
      hasGather = false;
      return journal.remembersNothing() ? Release.FORGETTABLE : Release.CLOSED;
    } finally {
      unlockAndCatchUp();
    }
  }

  /** Releases the lock, and does what other threads have left to this one meanwhile. */
  private void unlockAndCatchUp() {
    lock.unlock();
    turns.take(LONG_LOCK_WAIT);
  }
}
