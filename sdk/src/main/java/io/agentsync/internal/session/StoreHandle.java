package io.agentsync.internal.session;

import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.session.watch.ToldCauses;
import io.agentsync.internal.thread.ExitHook;
import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One synchronizer's or registry's reference to the process's {@link StoreSession}.
 *
 * <p>All handles for a store share one session. The session starts when the first handle needs it,
 * and ends when the last handle is closed or the program ends ({@link ExitHook}).
 *
 * <p>A {@linkplain #view view} is a handle that borrows the session of another one, its root. It
 * owns only its waits and agents, and its root does not refer to it.
 */
public final class StoreHandle implements OngoingWork.Owner {

  private static final Map<String, SharedSession> BY_STORE = new HashMap<>();

  private static final class SharedSession implements ExitHook.Resource {
    final JournalStore store;
    final StoreSession session;
    final ExitHook exitHook;
    int users;

    SharedSession(JournalStore store, StoreSession session, ThreadGroup program) {
      this.store = store;
      this.session = session;
      this.exitHook = new ExitHook(this, program);
    }

    @Override
    public boolean isInUse() {
      return session.isInUse();
    }

    @Override
    public void exit() {
      session.exit();
    }

    @Override
    public void close() {
      session.close();
    }
  }

  /** The handle that holds the session: this one, unless it is a view. */
  private final StoreHandle root;

  private final JournalStore store;
  private final TimeSource time;
  private final Moment began;

  /** Taken here, because the session may begin on a thread that the program has only borrowed. */
  private final ThreadGroup program = Thread.currentThread().getThreadGroup();

  private final Duration shutdownGrace;
  private final boolean sampling;
  private final RunningWorkers workers;
  private final Optional<? extends BiConsumer<String, SyncResult>> results;
  private final ReentrantLock lifecycle = new ReentrantLock();
  private final List<ToldCauses> causeListeners = new CopyOnWriteArrayList<>();
  private volatile @Nullable StoreSession session;
  private volatile boolean closed;
  private volatile @Nullable Supplier<String> description;
  private volatile Scope scope = Scope.NONE;
  private volatile boolean isExec;
  private volatile boolean isTool;

  /** Keeps the session from forgetting the run for as long as this handle is reachable. */
  @SuppressWarnings("UnusedVariable")
  private volatile @Nullable Object outcomesOfRun;

  /**
   * Creates a handle that has no session yet.
   *
   * @param shutdownGrace how long its waits may continue after the JVM has begun to exit
   * @param results receives each result that an agent gets through this handle
   * @param sampling whether to record what the agents of this handle are doing
   */
  public StoreHandle(
      JournalStore store,
      TimeSource time,
      Duration shutdownGrace,
      Optional<? extends BiConsumer<String, SyncResult>> results,
      boolean sampling) {
    this.root = this;
    this.workers = new RunningWorkers();
    this.sampling = sampling;
    this.store = store;
    this.time = time;
    this.began = time instanceof StoreClock clock ? clock.localNow() : time.now();
    this.shutdownGrace = shutdownGrace;
    this.results = results;
  }

  private StoreHandle(StoreHandle root, Scope scope) {
    this.root = root;
    this.workers = root.workers;
    this.scope = scope;
    this.sampling = root.sampling;
    this.store = root.store;
    this.time = root.time;
    this.began = root.began;
    this.shutdownGrace = root.shutdownGrace;
    this.results = root.results;
  }

  /** Returns a handle for a run that can be closed separately, and is closed with the root. */
  public StoreHandle view(Scope other) {
    return new StoreHandle(root, other);
  }

  @Override
  public StoreHandle root() {
    return root;
  }

  /** Names the run or job that this handle is for, before it is used. */
  public void useScope(Scope value) {
    scope = value;
  }

  public Scope scope() {
    return scope;
  }

  /** Returns whether this handle or its root has been closed. */
  public boolean isClosed() {
    return closed || root.closed;
  }

  /** Returns whether to record what the agents of this handle are doing. */
  public boolean sampling() {
    return sampling;
  }

  /**
   * Sets how causes describe the store. A shared session uses the last description it was given.
   */
  public void describeStoreAs(Supplier<String> text) {
    description = text;
  }

  /**
   * Makes the arrivals of the root and its views say that a script has made them. Their outcomes
   * leave large results in the store until they are used, and so cannot be read after closing.
   */
  public void actAsTool() {
    root.isTool = true;
  }

  public boolean isTool() {
    return root.isTool;
  }

  /** Promises that the root stays open until it has recorded the end of each command. */
  public void actAsExec() {
    root.isExec = true;
  }

  /** Returns whether that promise has been made. */
  public boolean isExec() {
    return root.isExec;
  }

  /** Returns the results of a gather in a form that its lead can read (G-17). */
  public Map<String, Object> readable(Scope ofGather, Map<String, Object> results) {
    ResultValues values = new ResultValues(store, ofGather);
    return root.isTool ? values.checked(results) : values.loaded(results);
  }

  /** Like the other form, for the outcome of a wait. */
  public SyncResult readable(Scope ofGather, SyncResult it) {
    if (!ofGather.isJob()) {
      return it;
    }
    return new SyncResult(
        it.syncId(),
        it.generation(),
        it.outcome(),
        it.late(),
        it.required(),
        it.arrived(),
        it.missing(),
        it.excused(),
        readable(ofGather, Payloads.exact(it.payloads())),
        it.reason(),
        it.actor(),
        it.waited(),
        it.cause());
  }

  /** Passes the result of an agent on to the listeners, if there are any. */
  public void tell(String agent, SyncResult result) {
    if (results.isPresent()) {
      results.get().accept(agent, result);
    }
  }

  /**
   * Runs code that waits at a sync point, and passes the new causes of this process's waits there
   * to a listener. Does not begin a session, so a call that is refused creates no store.
   *
   * @param givenUp receives the wait afterward, if it was given up
   */
  public <T> T tellingCauses(
      JournalName point,
      Consumer<Explanation> listener,
      Consumer<Desertion> givenUp,
      Supplier<T> waiting) {
    ToldCauses own = new ToldCauses(point, listener);
    causeListeners.add(own);
    present().ifPresent(begun -> begun.causeListeners().addAll(List.of(own)));
    try {
      return waiting.get();
    } finally {
      causeListeners.remove(own);
      Optional.ofNullable(session).ifPresent(begun -> begun.causeListeners().remove(own));
      own.givenUp().ifPresent(givenUp);
    }
  }

  /** Returns whether a drain has begun, or the JVM's exit while this handle's session was open. */
  public boolean isExiting() {
    return workers.isDraining() || isJvmExiting();
  }

  /** Returns whether the JVM's exit has stopped the waits of this handle's session. */
  public boolean isJvmExiting() {
    StoreSession known = session;
    return known != null && known.isExiting();
  }

  /** Returns the running workers of the root and all of its views. */
  public RunningWorkers workers() {
    return workers;
  }

  /** Returns the error for work that a drain keeps from starting. */
  public AgentSyncException refusal(String work) {
    return new AgentSyncException(
        work + " was not started, because its process is shutting down.",
        new CancellationException());
  }

  /**
   * Starts no more workers, gives the running ones the rest of the grace period to deliver, and
   * then stops the fan-outs (JOB-11). Without a grace period, this does nothing.
   */
  public void drain() {
    StoreSession mine = root.present().orElse(null);
    if (mine != null && !shutdownGrace.isZero()) {
      mine.drain(root, workers, shutdownGrace);
    }
  }

  /** Hooks start in any order, so the session may not know this yet. */
  public static boolean isJvmShuttingDown() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException exiting) {
      return true;
    }
  }

  /** Returns the session, if this handle has used it. */
  public Optional<StoreSession> present() {
    return isClosed() ? Optional.empty() : Optional.ofNullable(session);
  }

  /** Frees the results that the session has kept for leads of this job that may yet come. */
  public void letGoOfResults() {
    Space gathers = SyncSpaces.gathers(scope);
    present().ifPresent(it -> it.letGoOfResults(name -> name.space().equals(gathers)));
  }

  /** Returns the session; begins it if there is none. */
  public StoreSession session() {
    StoreSession known = session;
    if (known != null && !isClosed()) {
      return known;
    }
    lifecycle.lock();
    try {
      if (isClosed()) {
        throw new AgentSyncException(
            "The synchronizer or registry for %s has been closed. Open a new one."
                .formatted(store.location()));
      }
      StoreSession mine = session;
      if (mine == null) {
        mine = root == this ? beginSession() : root.session();
        outcomesOfRun = mine.holdRun(scope);
        session = mine;
        mine.causeListeners().addAll(causeListeners);
      }
      return mine;
    } finally {
      lifecycle.unlock();
    }
  }

  private StoreSession beginSession() {
    StoreSession mine = acquire(store, time, began, program);
    if (time instanceof StoreClock own && mine.time() instanceof StoreClock shared) {
      own.follow(shared);
    }
    if (!shutdownGrace.isZero()) {
      mine.allowGrace(this, shutdownGrace);
    }
    if (description != null) {
      mine.causeListeners().describeStoreAs(description);
    }
    return mine;
  }

  /** Withdraws what is still waited for and, unless this is a view, closes the store. */
  public void close() {
    close(() -> {});
  }

  /** Like {@link #close()}, and runs {@code first} as soon as this handle counts as closed. */
  public void close(Runnable first) {
    if (root == this && isJvmShuttingDown()) {
      drain();
    }
    lifecycle.lock();
    try {
      if (closed) {
        return;
      }
      closed = true;
      first.run();
      StoreSession mine = session;
      if (mine != null) {
        mine.withdrawAll(this);
      }
      if (root == this && mine == null) {
        store.close();
      } else if (root == this) {
        release(store);
      }
    } finally {
      lifecycle.unlock();
    }
  }

  /** Returns the session that this process has in a store, through any handle. */
  public static Optional<StoreSession> sessionIn(JournalStore store) {
    synchronized (BY_STORE) {
      return Optional.ofNullable(BY_STORE.get(store.location())).map(it -> it.session);
    }
  }

  private static StoreSession acquire(
      JournalStore store, TimeSource time, Moment began, ThreadGroup program) {
    synchronized (BY_STORE) {
      SharedSession shared = BY_STORE.get(store.location());
      if (shared == null) {
        shared = new SharedSession(store, StoreSession.open(store, time, began), program);
        closeOnExit(shared);
        BY_STORE.put(store.location(), shared);
      }
      shared.users++;
      return shared.session;
    }
  }

  private static void closeOnExit(SharedSession shared) {
    try {
      shared.exitHook.add();
    } catch (IllegalStateException exiting) {
      shared.session.close();
      throw new AgentSyncException(
          "The store %s cannot be used, because the JVM is shutting down."
              .formatted(shared.store.location()));
    }
  }

  @SuppressWarnings("ReferenceEquality") // Only the same instance will do.
  private static void release(JournalStore store) {
    SharedSession ended = null;
    boolean isShared;
    synchronized (BY_STORE) {
      SharedSession shared = BY_STORE.get(store.location());
      isShared = shared != null && shared.store == store;
      if (shared != null && --shared.users == 0) {
        BY_STORE.remove(store.location());
        ended = shared;
      }
    }
    try {
      if (ended != null) {
        end(ended);
      }
    } finally {
      // The session uses the store of the first handle until it ends.
      if (!isShared) {
        store.close();
      }
    }
  }

  private static void end(SharedSession ended) {
    try {
      ended.session.close();
    } finally {
      ended.exitHook.remove();
      ended.store.close();
      synchronized (BY_STORE) {
        if (BY_STORE.isEmpty()) {
          // Some pools belong to the whole JVM, so no session has shut them down.
          Threads.endIdle();
        }
      }
    }
  }
}
