package io.agentsync.internal.session;

import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.NamesInUse;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.session.agents.RegisteredAgents;
import io.agentsync.internal.session.context.AgentObjects;
import io.agentsync.internal.session.context.ClockInquiries;
import io.agentsync.internal.session.context.SessionClock;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.SessionLimits;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.AgentLives;
import io.agentsync.internal.session.watch.CauseListeners;
import io.agentsync.internal.session.watch.DeadlockScanner;
import io.agentsync.internal.session.watch.Monitors;
import io.agentsync.internal.session.watch.SessionJobs;
import io.agentsync.internal.session.watch.TakenNames;
import io.agentsync.internal.session.worker.Notifications;
import io.agentsync.internal.session.worker.StoreMode;
import io.agentsync.internal.session.worker.SyncPointWorker;
import io.agentsync.internal.session.worker.SyncPointWorkers;
import io.agentsync.internal.syncpoint.AfterGeneration;
import io.agentsync.internal.syncpoint.ArriveOperation;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.Lookback;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.NamedRound;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.WaitingOperation;
import io.agentsync.internal.syncpoint.PhaseCall;
import io.agentsync.internal.syncpoint.PhaseCount;
import io.agentsync.internal.syncpoint.RepairOperation;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.thread.BestEffort;
import io.agentsync.internal.view.CombinedStore;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Represents this process in one store. All synchronizers in the process that use the store share
 * one session, each through its own {@link StoreHandle}.
 *
 * <p>The session owns a {@link SyncPointWorker} for each sync point in use, the {@link
 * Notifications} that wake the workers, and the {@link RegisteredAgents} with their heartbeats. It
 * also holds the engine's {@link Session}, which shows other processes that this one is alive.
 */
public final class StoreSession {

  // Tests drive these parts by hand.
  public final SessionContext context;
  final DeliveredOutcomes delivered;
  public final Notifications notifications;
  public final SyncPointWorkers workers;

  private final SessionJobs jobs;
  private final TakenNames takenNames;
  private final OngoingWork work;
  private final RegisteredAgents agents;
  private final ActivityLog activityLog;
  private final DeadlockScanner deadlocks;
  private final WaitExplainer explainer;
  private final CallContext calls;
  private final CleanupAnswers answers;
  private final CauseListeners causeListeners = new CauseListeners();

  private final @Nullable SessionClock clock;
  private final ReentrantLock closing = new ReentrantLock();
  private final GatherDeadlines gatherDeadlines;
  private boolean closed;

  /** Opens a session, and begins to listen for notifications. */
  static StoreSession open(JournalStore store, TimeSource time, Moment began) {
    WaitExplainer explainer =
        new WaitExplainer(
            new CombinedStore(store.withShortTimeout()),
            time,
            (scope, agent) -> AgentObjects.contains(store.location(), scope, agent));
    StoreSession session =
        new StoreSession(store, time, Ticker.SYSTEM, began, SessionLimits.standard(), explainer);
    session.notifications.start(session::isInUse);
    return session;
  }

