package io.agentsync;

import io.agentsync.admin.RemedyCommands;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.syncpoint.DeclareOperation;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.WatchOperation;
import io.agentsync.internal.syncpoint.WithdrawOperation;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.RepairReport;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.SyncStory;
import io.agentsync.model.TimeSource;
import io.agentsync.model.Timeouts;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.UnreadableSyncPointException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes agents of any number of processes at named sync points, and explains why agents
 * wait.
 *
 * <p>Every agent of a set calls {@link #joinOrCreateSyncPoint} with the same id. When the last one
 * has arrived, all futures complete with the same result. The next calls open the next generation
 * of the sync point.
 *
 * <p>Safe for any number of threads. Futures complete on threads that other agents depend on: pass
 * an executor of your own to dependent stages that block. Nothing is written before the first call
 * that takes part. Methods for an existing sync point throw {@link UnknownSyncPointException}
 * without one, and {@link UnreadableSyncPointException} if all its records are damaged.
 */
public final class AgentSynchronizer implements AutoCloseable {

  /** The default of the maximum time from the first arrival to the end of a generation. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  private final String location;
  private final Space space;
  private final Duration timeout;
  private final JournalStore store;
  private final TimeSource time;
  private final ExpectedSpecs specs;
  private final StoreHandle handle;
  private final Supplier<RemedyCommands> remedies;
  private final String operator;
  private final Optional<ListenerThread> listener;

  // Made when first needed, which most agents never do.
  private @Nullable SynchronizedAgentRegistry registry;
  private @Nullable StoreAdmin admin;

  AgentSynchronizer(
      JournalStore store,
      Optional<String> run,
      Supplier<RemedyCommands> remedies,
      SynchronizerBuilder settings) {
    this.store = store;
    this.time = settings.time;
    this.location = store.location();
    this.space = new Space("syncpoints", run);
    this.timeout = settings.timeout;
    this.specs = new ExpectedSpecs(run);
    this.listener = ListenerThread.of(settings.listeners);
    this.handle = new StoreHandle(store, time, settings.shutdownGrace, listener);
    this.remedies = remedies;
    this.operator = settings.operator();
    if (listener.isPresent()) {
      listener.get().watchCauses(admin(), time);
    }
  }

  /** Opens the default store; see {@link StoreLocation}. */
  public static AgentSynchronizer open() {
    return builder().build();
  }

  /** Opens the store in a directory. */
  public static AgentSynchronizer open(Path directory) {
    return builder().store(directory).build();
  }

  /** Opens the store at a path or a URI. */
  public static AgentSynchronizer open(String store) {
    return builder().store(store).build();
  }

  /** Returns a builder that holds the defaults. */
  public static SynchronizerBuilder builder() {
    return new SynchronizerBuilder();
  }

  /** Returns the location of the store. */
  public String location() {
    return location;
  }

  /** Returns the run: the name of the job that its sync points belong to; empty if none is set. */
  public Optional<String> run() {
    return space.run();
  }

  /** Returns whether the location exists, with or without a store. */
  public boolean locationExists() {
    return admin().locationExists();
  }

  /** Returns the registry of the same store; it is closed with this synchronizer. */
  public SynchronizedAgentRegistry registry() {
    synchronized (handle) {
      if (registry == null) {
        registry = new SynchronizedAgentRegistry(store, time, handle, false);
      }
      return registry;
    }
  }

  /** Returns the functions for {@code sync-diag}; their types are not for other modules. */
  @SuppressWarnings("exports")
  public StoreAdmin admin() {
    synchronized (handle) {
      if (admin == null) {
        admin = new StoreAdmin(store, space, time, remedies.get(), handle, operator);
      }
      return admin;
    }
  }

  /** Prepares an agent that takes part until it is closed. */
  public Agent.Builder agent(String name) {
    return new Agent.Builder(this, name);
  }

  /** Declares a sync point with the default options. */
  public SyncStatus createSyncPoint(String syncId, Set<String> requiredAgents) {
    return createSyncPoint(syncId, requiredAgents, SyncOptions.none());
  }

  /**
   * Declares a sync point: opens its next generation, which stays {@code READY} without a deadline
   * until the first agent arrives. Later generations require the same agents. Does nothing if it is
   * already open with the same set.
   *
   * @throws InvalidRequestException if an id is invalid, the set empty, or {@code atLeast} set
   * @throws io.agentsync.model.SpecConflictException if it is open with another set
   */
  public SyncStatus createSyncPoint(
      String syncId, Set<String> requiredAgents, SyncOptions options) {
    JournalName point = point(syncId);
    Spec spec = specs.declared(requiredAgents, options, timeout);
    boolean given = options.timeout().isPresent();
    return session()
        .run(point, new DeclareOperation(syncId, space.in(location), spec, given, Optional.empty()))
        .inRun(run());
  }

  /** Joins a sync point with the agents it was declared or last opened with. */
  public CompletableFuture<SyncResult> joinSyncPoint(String syncId, String agent) {
    return joinSyncPoint(syncId, agent, SyncOptions.none());
  }

  /** As {@link #joinSyncPoint(String, String)}, with options; a quorum has no effect. */
  public CompletableFuture<SyncResult> joinSyncPoint(
      String syncId, String agent, SyncOptions options) {
    JournalName point = point(syncId);
    Names.require("agent id", agent);
    specs.requireRunForRound(options);
    return session().join(handle, point, agent, Optional.empty(), options);
  }

  /** Joins a sync point with the default options, creating it if necessary. */
  public CompletableFuture<SyncResult> joinOrCreateSyncPoint(
      String syncId, String agent, Set<String> agents) {
    return joinOrCreateSyncPoint(syncId, agent, agents, SyncOptions.none());
  }

  /** Joins a sync point with a timeout, creating it if necessary. */
  public CompletableFuture<SyncResult> joinOrCreateSyncPoint(
      String syncId, String agent, Set<String> agents, Duration timeout) {
    return joinOrCreateSyncPoint(
        syncId, agent, agents, SyncOptions.builder().timeout(timeout).build());
  }

  /**
   * Joins a sync point, creating it if necessary. The future completes when all agents have
   * arrived. Each call is for the first generation of which this agent has no outcome yet.
   * Generations that completed before its process started count only in a run: their outcome is
   * returned at once.
   *
   * <p>Giving up withdraws the arrival, unless the generation has ended: cancelling, completing or
   * timing out the future or the last stage that depends on it, or interrupting the last thread in
   * {@code get()}.
   *
   * <p>After a {@code TimeoutException} of {@code get(timeout)} the agent stays arrived: wait again
   * or cancel. {@code join()} ignores interrupts. A {@code copy()} can be cancelled without giving
   * up. Java does not connect {@code allOf}, {@code anyOf} and the second future of {@code
   * thenCombine} with their parts: cancel each call.
   *
   * <p>If the store fails, the future completes with an {@link AgentSyncException}. The first call
   * of a process opens the store, and throws the exception itself if that fails.
   *
   * @param agents the required agents; {@code agent} is added if it is missing. If the open
   *     generation requires more agents, it waits for all of them; if it does not require all of
   *     these, the result is {@code MISMATCH}
   * @return completes when the generation ends, with the same outcome for all agents
   * @throws InvalidRequestException if an id is invalid, the set is empty, or a round is named
   *     outside of a run
   */
  public CompletableFuture<SyncResult> joinOrCreateSyncPoint(
      String syncId, String agent, Set<String> agents, SyncOptions options) {
    JournalName point = point(syncId);
    Spec expected = specs.of(agent, agents, options, timeout);
    return session().join(handle, point, agent, Optional.of(expected), options);
  }

  /**
   * Treats an agent as if its process had just been started: in a run, its calls return the
   * outcomes of completed generations again; elsewhere, ended generations no longer concern it.
   */
  public void beginAnew(String agent) {
    Names.require("agent id", agent);
    session().beginAnew(space, agent);
  }

  /**
   * Joins a sync point, creating it if necessary, and blocks until the generation ends. Declares
   * that the agent arrives nowhere else meanwhile ({@link SyncOptions.Builder#blocking}).
   *
   * @return the result; the interrupt flag is set if the generation ended before an interrupt
   * @throws InterruptedException if the thread was interrupted; the arrival is withdrawn
   */
  public SyncResult meet(String syncId, String agent, Set<String> agents, SyncOptions options)
      throws InterruptedException {
    return meet(syncId, agent, agents, options, call -> {});
  }

  /** Does the same, and passes the future of the call to {@code begun} before it blocks. */
  SyncResult meet(
      String syncId,
      String agent,
      Set<String> agents,
      SyncOptions options,
      Consumer<CompletableFuture<SyncResult>> begun)
      throws InterruptedException {
    JournalName point = point(syncId);
    Spec expected = specs.of(agent, agents, options, timeout);
    return session()
        .joinAndWait(handle, point, agent, Optional.of(expected), options.whileBlocking(), begun);
  }

  /**
   * As {@link #meet(String, String, Set, SyncOptions)}, with the agents that the sync point was
   * declared or last opened with. This is the blocking form of {@link #joinSyncPoint}.
   *
   * @throws UnknownSyncPointException if there is no such sync point
   */
  public SyncResult meetAsDeclared(String syncId, String agent, SyncOptions options)
      throws InterruptedException {
    JournalName point = point(syncId);
    Names.require("agent id", agent);
    specs.requireRunForRound(options);
    return session()
        .joinAndWait(handle, point, agent, Optional.empty(), options.whileBlocking(), call -> {});
  }

  /** As {@link #meet(String, String, Set, SyncOptions)}, with the default options. */
  public SyncResult meet(String syncId, String agent, Set<String> agents)
      throws InterruptedException {
    return meet(syncId, agent, agents, SyncOptions.none());
  }

  /**
   * Arrives at a sync point without waiting, for agents that act through short calls. The arrival
   * outlives this process: it stays until the generation ends, or {@link #withdraw} takes it back.
   * The timeout is 30 minutes by default. Calls with the same {@link SyncOptions.Builder#after}
   * mean the same generation, even when it has ended.
   *
   * @param agents the required agents; empty for those it was declared or last opened with
   * @return the generation that the call is for
   * @throws io.agentsync.model.WhichGenerationException if the call names no generation, and may
   *     repeat an earlier one; nothing was written
   */
  public SyncStatus arrive(String syncId, String agent, Set<String> agents, SyncOptions options) {
    JournalName point = point(syncId);
    Optional<Spec> expected = specs.ofArrival(agent, agents, options);
    return session().arrive(point, agent, expected, options).inRun(run());
  }

  /** Takes back what {@link #arrive} has recorded; false if there was nothing in an open one. */
  public boolean withdraw(String syncId, long generation, String agent) {
    JournalName point = point(syncId);
    Names.require("agent id", agent);
    return session().run(point, new WithdrawOperation(generation, agent, false));
  }

  /** As {@link #awaitSyncPoint(String, Duration)}, without a limit. */
  public SyncResult awaitSyncPoint(String syncId) throws InterruptedException {
    admin().status(syncId);
    return await(point(syncId), 0, Optional.empty())
        .orElseThrow(
            () ->
                new AgentSyncException(
                    "The synchronizer on %s was closed while it waited at \"%s\". Open it again, then wait again."
                        .formatted(location, syncId)));
  }

  /**
   * Waits for the end of the newest generation without joining it. Returns at once if it has ended.
   *
   * @return the outcome; empty if there was none in time, or the synchronizer was closed
   * @throws UnknownSyncPointException if there is no such sync point
   */
  public Optional<SyncResult> awaitSyncPoint(String syncId, Duration maxWait)
      throws InterruptedException {
    Optional<Duration> most = Optional.of(Timeouts.require(maxWait));
    admin().status(syncId);
    return await(point(syncId), 0, most);
  }

  /**
   * Waits for the end of one generation without joining it. Returns at once if it has ended.
   *
   * @return the outcome; empty if there was none in time, or the synchronizer was closed
   */
  public Optional<SyncResult> awaitSyncPoint(String syncId, long generation, Duration maxWait)
      throws InterruptedException {
    JournalName point = point(syncId);
    Timeouts.require(maxWait);
    if (generation < 1) {
      throw new InvalidRequestException(
          "Generation %d: generations count from 1.".formatted(generation));
    }
    if (!store.exists()) {
      throw new UnknownSyncPointException(point.id(), location);
    }
    return await(point, generation, Optional.of(maxWait));
  }

  /**
   * Waits for the end of a generation.
   *
   * @param generation its number; 0 for the newest one
   * @return the outcome; empty if there was none in time, or the session was closed
   */
  private Optional<SyncResult> await(JournalName point, long generation, Optional<Duration> maxWait)
      throws InterruptedException {
    Moment start = time.now();
    WatchOperation watch = WatchOperation.of(point.id(), point.space().in(location), generation);
    Optional<SyncResult> seen = session().watch(handle, point, watch, maxWait);
    if (seen.isEmpty() && Thread.interrupted()) {
      throw new InterruptedException("interrupted while waiting at " + point.id());
    }
    return seen.map(result -> result.withWaited(start.elapsedUntil(time.now())));
  }

  /** Returns the newest generation of a sync point. */
  public SyncStatus getSyncStatus(String syncId) {
    return admin().status(syncId);
  }

  /**
   * Returns all sync points that have not been cleaned up.
   *
   * @throws StoreException if one cannot be read
   */
  public List<SyncStatus> listActiveSyncPoints() {
    return admin().readableSurvey().syncPoints();
  }

  /** Returns the ids of all sync points that have not been cleaned up, sorted; reads none. */
  public List<String> syncPointIds() {
    return admin().syncPointIds();
  }

  /**
   * Returns all sync points that have not been cleaned up, why agents wait there, and the errors
   * while reading: those of the run, or, outside of runs, of the whole store.
   */
  public StoreSurvey survey() {
    return admin().survey();
  }

  /**
   * Returns the sync points with an id in all runs and outside of runs.
   *
   * @throws StoreException if one cannot be read
   */
  public List<SyncStatus> findInAllRuns(String syncId) {
    return admin().findInAllRuns(syncId);
  }

  /** Returns the statistics of all generations, including the history. Reads everything. */
  public SyncStatistics statistics() {
    return admin().statistics();
  }

  /** Returns why agents wait, or have waited in vain, in the run or the store; the worst first. */
  public List<Cause> causes() {
    return admin().readableSurvey().causes();
  }

  /** Diagnoses a sync point; if it has been cleaned up, from its history. */
  public SyncDiagnosis diagnoseSyncIssues(String syncId) {
    return admin().diagnose(syncId);
  }

  /** Diagnoses all sync points of {@link #survey}; reads the registry only once. */
  public StoreDiagnosis diagnoseAll() {
    return admin().diagnoseAll();
  }

  /** Returns the recorded history of a sync point, even if it has been cleaned up. */
  public SyncStory story(String syncId) {
    return admin().story(syncId);
  }

  /** Checks the location of the store, and whether all its records can be read. */
  public List<Check> checkUp() {
    return admin().checkUp();
  }

  /** Checks only the location of the store; works without a store, too. */
  public List<Check> checkUpPlace() {
    return admin().checkUpPlace();
  }

  /**
   * Repairs the open generation of a sync point, and returns the effect. An overdue generation ends
   * as {@code TIMED_OUT} first, unless the repair extends it.
   *
   * @throws io.agentsync.model.NotRequiredException if the agent to be excused is not required
   */
  public RepairReport repair(String syncId, SyncRepair how) {
    return admin().repair(syncId, how);
  }

  /** Returns what {@link #repair} would do now, or throws what it would; writes nothing. */
  public RepairReport previewRepair(String syncId, SyncRepair how) {
    return admin().previewRepair(syncId, 0, how);
  }

  /** As {@link #forceCompleteSync(String, String)}, without a reason. */
  public boolean forceCompleteSync(String syncId) {
    return repair(syncId, new SyncRepair.Force(Optional.empty())).effective();
  }

  /**
   * Completes the open generation without the missing agents; waiting agents continue with {@code
   * FORCED}.
   *
   * @return whether this call ended it; false if it had already ended, or was overdue
   */
  public boolean forceCompleteSync(String syncId, @Nullable String reason) {
    return repair(syncId, new SyncRepair.Force(Optional.ofNullable(reason))).effective();
  }

  /**
   * Ends the open generation as failed; waiting agents receive {@code ABORTED}.
   *
   * @return whether this call ended it; false if it had already ended, or was overdue
   */
  public boolean abortSync(String syncId, @Nullable String reason) {
    return repair(syncId, new SyncRepair.Abort(Optional.ofNullable(reason))).effective();
  }

  /**
   * Lets the other agents of the open generation continue without one agent; see {@link
   * SyncRepair.Excuse}.
   *
   * @return whether this call excused it; false if it has arrived, was excused, or nothing is open
   * @throws io.agentsync.model.NotRequiredException if that agent is not required
   */
  public boolean excuseAgent(String syncId, String agent, @Nullable String reason) {
    return repair(syncId, new SyncRepair.Excuse(agent, Optional.ofNullable(reason))).effective();
  }

  /**
   * Extends the deadline of the open generation; see {@link SyncRepair.Extend}.
   *
   * @return whether this call extended it; false if nothing is open, or no deadline runs
   */
  public boolean extendSync(String syncId, Duration by, @Nullable String reason) {
    return repair(syncId, new SyncRepair.Extend(by, Optional.ofNullable(reason))).effective();
  }

  /**
   * Removes an ended sync point. Its next generation continues the numbering.
   *
   * @return whether this call removed it; false if it is open or unknown
   */
  public boolean cleanupSyncPoint(String syncId) {
    return admin().remove(syncId);
  }

  /**
   * Removes ended sync points, and what dead processes left behind: in the run, or, outside of
   * runs, in the whole store. Creates no store.
   *
   * @throws io.agentsync.model.StoreBusyException if another cleanup is running
   */
  public CleanupReport cleanup(CleanupOptions options) {
    return admin().cleanup(options);
  }

  /** Withdraws all waiting calls, deregisters the agents that take part, and closes the store. */
  @Override
  public void close() {
    try {
      handle.close();
    } finally {
      listener.ifPresent(ListenerThread::close);
    }
  }

  private JournalName point(String syncId) {
    return space.journal(Names.require("sync point id", syncId));
  }

  private StoreSession session() {
    return handle.session();
  }
}
