package io.agentsync.internal.session;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.syncpoint.AfterGeneration;
import io.agentsync.internal.syncpoint.ArriveOperation;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Lookback;
import io.agentsync.internal.syncpoint.NamedRound;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.WaitingOperation;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The presence of this process in one store. All synchronizers of the process that use the store
 * share it.
 *
 * <p>It keeps a {@link SyncPointWorker} for each sync point in use, a {@link NotificationThread}
 * that wakes them, and the heartbeats of the {@link RegisteredAgents}.
 */
public final class StoreSession {

  private static final long LONGEST_JOURNAL = 4L * 1024 * 1024;

  private final JournalStore store;
  private final JournalStore impatientStore;
  private final TimeSource time;
  private final Session session;
  private final Durability durability;
  private final OperationIds ids;
  private final DeliveredOutcomes delivered;
  private final SyncPointWorkers workers = new SyncPointWorkers(this::newWorker);
  private final OngoingWork work = new OngoingWork();
  private final ThreadPoolExecutor callbacks = new CallbackThread();
  private final RegisteredAgents agents;
  private final Notifications notifications;
  private final NotificationThread notificationThread;
  private final RegistryLifeReader lives;
  private final DeadlockScanner deadlocks;
  private final WaitExplainer explainer;
  private final List<BiConsumer<JournalName, List<Cause>>> causeListeners =
      new CopyOnWriteArrayList<>();
  private final ReentrantLock closing = new ReentrantLock();
  private boolean closed;

  StoreSession(JournalStore store, TimeSource time, Moment began) {
    this.store = store;
    this.impatientStore = store.withShortTimeout();
    this.time = time;
    this.delivered = new DeliveredOutcomes(began);
    this.session = store.openSession(began);
    this.ids = new OperationIds(session.id());
    this.durability = store.durability();
    this.lives = new RegistryLifeReader(impatientStore, time);
    this.deadlocks = new DeadlockScanner(store, time);
    this.explainer = new WaitExplainer(impatientStore, time);
    this.notifications = new Notifications(store, session, workers.all());
    this.notificationThread = new NotificationThread(notifications);
    this.agents = new RegisteredAgents(store, session, time, ids, notificationThread);
    notificationThread.start();
  }

  /** Lets the waits of an owner go on for a while after the JVM has begun to exit. */
  public void allowGrace(Object owner, Duration grace) {
    work.allowGrace(owner, grace);
  }

  /** Returns the registry, to change agents on behalf of this process. */
  public RegisteredAgents agents() {
    return agents;
  }

  /**
   * Registers an agent for one execution.
   *
   * @param owner ends the execution by {@link #withdrawAll}
   * @param profile the next profile, given the present one if there is any
   * @throws io.agentsync.model.AgentConflictException if the agent is executed in this process
   *     already, or another process holds it
   */
  public AgentLease lease(Object owner, String agent, UnaryOperator<Profile> profile) {
    AgentLease lease = AgentLease.take(agents, work, agent, profile);
    work.begin(lease, owner);
    work.withdrawIfOver(lease, owner);
    return lease;
  }

  /** Passes the new causes of this process's waits at a sync point on, while some work is done. */
  public <T> T tellingCauses(JournalName point, Consumer<Cause> listener, Supplier<T> waiting) {
    ToldCauses news = new ToldCauses(listener);
    BiConsumer<JournalName, List<Cause>> own =
        (where, causes) -> {
          if (where.equals(point)) {
            news.accept(causes);
          }
        };
    causeListeners.add(own);
    try {
      return waiting.get();
    } finally {
      causeListeners.remove(own);
    }
  }

  /** Forgets which outcomes an agent was told in a run, as if its process had just started. */
  public void beginAnew(Space run, String agent) {
    delivered.beginAnew(run, agent, time.now());
  }