  StoreSession(
      JournalStore store,
      TimeSource time,
      Ticker ticker,
      Moment began,
      SessionLimits limits,
      WaitExplainer explainer) {
    Moment start = began;
    if (time instanceof StoreClock shared) {
      shared.calibrate();
      start = shared.upperBound(began);
      this.clock = new SessionClock(shared);
      this.delivered = new DeliveredOutcomes(began, shared);
    } else {
      this.clock = null;
      this.delivered = new DeliveredOutcomes(began, null);
    }
    this.context = SessionContext.of(store, store.openSession(start), time, ticker, limits);

    ConcurrentMap<JournalName, SyncPointWorker> inUse = new ConcurrentHashMap<>();
    this.jobs =
        new SessionJobs(
            context,
            gather -> {
              SyncPointWorker worker = inUse.get(gather);
              return worker != null && worker.isAwaited();
            });
    this.takenNames = new TakenNames(context.store(), ticker);
    AgentLives lives = new AgentLives(context.store(), time, ticker);
    StoreMode mode = StoreMode.of(context, inUse.values(), lives.watched());
    this.notifications = new Notifications(store, context, inUse, mode);

    this.activityLog = new ActivityLog(context.store(), time);
    this.agents = new RegisteredAgents(store, context, notifications, activityLog);
    agents.restoreWithSession(jobs::enter);
    lives.recognizeOwn(agents.held()::registration);
    this.gatherDeadlines =
        new GatherDeadlines(
            Duration.ofSeconds(10),
            (gather, worker) -> agents.held().isHeld(AgentJournals.at(gather, worker)));
    this.work = new OngoingWork(ticker, new DropWatch(phase -> run(phase, PhaseCount.COMPLETED)));
    this.calls =
        new CallContext(
            time,
            work,
            notifications,
            agents,
            new UnnamedPayloads(),
            new PendingWithdrawals(this::run),
            new BlockedTimes());

    this.explainer = explainer;
    this.deadlocks = new DeadlockScanner(new CombinedStore(store), time, ticker);
    ClockInquiries inquiries =
        clock == null
            ? null
            : new ClockInquiries(context, clock, notifications, agents.held()::reserveSlot);
    Monitors monitors =
        new Monitors(
            context,
            agents.held().takeovers().latestOr(start),
            lives,
            deadlocks,
            inquiries,
            explainer,
            causeListeners,
            inUse::size,
            agents.updates()::noteRefusal);
    this.workers = new SyncPointWorkers(context, inUse, mode, monitors, jobs, notifications);
    this.answers = new CleanupAnswers(context, this::releaseUnused, agents.held()::reserveSlot);
    notifications.listenFor(NamesInUse.QUESTION, answers::planAnswer);
    notifications.checkRegularly(answers::poll);
    if (clock != null) {
      // Last, so that a failure above leaves no thread behind.
      clock.start();
    }
  }

  /** Returns the ID by which other processes currently know this one. */
  public String id() {
    return context.session().id();
  }

  TimeSource time() {
    return context.time();
  }

  public CauseListeners causeListeners() {
    return causeListeners;
  }

  /** Returns whether the JVM has begun to exit. */
  boolean isExiting() {
    return work.isExiting();
  }

  /** Returns whether an agent is running or waiting. */
  boolean isInUse() {
    return agents.leased().hasAny() || notifications.hasWaits();
  }

  /** Returns an object that keeps a run from being forgotten for as long as it is reachable. */
  Object holdRun(Scope run) {
    return delivered.hold(run);
  }

  /** Returns an ID for a record that no other record has. */
  public String newOperationId() {
    return context.ids().next();
  }

  /** Returns what checks and watches the jobs of this process. */
  public SessionJobs jobs() {
    return jobs;
  }

  /** Returns the names that this process is waiting to take. */
  public TakenNames takenNames() {
    return takenNames;
  }

  /** Returns the deadlines of the gathers that this process is working for. */
  public GatherDeadlines gatherDeadlines() {
    return gatherDeadlines;
  }

  /** Returns whether the store has failed at a sync point in the last few seconds. */
  public boolean isFailingAt(JournalName point) {
    SyncPointWorker worker = workers.all().get(point);
    return worker != null && worker.hasJustFailed();
  }

  /** Lets the waits of an owner continue for a grace period after the JVM has begun to exit. */
  public void allowGrace(Object owner, Duration grace) {
    work.allowGrace(owner, grace);
  }

  void drain(StoreHandle owner, RunningWorkers running, Duration grace) {
    work.drain(owner, running, grace);
  }

  /** Repeats a write that has failed because of the store, once a second, until it succeeds. */
  public void retryLater(Runnable write) {
    calls.withdrawals().add(write);
  }

  /** Returns the registry, to change agents on behalf of this process. */
  public RegisteredAgents agents() {
    return agents;
  }

  /** Returns the log to which this process writes what its agents are doing. */
  public ActivityLog activityLog() {
    return activityLog;
  }

