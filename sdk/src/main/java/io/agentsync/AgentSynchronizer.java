package io.agentsync;

import io.agentsync.admin.Reports;
import io.agentsync.admin.RunName;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.internal.agent.StartedCommands;
import io.agentsync.internal.barrier.Barriers;
import io.agentsync.internal.naming.ShortIds;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ReadOnlyStoreException;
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
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.UnreadableSyncPointException;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of the library: a connection to a store in which agents wait for each other at
 * sync points.
 *
 * <p>Most programs need only these methods:
 *
 * <ul>
 *   <li>{@link #open()} or {@link #builder()} opens the store. Open one synchronizer for the
 *       application, and {@link #close} it at the end.
 *   <li>{@link #agent} creates an {@link Agent}, which meets other agents. If you extend {@link
 *       SynchronizedAgent} instead, pass the synchronizer to its constructor.
 *   <li>{@link #job(String)} opens a {@link SyncJob}, which keeps one piece of work apart from
 *       others, runs its workers and stores their results.
 * </ul>
 *
 * <pre>{@code
 * try (AgentSynchronizer sync = AgentSynchronizer.open();
 *     Agent writer = sync.agent("writer").with("reviewer").join()) {
 *   // Write the draft here, and then wait until the reviewer has arrived too.
 *   writer.meet("drafted");
 * }
 * }</pre>
 *
 * <p>The other methods fall into these groups:
 *
 * <ul>
 *   <li><b>Low-level calls</b>, such as {@link #meet(String, String, Set) meet}, {@link
 *       #joinOrCreateSyncPoint(String, String, Set) joinOrCreateSyncPoint}, {@link #arrive} and
 *       {@link #gathers}, do not register the agent, so the others cannot tell when it has died. At
 *       a sync point, they return a failed generation as a result.
 *   <li><b>Inspection</b>, such as {@link #getSyncStatus}, {@link #awaitSyncPoint(String)
 *       awaitSyncPoint}, {@link #causes} and {@link #statistics}, lets any process see who is
 *       waiting, and why, without participating. {@link #registry} lists the agents.
 *   <li><b>Repairs and cleanup</b>, such as {@link #excuseAgent}, {@link #extendSync}, {@link
 *       #abortSync} and {@link #cleanup(CleanupOptions) cleanup}, do what {@code sync-diag} does
 *       for an operator.
 * </ul>
 *
 * <p><b>Sync points.</b> A sync point is a named barrier across processes. Each use of it is a
 * <em>generation</em>, which opens with the first arrival and normally ends when all required
 * agents have arrived. It can also end at its deadline, when an agent fails or dies, or through a
 * repair. Either way, all of its agents receive the same outcome, and the next arrival opens the
 * next generation. The {@linkplain io.agentsync package documentation} explains these concepts, and
 * says which API to use.
 *
 * <p>Opening a synchronizer and inspecting a store write nothing. Methods that need an existing
 * sync point throw {@link UnknownSyncPointException} if there is none, and {@link
 * UnreadableSyncPointException} if all of its records are damaged.
 *
 * <p><b>Thread safety.</b> This class is thread-safe, and any number of agents can share one
 * instance.
 *
 * <p><b>Callbacks.</b> A callback (a dependent stage) of any future of this library may block, wait
 * at another sync point or close the synchronizer. All callbacks may overlap, in any order. Up to
 * 2,000 run at a time, on daemon threads, which neither {@link #close} nor the JVM's exit waits
 * for. They have the context class loader of the thread that made the call. As with any {@link
 * CompletableFuture}, a thread may run callbacks itself when it adds one after the wait has ended,
 * cancels or completes the future, or blocks on it without a timeout. On the future that a call
 * returns, {@code isDone}, {@code getNow} and {@code get} with a timeout never run a callback.
 * Instead, that {@code get} waits for the callbacks that were added before it, unless they are
 * {@code Async}, until one second after the outcome at most. If a callback may take longer, wait
 * for the future that you got when you added it.
 */
public final class AgentSynchronizer implements AutoCloseable {

  /**
   * The timeout of a wait if neither the call that opens it nor the builder sets one: 30 seconds.
   */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  final ScopeContext context;
  private final Barriers barriers;
  private final StartedCommands commands;
  private final String jobVariable;

  /** Empty for a view, because the listeners belong to the synchronizer that it was made from. */
  private final Optional<ListenerThread> listener;

  // Created lazily, because most agents never need them.
  private @Nullable SynchronizedAgentRegistry registry;
  private @Nullable StoreAdmin admin;

  AgentSynchronizer(
      JournalStore store, Scope scope, Supplier<Audience> audience, SynchronizerBuilder settings) {
    this.listener = ListenerThread.of(settings.listeners);
    Optional<PolledRuns> polled = listener.map(any -> new PolledRuns(scope));
    this.context = ScopeContext.open(store, scope, settings.settings(audience, listener, polled));
    this.barriers = new Barriers(context);
    this.commands = new StartedCommands(store, context.handle(), context.time());
    this.jobVariable = settings.jobVariable();
    polled.ifPresent(it -> listener.orElseThrow().watchCauses(it.causes(context), context.time()));
  }

  private AgentSynchronizer(AgentSynchronizer parent, Scope scope) {
    this.listener = Optional.empty();
    this.context = parent.context.in(scope);
    this.barriers = new Barriers(context);
    this.commands = parent.commands.in(scope);
    this.jobVariable = parent.jobVariable;
  }

  /** Opens the default store, which is chosen as described in {@link StoreLocation}. */
  public static AgentSynchronizer open() {
    return builder().build();
  }

  /** Opens the store in a directory. The directory is created on the first write. */
  public static AgentSynchronizer open(Path directory) {
    return builder().store(directory).build();
  }

  /** Opens the store at a path or URI; see {@link SynchronizerBuilder#store(String)}. */
  public static AgentSynchronizer open(String store) {
    return builder().store(store).build();
  }

  /** Returns a new builder with the default settings. */
  public static SynchronizerBuilder builder() {
    return new SynchronizerBuilder();
  }

  /**
   * Opens a {@linkplain SyncJob job}, which may be new or in progress. This is cheap, and writes
   * nothing to the store.
   *
   * @param id the ID that all of the job's processes use, such as the ID of a request
   * @throws InvalidRequestException if the ID is not {@linkplain Names valid}
   */
  public SyncJob job(String id) {
    return new SyncJob(this, id, false);
  }

  /**
   * Opens a new job with a random ID of 12 characters. It does not use {@code AGENT_SYNC_JOB}, and
   * logs one warning for the process if that variable is set.
   */
  public SyncJob job() {
    String id = ShortIds.random();
    RunName.warnIfIgnored(jobVariable, id);
    return new SyncJob(this, id, true);
  }

  /**
   * Returns a view of this synchronizer in another {@linkplain SynchronizerBuilder#run run}. A view
   * is cheap: it shares the store, the settings, the listeners and the registry. Runs suit
   * long-lived agents that participate in many of them. For work that has agents of its own, such
   * as a request, use {@link #job(String)}.
   *
   * <p>A view does not have to be closed. Closing it withdraws only its own waits and agents.
   * Closing the synchronizer that was built closes all views, including those made from a view. Two
   * views of the same run are interchangeable: an agent continues in the second where it stopped in
   * the first.
   *
   * @throws InvalidRequestException if the name is not {@linkplain Names valid}
   */
  public AgentSynchronizer inRun(String name) {
    return in(Scope.ofRun(Optional.of(Names.require("run name", name))));
  }

  /** Returns a view in a run or a job. */
  AgentSynchronizer in(Scope scope) {
    return new AgentSynchronizer(this, InternalModel.require("scope", scope));
  }

  /** Returns the location of the store. */
  public String location() {
    return context.location();
  }

  /**
   * Returns the name of the {@linkplain SynchronizerBuilder#run run} or the ID of the job, or empty
   * if neither is set.
   */
  public Optional<String> run() {
    return context.run();
  }

  /**
   * Returns the agent registry of this store or, in a job, of that job. It is closed when this
   * synchronizer is closed.
   */
  public SynchronizedAgentRegistry registry() {
    synchronized (context) {
      if (registry == null) {
        registry =
            new SynchronizedAgentRegistry(
                context.store(), context.time(), context.handle(), commands, false);
      }
      return registry;
    }
  }

  /** Returns the reports and repairs, which the tool reaches through {@link InternalAccess}. */
  StoreAdmin admin() {
    synchronized (context) {
      if (admin == null) {
        admin = new StoreAdmin(context, commands);
      }
      return admin;
    }
  }

  private Reports reports() {
    return admin().reports();
  }

  private StoreSurvey readableSurvey() {
    StoreSurvey survey = survey();
    Reports.requireReadable(survey.problems());
    return survey;
  }

  /**
   * Returns a builder for an {@link Agent} with the given name.
   *
   * @throws InvalidRequestException if the name is not {@linkplain Names valid}
   */
  public Agent.Builder agent(String name) {
    return new Agent.Builder(context, name);
  }

  /** Returns the low-level calls for a lead and its workers; see {@link Gathering}. */
  public Gathers gathers() {
    return new Gathers(context, commands);
  }

  /**
   * Declares a sync point with the default options; see {@link #createSyncPoint(String, Set,
   * SyncOptions)}.
   */
  public SyncStatus createSyncPoint(String syncId, Set<String> requiredAgents) {
    return createSyncPoint(syncId, requiredAgents, SyncOptions.none());
  }

  /**
   * Declares a sync point and its required agents in advance. This opens the next generation, which
   * stays {@code READY}, without a deadline, until the first agent arrives. Later generations
   * require the same agents. If a generation is already open with the same settings, nothing
   * changes.
   *
   * @throws InvalidRequestException if an ID is invalid, the set is empty, or {@code atLeast} is
   *     set
   * @throws io.agentsync.model.SpecConflictException if a generation is open with a different team,
   *     quorum or timeout
   */
  public SyncStatus createSyncPoint(
      String syncId, Set<String> requiredAgents, SyncOptions options) {
    return barriers.declare(syncId, requiredAgents, options);
  }

  /**
   * Arrives at an existing sync point without blocking, and waits for the team that it was declared
   * or last opened with. The agent need not be registered. If there is no such sync point, the
   * future fails with {@link UnknownSyncPointException}.
   */
  public CompletableFuture<SyncResult> joinSyncPoint(String syncId, String agent) {
    return joinSyncPoint(syncId, agent, SyncOptions.none());
  }

  /**
   * Arrives at an existing sync point without blocking, as {@link #joinSyncPoint(String, String)}
   * does, but with options. A quorum in the options is ignored.
   */
  public CompletableFuture<SyncResult> joinSyncPoint(
      String syncId, String agent, SyncOptions options) {
    return barriers.joinAsDeclared(syncId, agent, options);
  }

  /**
   * Arrives at a sync point without blocking, creates it if necessary, and waits for the given
   * agents with the default options. The agent need not be registered.
   */
  public CompletableFuture<SyncResult> joinOrCreateSyncPoint(
      String syncId, String agent, Set<String> agents) {
    return joinOrCreateSyncPoint(syncId, agent, agents, SyncOptions.none());
  }

  /**
   * Arrives at a sync point without blocking, creates it if necessary, and waits for the given
   * agents until the timeout. The agent need not be registered.
   */
  public CompletableFuture<SyncResult> joinOrCreateSyncPoint(
      String syncId, String agent, Set<String> agents, Duration timeout) {
    return joinOrCreateSyncPoint(
        syncId, agent, agents, SyncOptions.builder().timeout(timeout).build());
  }

  /**
   * Arrives at a sync point without blocking, and creates the sync point if necessary. The agent
   * need not be registered. The future completes when the generation ends, with the same outcome
   * for all agents. It completes normally even if the generation fails, so check {@link
   * SyncResult#success}.
   *
   * <p>Each call applies to the first generation whose outcome this agent has not yet received.
   * Generations that completed before the agent's process started are skipped, except in a run,
   * where their outcomes are returned immediately. In a job, such a replay first waits for the
   * teammates that have been started again too.
   *
   * <p>If this process is killed while it waits, its agent has not arrived. If another process is
   * already waiting here under the same name, the future completes exceptionally with an {@link
   * AgentConflictException}.
   *
   * <p><b>Giving up.</b> Unless the generation has already ended, the arrival is withdrawn when you
   * cancel, complete or time out the future or the last future that depends on it, or when the last
   * thread blocked in {@code get()} is interrupted. The arrival is <em>not</em> withdrawn in these
   * cases:
   *
   * <ul>
   *   <li>{@code get(timeout)} throws a {@code TimeoutException}, which says whom the agent is
   *       waiting for, and why. Wait again, or cancel the future.
   *   <li>A thread blocked in {@code join()} is interrupted, because that method ignores
   *       interrupts.
   *   <li>You cancel a {@code copy()} of the future.
   *   <li>You cancel a future made by {@code allOf} or {@code anyOf}, or by a {@code thenCombine}
   *       that took this future as its argument. Cancel each call separately.
   * </ul>
   *
   * <p>If the store fails, the future completes exceptionally with an {@link AgentSyncException}.
   * The first call in a process opens the store, and throws that exception directly if it cannot.
   *
   * @param agent the ID of the arriving agent
   * @param agents the required agents, to which {@code agent} is added if necessary. If the open
   *     generation requires additional agents, the call waits for them too. If it does not require
   *     all of these, the outcome is {@code MISMATCH}.
   * @throws InvalidRequestException if an ID is invalid, the set is empty, or a round is specified
   *     without a run
   */
  public CompletableFuture<SyncResult> joinOrCreateSyncPoint(
      String syncId, String agent, Set<String> agents, SyncOptions options) {
    return barriers.join(syncId, agent, agents, options);
  }

  /**
   * Resets an agent's position, as if its process had just started. In a run, its next calls replay
   * the outcomes of the completed generations. Without a run, they skip all generations that have
   * already ended.
   */
  public void beginAnew(String agent) {
    context.beginAnew(Names.require("agent ID", agent));
  }

  /**
   * Arrives at a sync point, and blocks until the generation ends. The agent need not be
   * registered. This is the blocking form of {@link #joinOrCreateSyncPoint(String, String, Set,
   * SyncOptions)}, and it implies {@link SyncOptions.Builder#blocking}. Unlike {@link Agent#meet},
   * it returns the result even if the generation fails, so check {@link SyncResult#success} or call
   * {@link SyncResult#orThrow}.
   *
   * <p>If the thread is interrupted after the generation has ended, the result is returned with the
   * interrupt flag set.
   *
   * @throws InterruptedException if the thread is interrupted, which withdraws the arrival
   */
  public SyncResult meet(String syncId, String agent, Set<String> agents, SyncOptions options)
      throws InterruptedException {
    return barriers.meet(syncId, agent, agents, options, call -> {});
  }

  /**
   * Arrives at an existing sync point, and blocks until the generation ends. It waits for the team
   * that the sync point was declared or last opened with. This is the blocking form of {@link
   * #joinSyncPoint}.
   *
   * @throws UnknownSyncPointException if there is no such sync point
   */
  public SyncResult meetAsDeclared(String syncId, String agent, SyncOptions options)
      throws InterruptedException {
    return barriers.meetAsDeclared(syncId, agent, options);
  }

  /**
   * Arrives at a sync point with the default options, and blocks until the generation ends. The
   * agent need not be registered.
   */
  public SyncResult meet(String syncId, String agent, Set<String> agents)
      throws InterruptedException {
    return meet(syncId, agent, agents, SyncOptions.none());
  }

  /**
   * Records an arrival and returns without waiting. This suits agents that can only make short
   * calls. The arrival outlives this process: it stays until the generation ends or you {@linkplain
   * #withdraw withdraw} it. If it is the first arrival, the default timeout is 30 minutes. Use
   * {@link #awaitSyncPoint(String, long, Duration)} to get the outcome.
   *
   * <p>Calls with the same {@link SyncOptions.Builder#after after} option always refer to the same
   * generation, even once it has ended, so they are safe to retry.
   *
   * @param agents the required agents, or an empty set for the team that the sync point was
   *     declared or last opened with
   * @return the status of the generation that the call applies to
   * @throws io.agentsync.model.WhichGenerationException if {@code after} is not set and the call
   *     could be either a retry or a new arrival; nothing is recorded
   */
  public SyncStatus arrive(String syncId, String agent, Set<String> agents, SyncOptions options) {
    return barriers.arrive(syncId, agent, agents, options);
  }

  /**
   * Withdraws an arrival that was recorded by {@link #arrive}.
   *
   * @return false if there is no such arrival, or the generation has ended
   */
  public boolean withdraw(String syncId, long generation, String agent) {
    return barriers.withdraw(syncId, generation, agent);
  }

  /**
   * Like {@link #awaitSyncPoint(String, Duration)}, with no maximum wait.
   *
   * @throws AgentSyncException if the synchronizer is closed during the wait
   */
  public SyncResult awaitSyncPoint(String syncId) throws InterruptedException {
    return barriers
        .watch(context.point(syncId), 0, Optional.empty(), () -> getSyncStatus(syncId))
        .orElseThrow(() ->
            new AgentSyncException(
                "The synchronizer for %s was closed during the wait at \"%s\". Open a new one and retry."
                    .formatted(location(), syncId)));
  }

  /**
   * Waits for the newest generation to end, without participating in it. Returns immediately if it
   * has already ended. If it ends because all of its waiting agents have died, this method waits
   * for the next one.
   *
   * <p>For the outcome of your own arrival, {@linkplain #awaitSyncPoint(String, long, Duration)
   * pass its generation}. A teammate may have opened the next one, in which you would wait for
   * yourself.
   *
   * <p>A read-only database role can wait, too. It cannot end an overdue generation, so it gets a
   * {@link ReadOnlyStoreException} if no other process does.
   *
   * @return the result, or empty if {@code maxWait} elapses or the synchronizer is closed first
   * @throws UnknownSyncPointException if there is no such sync point
   */
  public Optional<SyncResult> awaitSyncPoint(String syncId, Duration maxWait)
      throws InterruptedException {
    Optional<Duration> most = Optional.of(InternalModel.requireTimeout(maxWait));
    JournalName point = context.point(syncId);
    // On a server, this read would have no time limit. The wait rejects an unknown ID by itself.
    boolean check = context.store().onOneMachine() || !context.store().exists();
    return barriers.watch(point, 0, most, check ? () -> getSyncStatus(syncId) : () -> {});
  }

  /**
   * Waits for the given generation to end, without participating in it. Returns immediately if it
   * has already ended.
   *
   * @return the result, or empty if {@code maxWait} elapses or the synchronizer is closed first
   */
  public Optional<SyncResult> awaitSyncPoint(String syncId, long generation, Duration maxWait)
      throws InterruptedException {
    JournalName point = context.point(syncId);
    InternalModel.requireTimeout(maxWait);
    if (generation < 1) {
      throw new InvalidRequestException(
          "Generation %d is not valid. Generations are numbered from 1.".formatted(generation));
    }
    if (!context.store().exists()) {
      throw new UnknownSyncPointException(point.id(), location());
    }
    return barriers.watch(point, generation, Optional.of(maxWait), () -> {});
  }

  /** Returns the status of a sync point's newest generation. */
  public SyncStatus getSyncStatus(String syncId) {
    return reports().status(syncId).status();
  }

  /**
   * Returns the status of every sync point that has not been cleaned up, including those that have
   * ended.
   *
   * @throws StoreException if any of them cannot be read
   */
  public List<SyncStatus> listActiveSyncPoints() {
    return readableSurvey().syncPoints();
  }

  /**
   * Returns the sorted IDs of the sync points that have not been cleaned up, without reading their
   * records.
   */
  public List<String> syncPointIds() {
    return reports().syncPointIds();
  }

  /**
   * Returns the sync points that have not been cleaned up, the causes of their waits, and any read
   * errors. This covers the current run, or the whole store if no run is set.
   */
  public StoreSurvey survey() {
    return reports().survey().toStoreSurvey();
  }

  /**
   * Returns the status of every sync point with the given ID, whether it is in any run or in none.
   *
   * @throws StoreException if any of them cannot be read
   */
  public List<SyncStatus> findInAllRuns(String syncId) {
    return reports().findInAllRuns(syncId).stream().map(WaitStatus::status).toList();
  }

  /**
   * Returns statistics for all generations, including archived ones. This reads the entire history,
   * so it can be slow on a large store.
   */
  public SyncStatistics statistics() {
    return reports().statistics().statistics();
  }

  /**
   * Returns the causes of current and failed waits, most serious first. This covers the current
   * run, or the whole store if no run is set.
   */
  public List<Cause> causes() {
    return readableSurvey().causes();
  }

  /**
   * Explains why agents are waiting at a sync point, or why their wait failed. A sync point that
   * has been cleaned up is diagnosed from its history.
   */
  public SyncDiagnosis diagnoseSyncIssues(String syncId) {
    return diagnoseSyncIssues(syncId, 0);
  }

  /**
   * Like {@link #diagnoseSyncIssues(String)}, but for any generation that is still in the journal
   * or the history. The registry entries of the participants are current, not historical.
   *
   * @param generation the number of the generation, or 0 for the newest
   * @throws io.agentsync.model.UnknownSyncPointException if there is no such generation
   */
  public SyncDiagnosis diagnoseSyncIssues(String syncId, long generation) {
    return reports().judge(reports().diagnose(syncId, generation)).toSyncDiagnosis();
  }

  /** Diagnoses every sync point that {@link #survey} returns, reading the registry only once. */
  public StoreDiagnosis diagnoseAll() {
    return reports().diagnoseAll().toStoreDiagnosis(location());
  }

  /** Returns the recorded history of a sync point, even if it has been cleaned up. */
  public SyncStory story(String syncId) {
    return reports().story(syncId).story();
  }

  /**
   * Checks that the store's location is suitable and that all of its records can be read, as {@code
   * sync-diag doctor} does.
   */
  public List<Check> checkUp() {
    return admin().maintenance().checkUp();
  }

  /** Checks only that the store's location is suitable. The store does not have to exist yet. */
  public List<Check> checkUpPlace() {
    return admin().maintenance().checkUpPlace();
  }

  /**
   * Applies a repair to the open generation of a sync point and reports the effect. If the deadline
   * has already passed, the generation ends as {@code TIMED_OUT} instead, unless the repair is an
   * extension.
   *
   * @throws io.agentsync.model.NotRequiredException if the repair excuses an agent that the
   *     generation does not require
   */
  public RepairReport repair(String syncId, SyncRepair how) {
    return reports().repair(syncId, 0, how).report();
  }

  /**
   * Performs a dry run of {@link #repair}: returns or throws the same thing, but changes nothing.
   */
  public RepairReport previewRepair(String syncId, SyncRepair how) {
    return reports().previewRepair(syncId, 0, how).report();
  }

  /** Like {@link #forceCompleteSync(String, String)}, without a reason. */
  public boolean forceCompleteSync(String syncId) {
    return repair(syncId, new SyncRepair.Force(Optional.empty())).effective();
  }

  /**
   * Completes the open generation without the missing agents. The waiting agents continue with the
   * outcome {@code FORCED}.
   *
   * @return true if this call ended the generation, or false if it had already ended or was past
   *     its deadline
   */
  public boolean forceCompleteSync(String syncId, @Nullable String reason) {
    return repair(syncId, new SyncRepair.Force(Optional.ofNullable(reason))).effective();
  }

  /**
   * Ends the open generation as a failure. The waiting agents receive the outcome {@code ABORTED}.
   *
   * @return true if this call ended the generation, or false if it had already ended or was past
   *     its deadline
   */
  public boolean abortSync(String syncId, @Nullable String reason) {
    return repair(syncId, new SyncRepair.Abort(Optional.ofNullable(reason))).effective();
  }

  /**
   * Lets the open generation complete without the given agent; see {@link SyncRepair.Excuse}.
   *
   * @return true if this call excused the agent, or false if the agent has arrived or was already
   *     excused, or no generation is open
   * @throws io.agentsync.model.NotRequiredException if the generation does not require the agent
   */
  public boolean excuseAgent(String syncId, String agent, @Nullable String reason) {
    return repair(syncId, new SyncRepair.Excuse(agent, Optional.ofNullable(reason))).effective();
  }

  /**
   * Extends the deadline of the open generation; see {@link SyncRepair.Extend}.
   *
   * @return true if this call extended the deadline, or false if no generation is open or it has no
   *     deadline yet
   */
  public boolean extendSync(String syncId, Duration by, @Nullable String reason) {
    return repair(syncId, new SyncRepair.Extend(by, Optional.ofNullable(reason))).effective();
  }

  /**
   * Removes a sync point that has ended. If it is used again, its generation numbers continue where
   * they left off. This also lets agents {@linkplain SynchronizedAgent#getSyncResult drop} their
   * results for it.
   *
   * @return true if this call removed the sync point, or false if it is open, does not exist, or is
   *     a gather that no lead has collected or that belongs to a job
   */
  public boolean cleanupSyncPoint(String syncId) {
    return admin().maintenance().remove(syncId);
  }

  /**
   * Removes sync points that have ended, along with anything that dead processes left behind. This
   * covers the current run, or the whole store if no run is set. It never creates a store.
   *
   * @throws io.agentsync.model.StoreBusyException if another cleanup is running
   */
  public CleanupReport cleanup(CleanupOptions options) {
    return admin().maintenance().cleanup(options, Optional.empty());
  }

  /**
   * Like {@link #cleanup(CleanupOptions)}, but also removes the gathers that no lead has collected
   * and whose last record is at least {@code uncollectedOlderThan} old.
   */
  public CleanupReport cleanup(CleanupOptions options, Duration uncollectedOlderThan) {
    return admin()
        .maintenance()
        .cleanup(options, Optional.of(CleanupOptions.requireAge(uncollectedOlderThan)));
  }

  /**
   * Withdraws all waiting calls, deregisters each {@link Agent} and executing {@link
   * SynchronizedAgent} of this synchronizer and its views, and closes the store. Closing a
   * {@linkplain #inRun view} affects only its own calls and agents.
   *
   * <p>While the JVM is shutting down, this first lets the running workers deliver; see {@link
   * SynchronizerBuilder#shutdownGrace}.
   */
  @Override
  public void close() {
    try {
      context.close();
    } finally {
      listener.ifPresent(ListenerThread::close);
    }
  }
}