  /**
   * Lets an agent arrive at a sync point.
   *
   * @param owner withdraws the arrival by {@link #withdrawAll}
   * @param point the journal of the sync point
   * @param expected the spec that the agent expects; empty to accept the newest one
   */
  public SyncFuture join(
      SessionHandle owner,
      JournalName point,
      String agent,
      Optional<Spec> expected,
      SyncOptions options) {
    SyncPointWorker worker = workers.enter(point);
    try {
      SyncFuture future = begin(worker, owner, point, agent, expected, options, callbacks);
      future.enqueue();
      notificationThread.ensureLeader();
      work.withdrawIfOver(future, owner);
      return future;
    } finally {
      worker.leave();
    }
  }

  /**
   * As {@link #join}, but waits for the result. An interrupt withdraws the arrival.
   *
   * @return the result; with the interrupt flag set if the end was faster than the interrupt
   * @throws InterruptedException if the arrival was withdrawn
   * @throws AgentSyncException if the store failed
   */
  public SyncResult joinAndWait(
      SessionHandle owner,
      JournalName point,
      String agent,
      Optional<Spec> expected,
      SyncOptions options)
      throws InterruptedException {
    SyncPointWorker worker = workers.enter(point);
    try {
      SyncFuture future = begin(worker, owner, point, agent, expected, options, null);
      long delay = future.enqueue();
      work.withdrawIfOver(future, owner);
      return future.await(delay);
    } finally {
      worker.leave();
    }
  }

  private SyncFuture begin(
      SyncPointWorker worker,
      SessionHandle owner,
      JournalName point,
      String agent,
      Optional<Spec> expected,
      SyncOptions options,
      @Nullable Executor callbacks) {
    DeliveredOutcomes.Told told = delivered.of(point, agent);
    JoinRequest request =
        request(point, agent, Optional.of(session.id()), told.lookback(options), expected, options);
    SyncFuture future =
        new SyncFuture(
            worker,
            new FindGeneration(request),
            options,
            callbacks,
            new Participation(this, owner, agent, told, time.now()));
    work.begin(future, owner);
    notificationThread.beginWaiting();
    try {
      agents.waitAt(future, agent, point.id());
    } catch (RuntimeException | Error e) {
      // Closing must not wait for a call that has never begun.
      notificationThread.stopWaiting();
      work.end(future);
      throw e;
    }
    return future;
  }

  /** Lets an agent arrive without waiting. The arrival stays when this process ends (SP-17). */
  public SyncStatus arrive(
      JournalName point, String agent, Optional<Spec> expected, SyncOptions options) {
    Lookback lookback =
        options.round().isPresent()
            ? new NamedRound(options.round().get(), 0)
            : new AfterGeneration(options.after());
    return run(
        point,
        ArriveOperation.of(request(point, agent, Optional.empty(), lookback, expected, options)));
  }

  private JoinRequest request(
      JournalName point,
      String agent,
      Optional<String> holder,
      Lookback lookback,
      Optional<Spec> expected,
      SyncOptions options) {
    return new JoinRequest(
        point.id(),
        point.space().in(store.location()),
        agent,
        holder,
        lookback,
        expected,
        options.timeout(),
        options.atLeast(),
        options.status(),
        options.payload().isPresent()
            ? SyncRecordCodec.payload(options.payload().get())
            : Optional.empty(),
        options.blocking());
  }

  /** What the session remembers of one call. */
  private record Participation(
      StoreSession session,
      SessionHandle owner,
      String agent,
      DeliveredOutcomes.Told told,
      Moment start)
      implements SyncFuture.Listener {

    @Override
    public SyncResult deliver(SyncResult result) {
      if (result.outcome().ofGeneration()) {
        told.tell(result.generation());
      }
      SyncResult own = result.withWaited(start.elapsedUntil(session.time.now()));
      if (owner.results().isPresent()) {
        owner.results().get().accept(agent, own);
      }
      return own;
    }

    @Override
    public void ended(SyncFuture call) {
      session.notificationThread.stopWaiting();
      session.work.end(call);
      session.agents.stopWaiting(call, agent);
    }

    @Override
    public boolean await(SyncFuture call) throws InterruptedException {
      return session.notificationThread.await(call);
    }

    @Override
    public void wake(Thread waiting) {
      session.notificationThread.wake(waiting);
    }
  }