  /**
   * Registers an agent for one execution.
   *
   * @param owner ends the execution by {@link #withdrawAll}
   * @param profile the next profile, given the current one if there is any
   * @throws io.agentsync.model.AgentConflictException if the agent is executed in this process
   *     already, or another process holds it
   */
  public AgentLease lease(StoreHandle owner, String agent, UnaryOperator<Profile> profile) {
    owner.scope().job().ifPresent(jobs()::enter);
    AgentLease lease = leaseAll(owner, Map.of(agent, profile)).get(0);
    lease.beginSampling();
    return lease;
  }

  /**
   * Registers many agents together. Unlike {@link #lease}, this neither samples them nor makes
   * their job current.
   */
  public List<AgentLease> leaseAll(
      StoreHandle owner, Map<String, UnaryOperator<Profile>> profiles) {
    return AgentLease.takeAll(agents, work, owner, profiles);
  }

  /** Forgets which outcomes an agent has received in a run, as if its process had just started. */
  public void beginAnew(Space run, String agent) {
    delivered.beginAnew(run, agent, clock == null ? time().now() : clock.beginning());
  }

  /**
   * Lets an agent arrive at a sync point.
   *
   * @param owner withdraws the arrival by {@link #withdrawAll}
   * @param point the journal of the sync point
   * @param expected the spec that the agent expects; empty to accept the newest one
   */
  public SyncFuture join(
      StoreHandle owner,
      JournalName point,
      String agent,
      Optional<Spec> expected,
      SyncOptions options) {
    SyncPointWorker worker = enter(point);
    try {
      SyncFuture future =
          newFuture(worker, owner, agent, expected, options, Optional.empty(), null);
      future.arrive();
      return future;
    } finally {
      worker.leave();
    }
  }

  /**
   * As {@link #join}, but waits for the result. Every blocking arrival goes through here: its
   * thread can share an append with other agents ({@code GroupCommit}) and receive notifications
   * itself ({@link Notifications}). An interrupt withdraws the arrival.
   *
   * @param phase present if a member of a team makes the call (SP-23)
   * @param begun receives the future before the thread blocks, so that others can cancel it
   * @return the result; with the interrupt flag set if the end was faster than the interrupt
   * @throws InterruptedException if the arrival was withdrawn
   * @throws AgentSyncException if the store failed, or the future was canceled
   */
  public SyncResult joinAndWait(
      StoreHandle owner,
      JournalName point,
      String agent,
      Optional<Spec> expected,
      SyncOptions options,
      Optional<PhaseCall> phase,
      Consumer<CompletableFuture<SyncResult>> begun)
      throws InterruptedException {
    SyncPointWorker worker = enter(point);
    try {
      if (phase.isPresent()) {
        worker.usedAsPhase();
      }
      SyncFuture future =
          newFuture(worker, owner, agent, expected, options, phase, Thread.currentThread());
      future.arrive();
      begun.accept(future);
      return future.await();
    } finally {
      worker.leave();
    }
  }

  /** Lets an agent arrive without waiting. The arrival stays when this process ends (SP-17). */
  public SyncStatus arrive(
      StoreHandle owner,
      JournalName point,
      String agent,
      Optional<Spec> expected,
      SyncOptions options) {
    Lookback lookback =
        options.round().isPresent()
            ? new NamedRound(options.round().get(), 0)
            : new AfterGeneration(options.after());
    SyncStatus status =
        run(
            point,
            ArriveOperation.of(
                request(
                    point,
                    agent,
                    Optional.empty(),
                    lookback,
                    expected,
                    options,
                    Optional.empty(),
                    owner.isTool() ? Caller.SCRIPT : Caller.UNKNOWN)));
    agents.activity().sampled().arrived(AgentJournals.at(point, agent));
    return status;
  }

