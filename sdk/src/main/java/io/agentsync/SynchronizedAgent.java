package io.agentsync;

import io.agentsync.AgentExecution.RememberedResults;
import io.agentsync.internal.session.SyncFuture;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Arguments;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The base class of agents that work and synchronize under their name. A subclass implements {@link
 * #run} and {@link #validateConfig}; {@link #execute} does the rest.
 *
 * <p>An execution has these stages: validate, register, {@link #setup}, {@link #run}, {@link
 * #cleanup}, deregister. While it is registered, the registry shows that the agent lives, and the
 * sync point at which it waits.
 *
 * <p>If a stage fails, the agent withdraws its arrivals, runs {@link #cleanup}, and throws the
 * exception again; later failures are suppressed into it. The agent stays registered with status
 * {@code ERROR} until it is executed again, or until {@link
 * SynchronizedAgentRegistry#cleanupStaleAgents} removes it. An agent that is stopped by an
 * interrupt, by closing its synchronizer, or because the JVM exits is deregistered instead.
 *
 * <p>Each execution begins as if its process had just been started ({@link
 * AgentSynchronizer#beginAnew}).
 *
 * <p>Only one agent of a name can be executed in a store at a time; another one fails with {@link
 * AgentConflictException}, or waits ({@link #waitForName}). All methods are safe for any number of
 * threads, including virtual ones.
 *
 * <p>No method is final, so that proxies by subclassing, such as Spring's, work.
 */
public abstract class SynchronizedAgent {

  private final String name;
  private final AgentSynchronizer synchronizer;
  private final RememberedResults results = new RememberedResults();
  private final AtomicBoolean executing = new AtomicBoolean();

  /** An override applies to {@link #meet} too, which then has to wait for the future it returns. */
  private final boolean overridesSyncWithAgents = overridesSyncWithAgents(getClass());

  private volatile Consumer<AgentConflictException> refusals =
      refusal -> {
        throw refusal;
      };

  /**
   * Creates an agent that is not registered yet.
   *
   * @param name its id, in the registry and at sync points
   * @param synchronizer the store to use; stays open when the agent ends
   * @throws InvalidRequestException if the name breaks the rule for ids
   */
  protected SynchronizedAgent(String name, AgentSynchronizer synchronizer) {
    this.name = Names.require("agent id", name);
    this.synchronizer = Arguments.require("synchronizer", synchronizer);
  }

  /**
   * Does the work.
   *
   * @return its result, which {@link #execute} returns
   * @throws Exception if it failed
   */
  protected abstract Map<String, Object> run() throws Exception;

  /** Returns whether the agent can run. Called first, before anything is written. */
  protected abstract boolean validateConfig();

  /**
   * Prepares {@link #run}; does nothing by default.
   *
   * @throws Exception if that fails; then {@link #run} is not called
   */
  protected void setup() throws Exception {}

  /**
   * Releases the agent's resources; does nothing by default. Called once in every execution, even
   * if {@link #setup} has failed.
   *
   * @throws Exception if that fails; then the execution fails
   */
  protected void cleanup() throws Exception {}

  /** Returns the role that the registry shows; the name of the class by default. */
  protected String role() {
    return getClass().getSimpleName();
  }

  /** Returns the capabilities by which other agents find it; none by default. */
  protected Set<String> syncCapabilities() {
    return Set.of();
  }

  /** Returns further facts for the registry; none by default. */
  protected Map<String, String> metadata() {
    return Map.of();
  }

  /** Returns its id in the registry and at sync points. */
  public String getName() {
    return name;
  }

  /** Joins a sync point with the default options. */
  public CompletableFuture<SyncResult> syncWithAgents(String syncId, Set<String> agents) {
    return syncWithAgents(syncId, agents, SyncOptions.none());
  }

  /** Joins a sync point with a timeout. */
  public CompletableFuture<SyncResult> syncWithAgents(
      String syncId, Set<String> agents, Duration timeout) {
    return syncWithAgents(syncId, agents, SyncOptions.builder().timeout(timeout).build());
  }

  /**
   * Joins a sync point as this agent, and remembers the result. See {@link
   * AgentSynchronizer#joinOrCreateSyncPoint(String, String, Set, SyncOptions)}.
   *
   * @param syncId the sync point
   * @param agents the required agents; this agent is added if it is not among them
   * @param options further options
   * @return completes when the generation ends; cancelling it withdraws the arrival
   */
  public CompletableFuture<SyncResult> syncWithAgents(
      String syncId, Set<String> agents, SyncOptions options) {
    CompletableFuture<SyncResult> call =
        synchronizer.joinOrCreateSyncPoint(syncId, name, agents, options);
    results.remember(syncId, call);
    return call;
  }

  /** As {@link #meet(String, Set, SyncOptions)}, with the default options. */
  public SyncResult meet(String syncId, Set<String> agents) throws InterruptedException {
    return meet(syncId, agents, SyncOptions.none());
  }

  /**
   * Joins a sync point as this agent, blocks until the generation ends, and remembers the result.
   * See {@link AgentSynchronizer#meet(String, String, Set, SyncOptions)}; {@link
   * SyncResult#orThrow} fails unless all may continue.
   *
   * @throws InterruptedException if the thread was interrupted; the arrival is withdrawn
   */
  public SyncResult meet(String syncId, Set<String> agents, SyncOptions options)
      throws InterruptedException {
    SyncOptions blocking = Arguments.require("options", options).whileBlocking();
    return overridesSyncWithAgents
        ? SyncFuture.resultOf(syncWithAgents(syncId, agents, blocking), name, syncId)
        : synchronizer.meet(syncId, name, agents, blocking, call -> results.remember(syncId, call));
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

  /** Returns the last result that this agent received at a sync point; empty if there is none. */
  public Optional<SyncResult> getSyncResult(String syncId) {
    return results.latest(Arguments.require("syncId", syncId));
  }

  /**
   * Lets {@link #execute} wait while the name of the agent is taken, as in a rolling deployment,
   * instead of failing. It tries again once a second.
   *
   * @param refusals receives each refusal, which names the holder; throws it to give up
   */
  public void waitForName(Consumer<AgentConflictException> refusals) {
    this.refusals = Arguments.require("refusals", refusals);
  }

  /**
   * Runs all stages of the agent.
   *
   * @return the result of {@link #run}
   * @throws AgentSyncException if an agent of this name is already being executed, its
   *     configuration is invalid, or the store fails
   * @throws Exception if a stage has failed
   */
  public Map<String, Object> execute() throws Exception {
    if (!executing.compareAndSet(false, true)) {
      throw new AgentSyncException(
          "The agent %s on %s is being executed already; wait until that has ended, or make another agent."
              .formatted(name, synchronizer.location()));
    }
    try {
      return new AgentExecution(this, synchronizer, results, refusals).run();
    } finally {
      executing.set(false);
    }
  }
}