  /**
   * Waits at a sync point without taking part. An interrupt, the end of the patience or {@link
   * #withdrawAll} ends the wait.
   *
   * @param owner ends the wait by {@link #withdrawAll}
   * @param patience how long to wait; empty for no limit
   * @return the result; with the interrupt flag set if the thread was interrupted
   * @throws AgentSyncException if the operation is refused, or the store fails
   */
  public <T> T watch(
      Object owner, JournalName point, WaitingOperation<T> operation, Optional<Duration> patience) {
    SyncPointWorker worker = workers.enter(point);
    try {
      BlockingCall<T> call = new BlockingCall<>(worker, operation);
      work.begin(call, owner);
      notificationThread.beginWaiting();
      try {
        call.begin();
        notificationThread.ensureLeader();
        work.withdrawIfOver(call, owner);
        return call.await(patience);
      } finally {
        notificationThread.stopWaiting();
        work.end(call);
      }
    } finally {
      worker.leave();
    }
  }

  /** Runs an operation at a sync point, and waits until it is done. */
  public <T> T run(JournalName point, Operation<T> operation) {
    SyncPointWorker worker = workers.enter(point);
    try {
      return BlockingCall.run(worker, operation, notificationThread);
    } finally {
      worker.leave();
    }
  }

  /**
   * Removes a sync point if its newest generation has ended and is wanted.
   *
   * @return whether this call did
   */
  public boolean remove(JournalName point, Predicate<Generation> wanted, Duration patience) {
    SyncPointWorker worker = workers.enter(point);
    try {
      return worker.remove(wanted, patience);
    } finally {
      worker.leave();
    }
  }

  /** Withdraws all arrivals and waits of an owner, and deregisters the agents that it executes. */
  public void withdrawAll(Object owner) {
    work.leave(owner);
  }

  /** Ends the session as the JVM exits: at once, except for owners that have a grace. */
  void exit() {
    work.exit();
    close();
  }

  /**
   * Withdraws everything, and ends the session. If the exit of the JVM and the application call
   * this at once, the second call waits for the first.
   */
  void close() {
    closing.lock();
    try {
      if (!closed) {
        closed = true;
        BestEffort all = new BestEffort();
        all.run(work::close);
        all.run(notificationThread::stop);
        all.run(deadlocks::close);
        all.run(explainer::close);
        all.run(workers::releaseAll);
        all.run(this::endSession);
        all.run(callbacks::shutdown);
        all.throwLast();
      }
    } finally {
      closing.unlock();
    }
  }

  private void endSession() {
    if (agents.stop()) {
      session.end(time.now());
    } else {
      session.close();
    }
  }

  private SyncPointWorker newWorker(JournalName point) {
    notifications.listenTo(point.space());
    JournalFollower<SyncRecord, SyncPoint> journal =
        new JournalFollower<>(SyncPointJournals.KIND, impatientStore, point);
    PointHost host = new PointHost(this, point);
    OutcomePublisher outcomes = new OutcomePublisher(journal, durability, ids, session.id(), host);
    JournalRotation rotation = new JournalRotation(journal, time, ids, LONGEST_JOURNAL);
    PastGenerations past = new PastGenerations(impatientStore, point);
    WaitCauses causes =
        new WaitCauses(
            point,
            impatientStore,
            explainer,
            urgent -> causeListeners.forEach(each -> each.accept(point, urgent)));
    GenerationMonitor monitor =
        new GenerationMonitor(
            point,
            new LostAgentMonitor(lives),
            new EarlierBoots(impatientStore),
            deadlocks,
            causes,
            ids);
    OperationRunner operations =
        new OperationRunner(journal, outcomes, rotation, past, causes, ids);
    return new SyncPointWorker(journal, operations, monitor, outcomes, rotation, time, host);
  }

  /** What the worker of one sync point needs of the session. */
  private record PointHost(StoreSession session, JournalName point)
      implements SyncPointWorker.Host, OutcomePublisher.Notifier {

    @Override
    public void journalOpened() {
      session.workers.journalOpened(point);
    }

    @Override
    public void schedule(SyncPointWorker worker) {
      session.notifications.schedule(worker);
    }

    @Override
    public void notifySessions(Set<String> sessions) {
      session.notifications.notifySessions(sessions, point);
    }
  }
}