  /** Returns the future of a call that has not begun. Only a blocking call has a caller. */
  SyncFuture newFuture(
      SyncPointWorker worker,
      StoreHandle owner,
      String agent,
      Optional<Spec> expected,
      SyncOptions options,
      Optional<PhaseCall> phase,
      @Nullable Thread caller) {
    delivered.continueIn(id());
    DeliveredOutcomes.Told told = delivered.of(worker.point(), agent);
    JoinRequest request =
        request(
            worker.point(),
            agent,
            Optional.of(id()),
            phase
                .<Lookback>map(it -> NamedRound.withoutFailures(it.round()))
                .orElseGet(() -> told.lookback(options)),
            expected,
            options,
            phase,
            owner.isTool()
                ? Caller.SCRIPT
                : agents.activity().caller(AgentJournals.at(worker.point(), agent)));
    return new SyncFuture(calls, worker, owner, request, phase, told, options, caller);
  }

  private JoinRequest request(
      JournalName point,
      String agent,
      Optional<String> holder,
      Lookback lookback,
      Optional<Spec> expected,
      SyncOptions options,
      Optional<PhaseCall> phase,
      Caller caller) {
    return new JoinRequest(
        point.id(),
        point.space().in(context.store().location()),
        agent,
        holder,
        lookback,
        expected,
        options.timeout(),
        options.atLeast(),
        options.status(),
        options.payload().isPresent()
            ? payload(agent, options.payload().get(), options.status())
            : phase.flatMap(PhaseCall::payload),
        options.blocking(),
        phase.map(PhaseCall::membership).orElse(Membership.NONE),
        caller.after(calls.blockedTimes().take(point, agent)));
  }

  private static Optional<StoredPayload> payload(String agent, Object given, ArrivalStatus status) {
    return status == ArrivalStatus.FAILED
        ? SyncRecordCodec.payloadOfFailure(agent, given)
        : SyncRecordCodec.payload(agent, given);
  }

  /**
   * Waits at a sync point without participating. An interrupt, the end of the maximum wait or
   * {@link #withdrawAll} ends the wait.
   *
   * @param owner ends the wait by {@link #withdrawAll}
   * @param maxWait how long to wait; empty for no limit
   * @return the result; with the interrupt flag set if the thread was interrupted
   * @throws AgentSyncException if the operation is refused, or the store fails
   */
  public <T> T watch(
      Object owner, JournalName point, WaitingOperation<T> operation, Optional<Duration> maxWait) {
    SyncPointWorker worker = enter(point);
    try {
      return new BlockingCall<>(worker, operation).runAndAwait(calls, owner, maxWait);
    } finally {
      worker.leave();
    }
  }

  /**
   * Waits for a gather as its lead. An interrupt, the end of the maximum wait or {@link
   * #withdrawAll} ends the wait without a result, and leaves the interrupt flag as it is.
   */
  public Optional<Answer> lead(
      StoreHandle owner, JournalName gather, LeadCall call, Optional<Duration> maxWait) {
    SyncPointWorker worker = enter(gather);
    try {
      return call.await(calls, worker, owner, context.ticker(), maxWait);
    } finally {
      worker.leave();
    }
  }

  /** Like {@link #lead}, without blocking. {@code finish} makes the value of the future. */
  public <T> CompletableFuture<T> leadAsync(
      StoreHandle owner, JournalName gather, LeadCall call, Function<Optional<Answer>, T> finish) {
    SyncPointWorker worker = enter(gather);
    try {
      return call.start(calls, worker, owner, finish);
    } finally {
      worker.leave();
    }
  }

  /** Runs an operation at a sync point, and waits until it is done. */
  public <T> T run(JournalName point, Operation<T> operation) {
    SyncPointWorker worker = enter(point);
    try {
      return BlockingCall.run(worker, operation, notifications);
    } finally {
      worker.leave();
    }
  }

  /** Looks for something in what this process has already read of a sync point. */
  public <T> Optional<T> findInMemory(JournalName point, Function<SyncPoint, Optional<T>> reader) {
    SyncPointWorker worker = workers.all().get(point);
    return worker == null ? Optional.empty() : worker.inMemory(reader);
  }

