package io.agentsync;

import io.agentsync.internal.agent.AgentExecution;
import io.agentsync.internal.agent.RegistrationRetries;
import io.agentsync.internal.barrier.Barriers;
import io.agentsync.internal.barrier.PhaseWaits;
import io.agentsync.internal.lead.GatherLead;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.session.SyncFuture;
import io.agentsync.internal.session.context.AgentObjects;
import io.agentsync.internal.synchronizer.RememberedResults;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Delivery;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The base class of an agent that waits for other agents at sync points. A subclass implements
 * {@link #validateConfig} and {@link #run}, and the application or a framework calls {@link
 * #execute}. For several agents in one process, call {@link
 * Agents#executeAll(SynchronizedAgent...)}.
 *
 * <pre>{@code
 * class Writer extends SynchronizedAgent {
 *   Writer(String name, AgentSynchronizer sync) {
 *     super(name, sync);
 *   }
 *
 *   protected boolean validateConfig() {
 *     return true;
 *   }
 *
 *   protected Map<String, Object> run() throws Exception {
 *     syncWithAgents("drafted", Set.of("ann", "bob")).get().orThrow();
 *     return Map.of("words", 800);
 *   }
 * }
 *
 * var outputs = Agents.executeAll(new Writer("ann", sync), new Writer("bob", sync));
 * }</pre>
 *
 * <p><b>Life cycle.</b> An execution validates the configuration, registers the agent, calls {@link
 * #setup}, {@link #run} and {@link #cleanup}, and deregisters the agent. In the meantime, the
 * registry shows that the agent is running and where it is waiting. Each execution starts as if the
 * process had just been launched; see {@link AgentSynchronizer#beginAnew}.
 *
 * <p><b>Failures.</b> If one of these methods throws an exception, the agent withdraws its
 * arrivals, calls {@link #cleanup} and rethrows the exception, with any later ones added as
 * suppressed exceptions. It then stays registered with the status {@code ERROR} until it is
 * executed again or {@link SynchronizedAgentRegistry#cleanupStaleAgents} removes it. Other agents
 * keep waiting for it while its process is running, except under {@link Agents}. An agent that
 * stops because it is interrupted, its synchronizer is closed or the JVM shuts down is deregistered
 * instead. In a job, a failed agent is deregistered too, and its exception ends the waits that need
 * it.
 *
 * <p><b>Long-lived teams.</b> Agents that go through the same phases again and again use {@link
 * #joinPhases}, which lets any of them be restarted.
 *
 * <p><b>Jobs and gathers.</b> To put the agent into a job, construct it with {@link
 * SyncJob#synchronizer}. It can be a worker, with {@link #deliverToGather}, or a lead, with {@link
 * #gatherAsLead}.
 *
 * <p>Only one agent at a time can use a given name in a job, or outside all jobs. A second one
 * fails with {@link AgentConflictException}, unless you call {@link #waitForName}.
 *
 * <p>This class is thread-safe and works with virtual threads. No method is final, so frameworks
 * such as Spring can proxy it by subclassing.
 */
public abstract class SynchronizedAgent {

  private final String name;
  private final AgentSynchronizer synchronizer;
  private final RememberedResults results;
  private final AtomicBoolean executing = new AtomicBoolean();

  /** If a subclass overrides it, {@link #meet} must call the override and wait for its future. */
  private final boolean overridesSyncWithAgents = overridesSyncWithAgents(getClass());

  private volatile @Nullable AgentExecution execution;

  private volatile RegistrationRetries retries = RegistrationRetries.NONE;

  /**
   * Creates an agent. It is not registered until it is executed.
   *
   * @param name the agent's ID in the registry and at sync points
   * @param synchronizer the synchronizer to use, which stays open after the agent has finished
   * @throws InvalidRequestException if the name is not {@linkplain Names valid}
   */
  protected SynchronizedAgent(String name, AgentSynchronizer synchronizer) {
    this.name = Names.require("agent ID", name);
    this.synchronizer = InternalModel.require("synchronizer", synchronizer);
    this.results = new RememberedResults(name);
    // Users' tests may pass a mock. It has no context, and a test can stub and verify only public
    // methods, so any further call here would break some of those tests.
    if (synchronizer.run().isEmpty()) {
      AgentObjects.add(synchronizer.location(), Scope.NONE, name);
    }
    if (synchronizer.context != null) {
      synchronizer.context.addAgent(name, results);
    }
  }

  /**
   * Does the agent's work.
   *
   * @return the value for {@link #execute} to return
   * @throws Exception if the work fails
   */
  protected abstract Map<String, Object> run() throws Exception;

  /**
   * Returns whether the agent is configured correctly. This is called first, before anything is
   * written to the store. If it returns false, {@link #execute} throws an exception.
   */
  protected abstract boolean validateConfig();

  /**
   * Prepares for {@link #run}. The default implementation does nothing.
   *
   * <p>The agent is already registered as {@code ACTIVE}, so a {@linkplain
   * SynchronizedAgentRegistry#getAgentsWithSyncCapability(String) lookup by capability} finds it
   * during its setup. To keep it out of the lookup until it is ready, make it {@code INACTIVE}
   * through the synchronizer that you gave to the constructor:
   *
   * <pre>{@code
   * sync.registry().updateAgentStatus("scorer", AgentStatus.INACTIVE, "loading the model");
   * }</pre>
   *
   * <p>Call {@link #reportDoing(String)} when it is ready, and no earlier, because that makes the
   * agent {@code ACTIVE} again. A lookup can still find the agent in the moment between its
   * registration and the change of its status. A process that dies while its agent is {@code
   * INACTIVE} does not count toward a crash loop.
   *
   * @throws Exception if the setup fails, in which case {@link #run} is not called
   */
  protected void setup() throws Exception {}

  /**
   * Releases the agent's resources. This is called once in every execution, even if an earlier
   * method has thrown an exception. The default implementation does nothing.
   *
   * @throws Exception if the cleanup fails, which makes the execution fail
   */
  protected void cleanup() throws Exception {}

  /**
   * Returns the role shown in the registry. The default is the simple name of the class. If the
   * agent is already registered, a role, capabilities or metadata that are left at their default
   * stay as they were registered.
   */
  protected String role() {
    return getClass().getSimpleName();
  }

  /** Returns the capabilities by which other agents can find this agent. The default is none. */
  protected Set<String> syncCapabilities() {
    return Set.of();
  }

  /** Returns additional key-value pairs to show in the registry. The default is none. */
  protected Map<String, String> metadata() {
    return Map.of();
  }

  /** Returns the agent's name, which is its ID in the registry and at sync points. */
  public String getName() {
    return name;
  }

  // Not named "doing": that would break existing subclasses with a helper method of that name.
  /**
   * Reports what the agent is doing, as {@link Agent#doing(String)} does. This has no effect unless
   * the agent is executing and has not failed.
   */
  public void reportDoing(@Nullable String action) {
    report(action, Optional.empty());
  }

  /**
   * Like {@link #reportDoing(String)}, and says how long the step should take; see {@link
   * Agent#doing(String, Duration)}.
   */
  public void reportDoing(@Nullable String action, Duration expected) {
    report(action, Optional.of(InternalModel.requireTimeout("An expected duration", expected)));
  }

  /**
   * Reports a small piece of progress, such as a token of a stream, as {@link Agent#progress} does.
   * This has no effect unless the agent is executing.
   */
  public void reportAgentProgress() {
    AgentExecution current = execution;
    if (current != null) {
      current.progress();
    }
  }

  private void report(@Nullable String action, Optional<Duration> expected) {
    AgentExecution current = execution;
    if (current != null) {
      current.report(action, expected);
    }
  }

  /**
   * Arrives at a sync point, which is the recommended way to meet other agents once. See {@link
   * #syncWithAgents(String, Set, SyncOptions)}.
   */
  public CompletableFuture<SyncResult> syncWithAgents(String syncId, Set<String> agents) {
    return syncWithAgents(syncId, agents, SyncOptions.none());
  }

  /** Like {@link #syncWithAgents(String, Set, SyncOptions)}, with a timeout as the only option. */
  public CompletableFuture<SyncResult> syncWithAgents(
      String syncId, Set<String> agents, Duration timeout) {
    return syncWithAgents(syncId, agents, SyncOptions.builder().timeout(timeout).build());
  }

  /**
   * Arrives at a sync point without blocking, and keeps the result for {@link #getSyncResult}. See
   * {@link AgentSynchronizer#joinOrCreateSyncPoint(String, String, Set, SyncOptions)} for details.
   *
   * @param agents the required agents, to which this agent is added if necessary
   * @return a future that completes when the generation ends; canceling it withdraws the arrival
   */
  public CompletableFuture<SyncResult> syncWithAgents(
      String syncId, Set<String> agents, SyncOptions options) {
    try (RememberedResults.Call remembered = results.begin(syncId)) {
      CompletableFuture<SyncResult> call =
          synchronizer.joinOrCreateSyncPoint(syncId, name, agents, options);
      remembered.attach(call);
      return call;
    }
  }

  /**
   * Like {@link #syncWithAgents(String, Set) syncWithAgents}, but blocks until the generation ends.
   */
  public SyncResult meet(String syncId, Set<String> agents) throws InterruptedException {
    return meet(syncId, agents, SyncOptions.none());
  }

  /**
   * Like {@link #syncWithAgents(String, Set) syncWithAgents}, but blocks until the generation ends,
   * and takes options. Like {@link AgentSynchronizer#meet(String, String, Set, SyncOptions)}, this
   * returns the result even if the generation fails, so check {@link SyncResult#success} or call
   * {@link SyncResult#orThrow}.
   *
   * @throws InterruptedException if the thread is interrupted, which withdraws the arrival
   */
  public SyncResult meet(String syncId, Set<String> agents, SyncOptions options)
      throws InterruptedException {
    SyncOptions blocking = InternalModel.require("options", options).whileBlocking();
    if (overridesSyncWithAgents) {
      return SyncFuture.resultOf(syncWithAgents(syncId, agents, blocking), name, syncId);
    }
    try (RememberedResults.Call remembered = results.begin(syncId)) {
      return new Barriers(synchronizer.context)
          .meet(syncId, name, agents, blocking, remembered::attach);
    }
  }

  /**
   * Joins a team that goes through these phases again and again, at the first phase that the team
   * has not completed. If this agent's earlier process has already finished that phase, this waits
   * for the others first, as {@link Phases#advance} does.
   *
   * @param agents the team, to which this agent is added if necessary
   * @throws InvalidRequestException if there is no phase, a name is invalid or repeated, or this
   *     agent has completed the job in the user's default store from another working directory
   * @throws io.agentsync.model.SyncFailedException if the job is canceled
   * @throws AgentSyncException if the store's numbers of rounds do not fit this list of phases, a
   *     running team with other members uses these phases, or the agent is not executing
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  public Phases joinPhases(Set<String> agents, String... phases) throws InterruptedException {
    return Phases.join(this::phaseWaits, this, agents, phases);
  }

  /**
   * Joins a team as a {@linkplain Phases guest}, which needs no list of the members. This waits
   * until the team admits the agent at the start of a round, even if that team has not started yet.
   * A restarted guest that is still a member continues as with {@code joinPhases}. If the team
   * finishes first, the result's {@link Phases#members members} lack this agent.
   *
   * @throws InvalidRequestException if the phases are invalid or differ from the team's, or the
   *     agent is a named member, or is already in another team
   * @throws io.agentsync.model.SyncFailedException if the job is canceled
   * @throws InterruptedException if the thread is interrupted, which ends the application. If the
   *     admission was faster, it stands, and the interrupt flag is set.
   */
  public Phases joinPhasesAsGuest(String... phases) throws InterruptedException {
    return Phases.joinAsGuest(this::phaseWaits, this, phases);
  }

  private PhaseWaits phaseWaits() {
    AgentExecution joined = execution;
    AgentLease lease = joined == null ? null : joined.lease();
    if (joined == null || lease == null) {
      throw notExecuting("its team's phases");
    }
    Runnable requireExecuting =
        () -> {
          if (!joined.equals(execution)) {
            throw notExecuting("its team's phases");
          }
        };
    return new PhaseWaits(
        synchronizer.context,
        name,
        requireExecuting,
        lease,
        (phase, calls) -> {},
        (phase, call) -> results.begin(phase).attach(call));
  }

  // Like reportDoing, these have long names, so that they do not clash with methods of subclasses.

  /**
   * Does a piece of work, and delivers its result or its exception to a gather, as {@link
   * Agent.Builder#deliver} does. The work is skipped if its earlier result counts or, in a job, if
   * it is no longer needed.
   *
   * @throws AgentSyncException if the agent is not executing
   * @throws Exception if the work throws it
   */
  public Delivery deliverToGather(String gatherId, Callable<?> work) throws Exception {
    Names.require("gather ID", gatherId);
    InternalModel.require("work", work);
    return current().deliver(gatherId, work);
  }

  /**
   * Prepares to collect the results of workers, as {@link Agent#gather(String, Class)} does.
   *
   * @throws AgentSyncException if the agent is not executing
   */
  public <T> Gathering<T> gatherAsLead(String gatherId, Class<T> type) {
    return gatherAsLead(gatherId, ResultType.of(type));
  }

  /** Like the other form, for generic results such as {@code List<Finding>}. */
  public <T> Gathering<T> gatherAsLead(String gatherId, ResultType<T> type) {
    Names.require("gather ID", gatherId);
    InternalModel.require("type", type);
    return new Gathering<>(
        new GatherLead<>(synchronizer.context, gatherId, name, type, current().gathers));
  }

  /**
   * Returns whether the agent is executing and {@linkplain Agent#isNeeded still needed}. Inside
   * {@link #deliverToGather}, that also depends on the gather.
   */
  public boolean isNeededByJob() {
    AgentExecution current = execution;
    return current != null && current.isNeeded();
  }

  private AgentExecution current() {
    AgentExecution current = execution;
    if (current == null) {
      throw notExecuting("a gather");
    }
    return current;
  }

  private AgentSyncException notExecuting(String what) {
    return new AgentSyncException(
        "Agent \"%s\" is not executing, so it cannot participate in %s. Make this call from its run() method."
            .formatted(name, what));
  }

  private static boolean overridesSyncWithAgents(Class<?> type) {
    try {
      return type.getMethod("syncWithAgents", String.class, Set.class, SyncOptions.class)
              .getDeclaringClass()
          != SynchronizedAgent.class;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns the latest result that this agent received at a sync point, or empty if there is none.
   * This never reads the store.
   *
   * <p>Results stay in memory, with their payloads. A result is dropped once two things have
   * happened after its wait: this agent has used 1,000 other IDs, and its synchronizer has
   * {@linkplain AgentSynchronizer#cleanupSyncPoint cleaned up} the sync point, or found it already
   * removed. An agent that holds results for 10,000 IDs logs a warning.
   */
  public Optional<SyncResult> getSyncResult(String syncId) {
    return results.latest(InternalModel.require("syncId", syncId));
  }

  /**
   * Makes {@link #execute} wait instead of failing while another agent is using the name, as
   * happens during a rolling deployment. Registration is retried once a second.
   *
   * @param refusals called after each failed attempt with an exception that identifies the other
   *     agent; rethrow the exception to stop waiting
   */
  public void waitForName(Consumer<AgentConflictException> refusals) {
    this.retries = RegistrationRetries.of(InternalModel.require("refusals", refusals));
  }

  /**
   * Runs the agent's whole life cycle on the calling thread.
   *
   * @return the value that {@link #run} returned
   * @throws AgentConflictException if another agent is using the name
   * @throws AgentSyncException if this instance is already executing, {@link #validateConfig}
   *     returns false, or the store fails while the agent is being registered
   * @throws Exception if one of the life cycle's methods throws it
   */
  public Map<String, Object> execute() throws Exception {
    if (!executing.compareAndSet(false, true)) {
      throw new AgentSyncException(
          "Agent \"%s\" in %s is already running. Wait for execute() to return, or create another agent with a different name."
              .formatted(name, synchronizer.location()));
    }
    try {
      AgentExecution current =
          new AgentExecution(new OwnLifecycle(), synchronizer.context, results, retries);
      execution = current;
      return current.run();
    } finally {
      execution = null;
      executing.set(false);
    }
  }

  /** Lets an execution call the methods that a subclass overrides. */
  private final class OwnLifecycle implements AgentExecution.Lifecycle {
    @Override
    public String name() {
      return SynchronizedAgent.this.getName();
    }

    @Override
    public String role() {
      return SynchronizedAgent.this.role();
    }

    @Override
    public String defaultRole() {
      return SynchronizedAgent.this.getClass().getSimpleName();
    }

    @Override
    public Set<String> capabilities() {
      return SynchronizedAgent.this.syncCapabilities();
    }

    @Override
    public Map<String, String> metadata() {
      return SynchronizedAgent.this.metadata();
    }

    @Override
    public boolean validateConfig() {
      return SynchronizedAgent.this.validateConfig();
    }

    @Override
    public void setup() throws Exception {
      SynchronizedAgent.this.setup();
    }

    @Override
    public Map<String, Object> run() throws Exception {
      return SynchronizedAgent.this.run();
    }

    @Override
    public void cleanup() throws Exception {
      SynchronizedAgent.this.cleanup();
    }
  }
}
