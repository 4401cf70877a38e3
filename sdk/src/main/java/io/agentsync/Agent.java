package io.agentsync;

import io.agentsync.internal.agent.Deliveries;
import io.agentsync.internal.agent.JoinedAgent;
import io.agentsync.internal.barrier.Barriers;
import io.agentsync.internal.lead.GatherLead;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Delivery;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.Payloads;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A registered agent for code that cannot extend {@link SynchronizedAgent}, which is the
 * recommended way to write one.
 *
 * <p>A sync point is a named, reusable barrier across processes. Each call to {@link #meet} arrives
 * at one and blocks until the rest of the team has arrived too. Every member of the team runs code
 * like this, usually in its own process:
 *
 * <pre>{@code
 * try (AgentSynchronizer sync = AgentSynchronizer.open(Path.of("shared-state"))) {
 *   sync.agent("writer").with("critic", "editor").run(writer -> {
 *     for (int round = 1; round <= 3; round++) {
 *       writer.doing("writing draft " + round);
 *       writer.meet("drafted"); // Each round is a new generation of the sync point.
 *     }
 *   });
 * }
 * }</pre>
 *
 * <p>If the team runs for a long time, and its members may be restarted, use {@link #joinPhases}.
 *
 * <p>Use {@link #at} to change the team or the timeout for one arrival, or to exchange data:
 *
 * <pre>{@code
 * writer.at("checked").only("critic").within(Duration.ofMinutes(5)).meet();
 *
 * record Draft(String title, int words) {}
 * Map<String, Draft> drafts = writer.at("written").exchange(new Draft("Intro", 800), Draft.class);
 * }</pre>
 *
 * <p><b>Failures.</b> A wait fails if its deadline passes (by default, 30 seconds after the first
 * arrival), if a missing agent dies and is not restarted in time, or if the generation is aborted.
 * Every waiting agent then gets a {@link SyncFailedException} that explains the cause. To retry,
 * call {@code meet} again. If the block of {@link Builder#run} throws, the agents that are waiting
 * for this one get its exception as the cause. To fail one generation and keep running, use {@link
 * Arrival#fail}.
 *
 * <p><b>Progress.</b> If an agent is quiet for a few seconds, its process records where its thread
 * is waiting, and the agents that are waiting for it report that. Its thread is the one that runs
 * its block or, without a block, the one that last called it. While you read a stream, call {@link
 * #progress}. See {@link io.agentsync.model.AgentActivity} and {@link
 * SynchronizerBuilder#sampling(boolean)}.
 *
 * <p><b>Registration.</b> From {@link Builder#join} until {@link #close}, the agent is listed in
 * the {@linkplain SynchronizedAgentRegistry registry}, which shows whether it is running and where
 * it is waiting. Only one agent at a time can use a given name in a {@linkplain SyncJob job}. The
 * agents outside jobs share one set of names, even across runs.
 *
 * <p>This class is thread-safe. The {@linkplain io.agentsync package documentation} explains
 * generations, deadlines, outcomes and runs.
 */
public final class Agent implements AutoCloseable {

  private final JoinedAgent joined;
  private final ScopeContext context;
  private final Barriers barriers;
  private final String name;
  private final Set<String> others;

  Agent(JoinedAgent joined, Set<String> others) {
    this.joined = joined;
    this.context = joined.context;
    this.barriers = new Barriers(context);
    this.name = joined.name;
    this.others = others;
  }

  /** The work of an agent, which may throw a checked exception {@code E}. */
  @FunctionalInterface
  public interface Block<E extends Exception> {
    /** Does the work as the given agent. */
    void run(Agent me) throws E, InterruptedException;
  }

  /** A {@link Block} that returns a value. */
  @FunctionalInterface
  public interface Task<T extends @Nullable Object, E extends Exception> {
    /** Does the work as the given agent, and returns its result. */
    T call(Agent me) throws E, InterruptedException;
  }

  /** Returns the agent's name, which is its ID in the registry and at sync points. */
  public String name() {
    return name;
  }

  /**
   * Like {@link SynchronizedAgent#syncWithAgents(String, Set) syncWithAgents}, but blocks until the
   * agents named in {@link Builder#with} have arrived too. This is shorthand for {@code
   * at(syncId).meet()}; see {@link Arrival#meet}.
   *
   * @throws SyncFailedException if the wait fails
   * @throws InterruptedException if the thread is interrupted, which withdraws the arrival
   */
  public SyncResult meet(String syncId) throws InterruptedException {
    return at(syncId).meet();
  }

  /**
   * Prepares an arrival with its own team, timeout or payload, as an alternative to {@link
   * SynchronizedAgent#syncWithAgents(String, Set) syncWithAgents}. The agent does not arrive until
   * you call {@code meet}, {@code meetAsync}, {@code exchange}, {@code arrive} or {@code fail} on
   * the returned object.
   */
  public Arrival at(String syncId) {
    return new Arrival(this, Names.require("sync point ID", syncId));
  }

  /**
   * Joins the team of {@link Builder#with}, which goes through these phases again and again, at the
   * first phase that the team has not completed. If this agent's earlier process has already
   * finished that phase, this waits for the others first, as {@link Phases#advance} does.
   *
   * @throws InvalidRequestException if there is no phase, a name is invalid or repeated, or this
   *     agent has completed the job in the user's default store from another working directory
   * @throws SyncFailedException if the job is canceled
   * @throws AgentSyncException if the store's numbers of rounds do not fit this list of phases, or
   *     a running team with other members uses these phases
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  public Phases joinPhases(String... phases) throws InterruptedException {
    if (others.isEmpty()) {
      throw new InvalidRequestException(
          "Agent \"%s\" has no team to join. Name its members in with(...).".formatted(name));
    }
    return joinPhases(others, phases);
  }

  /**
   * Like {@link #joinPhases(String...)}, with another team than the one of {@link Builder#with},
   * such as a subset that meets in every round.
   *
   * @param agents the team, to which this agent is added if necessary
   */
  public Phases joinPhases(Set<String> agents, String... phases) throws InterruptedException {
    return Phases.join(joined::phaseWaits, this, agents, phases);
  }

  /**
   * Joins a team as a {@linkplain Phases guest}, which needs no list of the members. This waits
   * until the team admits the agent at the start of a round, even if that team has not started yet.
   * A restarted guest that is still a member continues as with {@code joinPhases}. If the team
   * finishes first, the result's {@link Phases#members members} lack this agent.
   *
   * @throws InvalidRequestException if the phases are invalid or differ from the team's, or the
   *     agent is a named member, or is already in another team
   * @throws SyncFailedException if the job is canceled
   * @throws InterruptedException if the thread is interrupted, which ends the application. If the
   *     admission was faster, it stands, and the interrupt flag is set.
   */
  public Phases joinPhasesAsGuest(String... phases) throws InterruptedException {
    return Phases.joinAsGuest(joined::phaseWaits, this, phases);
  }

  /**
   * Prepares to collect the results of workers. The agent does not wait until you call {@link
   * Gathering#await}.
   *
   * @param type the class of every worker's result, such as a record, or {@code Object.class}
   */
  public <T> Gathering<T> gather(String gatherId, Class<T> type) {
    return gather(gatherId, ResultType.of(type));
  }

  /** Like {@link #gather(String, Class)}, for generic results such as {@code List<Finding>}. */
  public <T> Gathering<T> gather(String gatherId, ResultType<T> type) {
    joined.requireOpen();
    return new Gathering<>(new GatherLead<>(context, gatherId, name, type, joined.waits));
  }

  /**
   * Returns false once this agent is closed, its {@linkplain SyncJob job} is canceled or, for the
   * block of a worker in a job, its gather has ended. Only the first call may read the store, so
   * this can be called in a loop. A change by another process is noticed after about a second.
   *
   * <p>To give up after this has returned false, throw any exception or return null, and nothing is
   * delivered. Any other value is stored as the worker's finished result.
   */
  public boolean isNeeded() {
    return joined.isNeeded();
  }

  /**
   * Hands in a result without waiting; see {@link Gathers#deliver}. A worker with nothing else to
   * do uses {@link Builder#deliver}, which also reports an exception.
   */
  public Delivery deliver(String gatherId, @Nullable Object result) {
    joined.requireOpen();
    return new Deliveries(context.lasting()).deliverOrWarn(gatherId, name, result);
  }

  /**
   * Reports what the agent is doing. The text appears in the registry and in diagnoses, and each
   * call counts as progress.
   *
   * <p>This never fails because of the store. If the store is unreachable or full, the call takes
   * about a second at most, and the latest action is written when the store is back.
   *
   * @param action a short description, truncated after 4,000 characters; null is treated as empty
   */
  public void doing(@Nullable String action) {
    joined.report(action, Optional.empty());
  }

  /**
   * Like {@link #doing(String)}, and says how long the step should take. If the agent has neither
   * reported another action nor arrived at a sync point by then, the agents that are waiting for it
   * report that the step is overdue. No outcome depends on the duration.
   *
   * @throws InvalidRequestException if the duration is shorter than 1 millisecond or longer than 10
   *     years
   */
  public void doing(@Nullable String action, Duration expected) {
    joined.report(
        action, Optional.of(InternalModel.requireTimeout("An expected duration", expected)));
  }

  /**
   * Reports a small piece of progress, such as one token of a stream, so that the agents that are
   * waiting for this one can tell a slow stream from a stalled one.
   *
   * <pre>{@code
   * stream.lines().forEach(line -> writer.progress());
   * }</pre>
   *
   * <p>Any thread may call this, as often as it likes. The call only notes the time, and never
   * blocks or throws. A background thread writes to the store when the calls begin and when they
   * stop, at most once a second, even if sampling is off. The call does not change the current
   * action, its expected duration or the thread that is sampled. It has no effect once the agent is
   * closed.
   */
  public void progress() {
    joined.progress();
  }

  /**
   * Withdraws any arrivals that are still waiting and deregisters the agent. A closed agent can no
   * longer arrive or report an action. Closing it again has no effect. If the store is failing, the
   * name is released when the store is back.
   */
  @Override
  public void close() {
    joined.close();
  }

  /**
   * Configures and registers an {@link Agent}. Obtain a builder from {@link SyncJob#agent} or
   * {@link AgentSynchronizer#agent}. This class is not thread-safe.
   */
  public static final class Builder {
    private final ScopeContext context;
    private final String name;
    private String role = "";
    private Set<String> capabilities = Set.of();
    private Set<String> others = Set.of();

    Builder(ScopeContext context, String name) {
      this.context = context;
      this.name = Names.require("agent ID", name);
    }

    /**
     * Sets the role shown in the registry. By default, an agent that is already registered keeps
     * its role.
     */
    public Builder role(String value) {
      this.role = InternalModel.require("role", value);
      return this;
    }

    /**
     * Sets the capabilities by which {@link SynchronizedAgentRegistry#getAgentsWithSyncCapability}
     * finds the agent. By default, an agent that is already registered keeps its capabilities.
     */
    public Builder capabilities(String... names) {
      this.capabilities =
          Set.copyOf(InternalModel.requireAll("capabilities", asList("capabilities", names)));
      return this;
    }

    /**
     * Sets the agents to wait for at every sync point, unless {@link Arrival#only} overrides them.
     * The list may include this agent, so the whole team can share one list.
     *
     * <p>Each call replaces the list: {@code with("b").with("c")} waits for c only.
     */
    public Builder with(String... agents) {
      return with(asList("agents", agents));
    }

    /** Like {@link #with(String...)}, for a collection of names. */
    public Builder with(Collection<String> agents) {
      this.others = named(agents);
      return this;
    }

    /**
     * Joins, runs the block on this thread, and closes the agent.
     *
     * <p>If the block throws, the exception is rethrown unchanged. Waits that cannot continue
     * without this agent end within about 2 seconds as {@code AGENT_LOST}, with the exception's
     * class and message. In a run, so do waits that start later, until the agent joins again; they
     * get their grace period first if the exception came from a failed wait. An interrupt is not a
     * failure, and only closes the agent.
     *
     * @throws io.agentsync.model.AgentConflictException if another agent is using the name
     */
    public <E extends Exception> void run(Block<E> block) throws E, InterruptedException {
      InternalModel.require("block", block);
      this.<Boolean, E>call(me -> {
        block.run(me);
        return true;
      });
    }

    /** Like {@link #run}, and returns the block's result. */
    public <T extends @Nullable Object, E extends Exception> T call(Task<T, E> block)
        throws E, InterruptedException {
      InternalModel.require("block", block);
      Agent agent = join();
      return agent.joined.<T, E>runAndClose(me -> block.call(agent));
    }

    /**
     * Runs a block as a worker, and delivers its result to a {@linkplain Gathering gather} without
     * waiting for the lead. If the block throws, the exception is delivered as the worker's failure
     * and then rethrown. If an earlier result of this worker already counts, the block is not run.
     * Nor is it run in a job that is canceled or whose gather has ended, where the receipt is
     * {@code LATE}. A receipt other than {@code RECORDED} is also logged as a warning.
     *
     * <p>If the block returns a {@code Future} or a {@code CompletionStage}, this method waits for
     * it, and delivers its value or its failure. A checked exception is rethrown inside a {@code
     * CompletionException}. A publisher, such as a {@code Mono}, is refused.
     */
    public <E extends Exception> Delivery deliver(String gatherId, Task<?, E> block)
        throws E, InterruptedException {
      Names.require("gather ID", gatherId);
      InternalModel.require("block", block);
      return JoinedAgent.<E>deliver(
          context, name, role, capabilities, gatherId, me -> block.call(new Agent(me, others)));
    }

    /**
     * Registers the agent and returns it, without waiting for other agents. The agent starts as if
     * its process had just been launched; see {@link AgentSynchronizer#beginAnew}. Prefer {@link
     * #run} if the agent's work fits in one block, because only a block reports its exception.
     *
     * @throws io.agentsync.model.AgentConflictException if another agent is using the name
     */
    public Agent join() {
      return new Agent(
          JoinedAgent.join(context, name, role, capabilities, Optional.empty()), others);
    }
  }

  /** One arrival at a sync point, prepared by {@link Agent#at}. This class is not thread-safe. */
  public static final class Arrival {
    private final Agent agent;
    private final String syncId;
    private final SyncOptions.Builder options = SyncOptions.builder();
    private Set<String> others;

    private Arrival(Agent agent, String syncId) {
      this.agent = agent;
      this.syncId = syncId;
      this.others = agent.others;
    }

    /** Waits for these agents instead of the ones named in {@link Builder#with}. */
    public Arrival only(String... agents) {
      return only(prepare(() -> asList("agents", agents)));
    }

    /** Like {@link #only(String...)}, for a collection of names. */
    public Arrival only(Collection<String> agents) {
      this.others = prepare(() -> named(agents));
      return this;
    }

    /**
     * Sets the timeout for this arrival. The timeout starts when the agent arrives. If another
     * agent is already waiting, it can only bring the common deadline forward.
     *
     * @throws InvalidRequestException if the timeout is shorter than 1 millisecond or longer than
     *     10 years
     */
    public Arrival within(Duration timeout) {
      return set(() -> options.timeout(timeout));
    }

    /** Attaches a payload for the other agents; see {@link SyncOptions.Builder#payload}. */
    public Arrival bring(Object payload) {
      return set(() -> options.payload(payload));
    }

    /** Continues at the deadline with this many agents; see {@link SyncOptions.Builder#atLeast}. */
    public Arrival atLeast(int agents) {
      return set(() -> options.atLeast(agents));
    }

    /** Continues as soon as this many have arrived; see {@link SyncOptions.Builder#quorum}. */
    public Arrival quorum(int agents) {
      return set(() -> options.quorum(agents));
    }

    /** Arrives without counting toward a {@linkplain #quorum quorum}. */
    public Arrival abstain() {
      return set(() -> options.status(ArrivalStatus.ABSTAIN));
    }

    /** Ends the wait early if it is deadlocked; see {@link SyncOptions.Builder#failFast}. */
    public Arrival failFast() {
      return set(() -> options.failFast(true));
    }

    /** Sets the time to restart a dead agent; see {@link SyncOptions.Builder#lossGrace}. */
    public Arrival lossGrace(Duration grace) {
      return set(() -> options.lossGrace(grace));
    }

    /** Keeps waiting until the deadline even if a required agent has died or failed. */
    public Arrival waitForLost() {
      return set(() -> options.waitForLost());
    }

    /** Selects a round of the job or run; see {@link SyncOptions.Builder#round}. */
    public Arrival round(int round) {
      return set(() -> options.round(round));
    }

    /** Names the last generation that the agent knows; see {@link SyncOptions.Builder#after}. */
    public Arrival after(long generation) {
      return set(() -> options.after(generation));
    }

    /** Promises not to arrive elsewhere meanwhile; see {@link SyncOptions.Builder#blocking}. */
    public Arrival blocking() {
      return set(() -> options.blocking(true));
    }

    /**
     * Like {@link SynchronizedAgent#syncWithAgents(String, Set) syncWithAgents}, but blocks until
     * the generation ends, and returns the result only if it is a success.
     *
     * <p>Deadlock detection assumes that the agent does not arrive at another sync point while this
     * call is blocked. To wait at several sync points at the same time, use {@link #meetAsync}.
     *
     * @throws SyncFailedException if the outcome is neither {@code COMPLETED} nor {@code FORCED}
     * @throws InvalidRequestException if neither {@link Builder#with} nor {@link #only} has named
     *     any agents
     * @throws InterruptedException if the thread is interrupted, which withdraws the arrival
     */
    public SyncResult meet() throws InterruptedException {
      SyncResult result = arriveAndWait();
      if (!result.success()) {
        throw new SyncFailedException(result, agent.context.adviceOn(syncId));
      }
      return result;
    }

    /**
     * Reports that this agent's own work has failed, which ends the generation immediately. The
     * waiting agents receive {@code ABORTED}, with the reason as this agent's {@linkplain
     * SyncResult#payloads payload}. This call returns that result instead of throwing it.
     *
     * @param reason what went wrong, truncated after 16,000 characters; may be null, so it is safe
     *     to pass the message of an exception
     */
    public SyncResult fail(@Nullable String reason) throws InterruptedException {
      options.status(ArrivalStatus.FAILED).payload(reason == null ? "no reason given" : reason);
      return arriveAndWait();
    }

    /**
     * Like {@link SynchronizedAgent#syncWithAgents(String, Set) syncWithAgents}, arrives without
     * blocking, and returns a future that completes when the generation ends. Canceling the future
     * withdraws the arrival.
     *
     * <p>The future completes normally even if the generation fails. To continue only after a
     * success, add {@code thenApply(SyncResult::orThrow)}.
     */
    public CompletableFuture<SyncResult> meetAsync() {
      agent.joined.requireOpen();
      CompletableFuture<SyncResult> call =
          agent.barriers.join(syncId, agent.name, prepare(this::others), prepare(options::build));
      agent.joined.cancelOnClose(call);
      return call;
    }

    /**
     * Unlike {@link SynchronizedAgent#syncWithAgents(String, Set) syncWithAgents}, arrives without
     * waiting, and returns the status of the generation. The arrival stays when the agent is
     * closed; see {@link AgentSynchronizer#arrive}.
     */
    public SyncStatus arrive() {
      agent.joined.requireOpen();
      return agent.barriers.arrive(
          syncId, agent.name, prepare(this::others), prepare(options::build));
    }

    /**
     * Like {@link SynchronizedAgent#syncWithAgents(String, Set) syncWithAgents} with a payload, but
     * waits as {@link #meet} does, and returns the payloads by agent name. The map includes this
     * agent's payload and omits agents that sent none.
     *
     * <p>Payloads are stored as JSON. A named module must open the package of the payload class to
     * {@code io.agentsync} and {@code tools.jackson.databind}.
     *
     * @param type the class of every agent's payload, such as a record
     * @throws InvalidRequestException if the value would not arrive whole, for example because it
     *     is of a subclass that would be read as {@code type}
     * @throws SyncFailedException if the wait fails
     * @throws AgentSyncException if a payload cannot be converted to {@code type}
     * @throws InterruptedException if the thread is interrupted, which withdraws the arrival
     */
    public <T> Map<String, T> exchange(T value, Class<T> type) throws InterruptedException {
      InternalModel.require("type", type);
      // An untyped NaN would be refused, but the typed read below converts its name back.
      Object sent = Payloads.isNonFinite(value) ? value.toString() : value;
      bring(sent);
      prepare(() -> agent.barriers.written(agent.name, sent, type)).ifPresent(this::bring);
      SyncResult result = meet();
      Map<String, T> values = new TreeMap<>();
      for (String from : result.payloads().keySet()) {
        result.payload(from, type).ifPresent(payload -> values.put(from, payload));
      }
      return values;
    }

    private SyncResult arriveAndWait() throws InterruptedException {
      agent.joined.requireOpen();
      return agent.barriers.meet(
          syncId,
          agent.name,
          prepare(this::others),
          prepare(options::build),
          agent.joined::cancelOnClose);
    }

    private Arrival set(Supplier<SyncOptions.Builder> option) {
      prepare(option);
      return this;
    }

    private <T> T prepare(Supplier<T> step) {
      return agent.barriers.prepareArrival(syncId, agent.name, step);
    }

    private Set<String> others() {
      if (others.isEmpty()) {
        throw new InvalidRequestException(
            "Agent \"%s\" has no other agents to wait for at \"%s\". Name them in with(...) or only(...)."
                .formatted(agent.name, syncId));
      }
      return others;
    }
  }

  private static Set<String> named(Collection<String> names) {
    Names.requireAll("agent ID", InternalModel.require("agents", names));
    return Set.copyOf(names);
  }

  private static List<String> asList(String what, String... values) {
    return Arrays.asList(InternalModel.require(what, values));
  }
}