  /** Returns whether this process has a job's gather in memory, apart from its newest records. */
  public boolean follows(JournalName gather) {
    SyncPointWorker worker = workers.all().get(gather);
    return worker != null && worker.followsGather();
  }

  /** Reads a job's gather, and follows it from now on. See {@link SyncPointWorker#readGather}. */
  public <T> Optional<T> readGather(
      JournalName gather, boolean forLead, Function<SyncPoint, T> reader) {
    SyncPointWorker worker = enter(gather);
    try {
      return worker.readGather(forLead, reader);
    } finally {
      worker.leave();
    }
  }

  /** Frees the results that {@link #readGather} has held for the leads of some gathers. */
  public void letGoOfResults(Predicate<JournalName> gathers) {
    workers
        .all()
        .forEach((name, worker) -> {
          if (gathers.test(name)) {
            worker.letGoOfResults();
          }
        });
  }

  /** Runs a repair, and waits until it is done. */
  public RepairReport run(JournalName point, RepairOperation repair) {
    SyncPointWorker worker = enter(point);
    try {
      RepairOperation timed = clock == null ? repair : repair.timedBy(worker.deadlines());
      return BlockingCall.run(worker, timed, notifications);
    } finally {
      worker.leave();
    }
  }

  /** Runs operations at a sync point together, and returns their results in the same order. */
  public <T> List<T> runAll(JournalName point, List<? extends Operation<T>> operations) {
    SyncPointWorker worker = enter(point);
    try {
      return BlockingCall.runAll(worker, operations, notifications);
    } finally {
      worker.leave();
    }
  }

  /**
   * Removes a sync point if its newest generation has ended and is wanted.
   *
   * @return whether this call did
   */
  public boolean remove(JournalName point, Predicate<Generation> wanted, Duration maxWait) {
    SyncPointWorker worker = enter(point);
    try {
      return worker.remove(wanted, maxWait);
    } finally {
      worker.leave();
    }
  }

  /**
   * Drops the journals that are no longer in use, and returns the names whose tombstones this
   * session still needs (J-7).
   */
  public Set<JournalName> releaseUnused() {
    delivered.doubt();
    agents.forgetRemoved();
    // Before the journals, because a worker stops working only after it has used its journal.
    Set<JournalName> held = new HashSet<>(gatherDeadlines.undelivered());
    held.addAll(agents.held().inUse());
    workers.closeUnused();
    held.addAll(workers.all().keySet());
    return held;
  }

  private SyncPointWorker enter(JournalName point) {
    if (clock != null) {
      clock.beforeCall();
    }
    return workers.enter(point);
  }

  /** Returns the pending waits of an agent at sync points. */
  public List<SyncFuture> waitsOf(Scope scope, String agent) {
    JournalName name = AgentJournals.of(scope, agent);
    return work.waits().filter(it -> it.isOf(name)).toList();
  }

  /** Withdraws all arrivals and waits of an owner, and deregisters the agents that it executes. */
  public void withdrawAll(Object owner) {
    work.leave(owner);
  }

  /** Ends the session as the JVM exits: immediately, unless an owner has a grace period. */
  void exit() {
    work.exit();
    close();
  }

  /**
   * Withdraws everything, and ends the session. If the exit of the JVM and the application call
   * this concurrently, the second call waits for the first.
   */
  void close() {
    closing.lock();
    try {
      if (!closed) {
        closed = true;
        BestEffort all = new BestEffort();
        all.run(calls.withdrawals()::close);
        all.run(work::close);
        if (clock != null) {
          all.run(clock::stop);
        }
        all.run(jobs::close);
        all.run(notifications::stop);
        all.run(answers::stop);
        all.run(deadlocks::close);
        all.run(explainer::close);
        all.run(gatherDeadlines::close);
        all.run(workers::releaseAll);
        all.run(this::endSession);

        all.throwLast();
      }
    } finally {
      closing.unlock();
    }
  }

  private void endSession() {
    if (agents.stop()) {
      context.session().end(time().now());
    } else {
      context.session().close();
    }
  }
}
