package io.agentsync.internal.session.worker;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.session.context.Peers;
import io.agentsync.internal.session.context.ProcessPauses;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.thread.BestEffort;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends notifications to other processes and listens for theirs, using the leader/follower pattern.
 * The one thread that is listening is the <em>leader</em>. It runs a sync point's {@link
 * SyncPointWorker} when a notification arrives, when a deadline passes, when a queued arrival has
 * waited long enough ({@link GroupCommit}), and once a second while an agent is waiting there. In a
 * remote store, the worker then reads only if {@link VersionPoller} has found a change.
 *
 * <p>A blocked agent becomes the leader if there is none. A notification then wakes the agent's own
 * thread, which saves a handoff between threads. For all other calls, this class has a background
 * thread that acts as the leader.
 */
public final class Notifications implements Peers, Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Notifications.class);

  /** How often {@link #stop} checks whether the leader has left, so that closing is quick. */
  private static final long CLOSING_NANOS = Duration.ofMillis(1).toNanos();

  /** How long an idle process may take to notice the question of a cleanup (J-7). */
  private static final long BETWEEN_CHECKS = Duration.ofSeconds(2).toNanos();

  /** A call for which a thread blocks in {@link #await}. */
  public interface BlockedCall {
    /** Returns whether the call has its result or its failure. */
    boolean isSettled();

    @Nullable Thread caller();
  }

  private final Ticker ticker;
  private final ProcessPauses pauses;
  private final JournalStore store;
  private final Session session;
  private final Map<JournalName, SyncPointWorker> workers;

  /** How many users each space has. Its lock also orders the calls that watch a space. */
  private final Map<Space, Integer> spaces = new HashMap<>();

  private final Map<JournalName, Runnable> signals = new ConcurrentHashMap<>();
  private final StoreMode mode;
  private volatile Thread thread = newThread();
  private final AtomicReference<@Nullable Thread> leader = new AtomicReference<>(thread);
  private final AtomicInteger waits = new AtomicInteger();

  /** The calls of the threads that wait here; one of them is the leader. */
  private final Set<BlockedCall> blocked = ConcurrentHashMap.newKeySet();

  private volatile boolean stopped;
  private volatile boolean opened;

  /** Whether an interrupt has ended the background thread. */
  private volatile boolean dismissed;

  private volatile @Nullable BooleanSupplier inUse;
  private volatile @Nullable Notifier notifier;
  private volatile @Nullable Consumer<JournalName> agentListener;
  private volatile @Nullable LongSupplier sweeper;
  private volatile @Nullable Runnable regularCheck;
  private long lastCheck;
  private volatile long wakesAt;
  private volatile boolean expectedSooner;

  /**
   * Creates notifications.
   *
   * @param workers a live view of all workers
   */
  public Notifications(
      JournalStore store,
      SessionContext context,
      Map<JournalName, SyncPointWorker> workers,
      StoreMode mode) {
    this.store = store;
    this.session = context.session();
    this.ticker = context.ticker();
    this.pauses = context.pauses();
    this.workers = workers;
    this.mode = mode;
    this.wakesAt = ticker.nanos();
    this.lastCheck = wakesAt;
  }

  /**
   * Opens the notifier as the first leader. Reads what other processes could not notify this one of
   * until then.
   */
  public void open() {
    try {
      notifier();
    } finally {
      for (SyncPointWorker worker : workers.values()) {
        worker.notified();
      }
    }
    leader.set(null);
  }

  private synchronized Notifier notifier() {
    Notifier known = notifier;
    if (known != null) {
      return known;
    }
    Notifier opened = store.notifier(session, this::awaited);
    synchronized (spaces) {
      notifier = opened;
      for (Space space : spaces.keySet()) {
        opened.watch(space);
      }
    }
    return opened;
  }

  private List<JournalName> awaited() {
    return workers.values().stream()
        .filter(worker -> worker.nextPollAt().isPresent())
        .map(SyncPointWorker::point)
        .toList();
  }

  /** Makes sure that the listening thread wakes when a worker next has to poll. */
  void schedule(SyncPointWorker worker) {
    OptionalLong poll = worker.nextPollAt();
    if (poll.isPresent() && poll.getAsLong() - wakesAt < 0) {
      expectedSooner = true;
      // A thread that is not the leader yet will recompute its wake-up time anyway.
      if (leader.get() != null) {
        wakeLeader();
      }
    }
  }

  /** Receives notifications of changes in a space, until each call has been taken back. */
  void listenTo(Space space) {
    synchronized (spaces) {
      int users = spaces.getOrDefault(space, 0);
      spaces.put(space, users + 1);
      Notifier open = notifier;
      if (users == 0 && open != null) {
        open.watch(space);
      }
    }
  }

  /** Takes one call of {@link #listenTo} back. */
  void stopListeningTo(Space space) {
    synchronized (spaces) {
      Notifier open = notifier;
      if (spaces.computeIfPresent(space, (same, users) -> users == 1 ? null : users - 1) == null
          && open != null) {
        open.unwatch(space);
      }
    }
  }

  /**
   * Has the background thread close unused journals.
   *
   * @param sweepIfDue returns the nanoseconds until it is next due, or {@link Long#MAX_VALUE}
   */
  void sweepBy(LongSupplier sweepIfDue) {
    sweeper = sweepIfDue;
    LockSupport.unpark(thread);
  }

  /** Has the background thread run a quick check every two seconds. */
  public void checkRegularly(Runnable check) {
    regularCheck = check;
  }

  /** Returns the nanoseconds until the next check. */
  private long checkIfDue() {
    long now = ticker.nanos();
    if (now - lastCheck >= BETWEEN_CHECKS) {
      lastCheck = now;
      Runnable check = regularCheck;
      if (check != null) {
        check.run();
      }
    }
    return lastCheck + BETWEEN_CHECKS - now;
  }

  @Override
  public void listenForAgents(Consumer<JournalName> listener) {
    if (agentListener == null) {
      listenTo(AgentJournals.SPACE);
    }
    agentListener = listener;
    restartIfDismissed();
    LockSupport.unpark(thread);
  }

  @Override
  public void listenFor(JournalName signal, Runnable listener) {
    signals.put(signal, listener);
  }

  @Override
  public void notifySessions(Set<String> sessions, JournalName journal) {
    notifier().notifySessions(sessions, journal);
  }

  /** Ends the current {@link #listen}, or else the next one. */
  private void wakeLeader() {
    Notifier open = notifier;
    if (open != null) {
      open.wake();
    }
  }

  /**
   * Starts the background thread.
   *
   * @param sessionInUse unless this is true, an interrupt ends the thread until the next call
   */
  public void start(BooleanSupplier sessionInUse) {
    inUse = sessionInUse;
    BestEffort.load();
    thread.start();
  }

  private Thread newThread() {
    return Threads.daemon("agent-sync-notifications", this);
  }

  /** Returns whether the background thread may end. */
  private synchronized boolean dismissIfIdle() {
    // Set first: a call that begins meanwhile either is seen here, or sees the flag.
    dismissed = true;
    BooleanSupplier needed = inUse;
    dismissed = needed != null && !needed.getAsBoolean();
    return dismissed;
  }

  private void restartIfDismissed() {
    if (dismissed) {
      synchronized (this) {
        if (dismissed && !stopped) {
          thread = newThread();
          thread.start();
          dismissed = false;
        }
      }
    }
  }

  /** Notes that a call waits, until {@link #stopWaiting}. */
  public void beginWaiting() {
    waits.incrementAndGet();
    restartIfDismissed();
  }

  public void stopWaiting() {
    waits.decrementAndGet();
  }

  public boolean hasWaits() {
    return waits.get() > 0;
  }

  /** Makes sure that there is a leader for the calls that wait. */
  public void ensureLeader() {
    if (leader.get() == null) {
      LockSupport.unpark(thread);
    }
  }

  /**
   * Waits on the thread of an agent until its call is settled, as the leader if there is no other.
   *
   * @return false if the thread has to wait in another way
   * @throws InterruptedException if the thread is interrupted first
   */
  public boolean await(BlockedCall call) throws InterruptedException {
    Thread agent = Thread.currentThread();
    if (isShared(agent)) {
      ensureLeader();
      return false;
    }
    blocked.add(call);
    try {
      while (!call.isSettled() && !stopped) {
        if (leader.compareAndSet(null, agent)) {
          lead(call);
        } else {
          LockSupport.park(this);
        }
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
      return call.isSettled();
    } catch (RuntimeException | Error e) {
      BestEffort.log(
          LOG,
          "An unexpected error occurred while an agent was listening for notifications. Another thread has taken over.",
          e);
      return false;
    } finally {
      blocked.remove(call);
      if (waits.get() > 0 && leader.get() == null && !wakeNextLeader()) {
        LockSupport.unpark(thread);
      }
    }
  }

  private void lead(BlockedCall call) {
    try {
      while (!call.isSettled() && !stopped && !Thread.currentThread().isInterrupted()) {
        listen(Ticker.TICK);
      }
    } finally {
      leader.set(null);
    }
  }

  /** Wakes a call that can become the leader; returns false if there is none. */
  private boolean wakeNextLeader() {
    for (BlockedCall call : blocked) {
      if (!call.isSettled()) {
        LockSupport.unpark(call.caller());
        return true;
      }
    }
    return false;
  }

  /** Threads of pools and virtual threads have to be free for other agents meanwhile. */
  private static boolean isShared(Thread agent) {
    return agent instanceof ForkJoinWorkerThread || agent.isVirtual();
  }

  /** Wakes the thread of a call that another thread has settled. */
  public void wake(Thread agent) {
    if (leader.get() == agent) {
      wakeLeader();
    } else {
      LockSupport.unpark(agent);
    }
  }

  public void stop() {
    stopped = true;
    mode.stopPolling();
    wakeLeader();
    LockSupport.unpark(thread);
    Threads.join(thread);
    if (!thread.isAlive()) {
      // A thread that was stopped before it could open the notifier is still the first leader.
      leader.compareAndSet(thread, null);
    }
    long deadline = ticker.nanos() + Ticker.TICK.toNanos();
    while (leader.get() != null && ticker.nanos() - deadline < 0) {
      LockSupport.parkNanos(CLOSING_NANOS);
    }
    Notifier open = notifier;
    if (open != null) {
      open.close();
    }
  }

  @Override
  public void run() {
    boolean failing = false;
    while (!stopped) {
      try {
        // Clear the flag in any case, because it would turn every pause into a busy loop.
        boolean interrupted = Thread.interrupted();
        if (!opened) {
          open();
          opened = true;
        }
        if (interrupted && dismissIfIdle()) {
          return;
        }
        listenOrRest();
        failing = false;
      } catch (RuntimeException | Error e) {
        // Keep running whatever happens: calls that do not block have no other thread to end them.
        if (!failing) {
          BestEffort.log(
              LOG,
              "An unexpected error occurred while waiting for notifications. This process will poll once a second.",
              e);
        }
        failing = true;
        LockSupport.parkNanos(this, Ticker.TICK.toNanos());
      }
    }
  }

  /** Listens while calls wait without a leader. Otherwise, polls once a second for its agents. */
  private void listenOrRest() {
    LongSupplier sweep = sweeper;
    long untilSweep = sweep == null ? Long.MAX_VALUE : sweep.getAsLong();
    long untilCheck = checkIfDue();
    boolean needed = waits.get() > 0 && leader.get() == null && !wakeNextLeader();
    if (!needed && agentListener != null) {
      LockSupport.parkNanos(this, Ticker.TICK.toNanos());
    } else if (!needed) {
      LockSupport.parkNanos(this, Math.min(untilSweep, untilCheck));
    }
    if (leader.compareAndSet(null, thread)) {
      try {
        listen(needed ? Ticker.TICK : Duration.ZERO);
      } finally {
        leader.set(null);
      }
    }
  }

  /**
   * Waits for a notification or the next poll, and wakes workers. Only the leader calls this.
   *
   * @param maxWait the maximum wait
   */
  private void listen(Duration maxWait) {
    long now = ticker.nanos();
    // Otherwise the last plan holds, also for workers that have nothing to do at this moment: an
    // agent that arrives again need not wake this thread.
    if (expectedSooner || now - wakesAt >= 0) {
      expectedSooner = false;
      // Set before the workers are asked: an agent that begins to wait meanwhile wakes the thread.
      wakesAt = ticker.nextTick();
      wakesAt = nextPoll();
    }
    long wait = Math.min(maxWait.toNanos(), Math.max(0, wakesAt - now));
    boolean done = false;
    try {
      Set<JournalName> notified = notifier().await(Duration.ofNanos(wait));
      pauses.slept(now, ticker.nanos());
      for (JournalName changed : notified) {
        wakeWorker(changed);
      }
      done = true;
    } finally {
      if (!done) {
        // The time of the next poll may be unknown.
        expectedSooner = true;
      }
      pollWhereDue();
    }
  }

  private void pollWhereDue() {
    long now = ticker.nanos();
    if (now - wakesAt >= 0) {
      for (SyncPointWorker worker : workers.values()) {
        if (isDue(worker, now)) {
          poll(worker);
        }
      }
    }
  }

  private void poll(SyncPointWorker worker) {
    if (mode.mayHaveChanged(worker.point())) {
      worker.poll();
    } else {
      worker.pollUnchanged();
    }
  }

  private void wakeWorker(JournalName changed) {
    SyncPointWorker worker = workers.get(changed);
    Consumer<JournalName> agents = agentListener;
    if (worker == null) {
      Runnable listener = signals.get(changed);
      if (listener != null) {
        listener.run();
      } else if (agents != null && AgentJournals.isRegistry(changed.space())) {
        agents.accept(changed);
      }
    } else if (isDue(worker, ticker.nanos())) {
      worker.poll();
    } else {
      worker.notified();
    }
  }

  private long nextPoll() {
    long next = ticker.nextTick();
    for (SyncPointWorker worker : workers.values()) {
      OptionalLong poll = worker.nextPollAt();
      if (poll.isPresent() && poll.getAsLong() - next < 0) {
        next = poll.getAsLong();
      }
    }
    return next;
  }

  private static boolean isDue(SyncPointWorker worker, long now) {
    OptionalLong poll = worker.nextPollAt();
    return poll.isPresent() && poll.getAsLong() - now <= 0;
  }
}
