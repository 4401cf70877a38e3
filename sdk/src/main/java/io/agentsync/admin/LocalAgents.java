package io.agentsync.admin;

import io.agentsync.internal.agent.StartedCommands;
import io.agentsync.internal.barrier.Barriers;
import io.agentsync.internal.barrier.Guest;
import io.agentsync.internal.codec.RejectionText;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.engine.IdentifiedStore;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.machine.Machine;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.session.ArrivalLog;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.MissedOperation;
import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore.Holder;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Delivery;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.MissedByScript;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What {@code sync-diag} needs, beyond the API, to run agents in its own process: it arrives on
 * behalf of scripts, watches their commands, and delivers their results. The Spring Boot starter
 * uses {@link #drainWorkers}.
 *
 * <p>An instance covers the run or job of its synchronizer. This class is thread-safe.
 */
public final class LocalAgents {

  private final ScopeContext context;
  private final StoreHandle handle;
  private final Scope scope;
  private final AgentReader agents;
  private final StartedCommands commands;

  LocalAgents(ScopeContext context, AgentReader agents, StartedCommands commands) {
    this.context = context;
    this.handle = context.handle();
    this.scope = context.scope();
    this.agents = agents;
    this.commands = commands;
  }

  /** Marks this synchronizer's arrivals as a script's, so that the advice for them fits. */
  public void actAsTool() {
    handle.actAsTool();
  }

  /**
   * Promises that this synchronizer stays open until it has recorded the end of each command that
   * it starts, and that the caller sends a heartbeat for each of them every 10 seconds. Its session
   * then stands in for those commands where they cannot be seen.
   */
  public void actAsExec() {
    handle.actAsExec();
  }

  /**
   * Waits for a generation of a barrier. If all of its waiting agents turn out to have died, this
   * waits for the next one.
   */
  public Optional<SyncResult> awaitFrom(String syncId, long generation, Duration maxWait)
      throws InterruptedException {
    return new Barriers(context).watchFrom(syncId, generation, maxWait);
  }

  /** Throws what {@code joinPhasesAsGuest} would for a named member, or for the wrong phases. */
  public void checkGuest(String agent, List<String> phases) {
    Guest.check(context, agent, phases);
  }

  /**
   * Returns the texts by which the processes of this machine recognize the store. Any one of them
   * proves it. If the engine is not an {@link IdentifiedStore}, only the exact location counts.
   */
  public Set<String> storeIdentities() {
    return context.store() instanceof IdentifiedStore engine
        ? engine.identities()
        : Set.of(context.store().location());
  }

  /** Returns whether an agent is a command whose clean stop has been recorded. */
  public boolean hasStopped(String agent) {
    return agents.registration(agent).filter(Registration::stopped).isPresent();
  }

  /** Records the exit code of an agent's command that has obeyed a request to stop. */
  public void recordStop(String agent, int exitCode, ErrorDetail detail) {
    handle
        .session()
        .agents()
        .updates()
        .commandStopped(AgentJournals.of(scope, agent), StoredReasons.exitAction(exitCode), detail);
  }

  /**
   * Records that an agent's command has failed, as {@code sync-diag exec} does. The agent's status
   * becomes {@code ERROR}.
   *
   * @return false if the agent is not registered
   */
  public boolean recordExit(String agent, int exitCode, ErrorDetail detail) {
    return agents.info(Names.require("agent ID", agent)).isPresent()
        && handle
            .root()
            .session()
            .agents()
            .updates()
            .fail(AgentJournals.of(scope, agent), StoredReasons.exitAction(exitCode), detail);
  }

  /**
   * Stores the standard error of a running command of {@code startAgent}, and returns whether that
   * succeeded.
   */
  public boolean recordStderr(Process command, ErrorDetail detail) {
    return commands.recordStderr(command, detail);
  }

  /**
   * Hands an agent over to a process that its command has left running, as a launcher does. The
   * agent is then alive until that process ends, and counts as deregistered afterwards. Any other
   * process may register the name in the meantime. If the command failed, the agent stays dead, and
   * the surviving process is only named in its activity.
   *
   * <p>This works on Linux only. It finds the descendants that were running when the command was
   * last sampled, and those that inherited the variables {@code AGENT_SYNC_AGENT} and {@code
   * AGENT_SYNC_STORE} from the command. Well-known daemons, such as {@code ssh-agent}, are ignored.
   *
   * @param command a process from {@code startAgent} or {@link #supervise} that has exited
   * @return whether the agent was handed over
   * @throws AgentConflictException if another process has registered the agent since
   */
  public boolean handOver(Process command) {
    return commands.handOver(command);
  }

  /** Like {@code Gathers.supervise}, with the courier for the start. */
  @SuppressWarnings("exports")
  public Process supervise(
      Courier courier,
      String role,
      Collection<String> capabilities,
      ProcessBuilder command,
      Consumer<Delivery> started)
      throws IOException {
    return commands.supervise(courier, role, capabilities, command, started);
  }

  /**
   * Registers a conversation in a coding client, such as Claude Code, as an agent. An agent that
   * was already registered keeps its role, capabilities and metadata.
   *
   * <p>A conversation with an ID must send heartbeats, and no other conversation can take its name
   * until it is {@code INACTIVE}, {@code SUSPECT} or {@code DEAD}. Without an ID, the agent is
   * alive as long as the client's process, as with {@code registerProcess}. An agent that is {@code
   * INACTIVE} when its client exits is treated as deregistered.
   *
   * @param conversation the ID that the client assigned to the conversation, if any
   * @param clientName the display name of the client
   * @param client the process in which the conversation runs
   * @throws AgentConflictException if the name is used by another conversation or process that may
   *     still be running
   * @throws InvalidRequestException if an argument is invalid or too long
   */
  public AgentInfo registerConversation(
      String agent, Optional<String> conversation, String clientName, ProcessHandle client) {
    Names.require("agent ID", agent);
    StoreSession session = handle.root().session();
    // A registration makes its job current (JOB-8).
    scope.job().ifPresent(session.jobs()::enter);
    Optional<Assignment> assignment = scope.run().map(any -> Assignment.in(scope.run()));
    session
        .agents()
        .unheld()
        .registerConversation(
            AgentJournals.of(scope, agent), conversation, clientName, client, assignment);
    return agents.justRegistered(agent);
  }

  /**
   * Samples the command of an agent that this process holds, until the command has ended. The
   * agent's own thread only waits for its commands, and is no longer sampled.
   */
  public SampledCommand sample(String agent, Process command) {
    return sample(agent, command, () -> false);
  }

  /** Like the other form, but keeps the last sample once a signal is stopping the command. */
  public SampledCommand sample(String agent, Process command, BooleanSupplier stopping) {
    JournalName journal = AgentJournals.of(scope, agent);
    handle.present().ifPresent(it -> it.agents().activity().stopSampling(journal));
    return new SampledCommand(handle, context.timeForReaders(), journal, command, stopping);
  }

  /** Returns whether this process samples its agents when they stop making progress. */
  public boolean sampling() {
    return handle.sampling();
  }

  /**
   * Runs code that waits at a sync point, and reports each new urgent cause of that wait to a
   * listener.
   *
   * @param listener called on a library thread, which it must not block
   */
  public <T> T tellingCauses(String syncId, Consumer<Explanation> listener, Supplier<T> waiting) {
    return tellingCauses(syncId, listener, any -> {}, waiting);
  }

  /**
   * Does the same, and reports the wait if it is given up, even if the code then throws.
   *
   * @param givenUp called on this thread, before this method returns
   */
  public <T> T tellingCauses(
      String syncId,
      Consumer<Explanation> listener,
      Consumer<Desertion> givenUp,
      Supplier<T> waiting) {
    return handle.tellingCauses(context.point(syncId), listener, givenUp, waiting);
  }

  /**
   * Records each later arrival of an agent as its progress. This is for an agent that another
   * process has registered, and costs a read of the registry for each arrival.
   */
  public void recordArrivalsOf(String agent) {
    context.arrivals().follow(InternalModel.require("agent", agent));
  }

  /**
   * Runs a wait of an agent that reports from other processes, as a script does, and records its
   * length. Otherwise, it would look like a long step.
   */
  public <T> T waitingAs(String agent, Supplier<T> waiting) {
    Moment began = context.time().now();
    T result = waiting.get();
    Duration length = began.elapsedUntil(context.time().now());
    if (length.compareTo(ArrivalLog.LONG_WAIT) >= 0 && Names.allowed(agent)) {
      JournalName journal = AgentJournals.of(scope, agent);
      BooleanSupplier mayBeAlive = () -> agents.mayBeAlive(agent);
      handle.present().ifPresent(it -> it.agents().updates().noteWait(journal, length, mayBeAlive));
    }
    return result;
  }

  /**
   * Records why a tool rejected an agent's arrival, for the agents that are waiting for it. Does
   * nothing if the agent is not registered or the store cannot be written.
   *
   * @param reason a message that contains nothing of the payload; its first sentence is stored
   */
  public void recordRejectedArrival(String syncId, String agent, String reason) {
    context.arrivals().reject(syncId, agent, RejectionText.clause(reason));
  }

  /**
   * Returns the generations that have continued without a registered agent, since its registration
   * and its previous arrival. There are none in a job or run, which keeps its outcomes for later
   * calls (SP-4). For an agent that arrived in the previous generation, this reads nothing.
   *
   * @param generation the generation in which the agent has arrived through this synchronizer, or 0
   *     for the open one
   */
  public MissedByScript missedBefore(String syncId, long generation, String agent) {
    StoreSession session = handle.present().orElse(null);
    if (session == null || scope.run().isPresent()) {
      return MissedByScript.NONE;
    }
    JournalName point = context.point(syncId);
    Optional<Long> arrival =
        session.findInMemory(point, it -> MissedOperation.arrivalAfterGap(it, agent, generation));
    if (arrival.isEmpty()) {
      return MissedByScript.NONE;
    }
    return agents
        .running(agent)
        .map(it -> new MissedOperation(agent, arrival.get(), it.since(), isUnderExec(it)))
        .map(it -> session.run(point, it))
        .orElse(MissedByScript.NONE);
  }

  /** Only a store on one machine records the {@code exec} above a command. */
  private boolean isUnderExec(Registration agent) {
    return agent.process().isPresent()
        && (context.store().onOneMachine()
            ? agent.evidenceSession().isPresent()
            : agent.profile().conversation().isEmpty());
  }

  /**
   * Returns the process of an agent, as {@code pid 42 on host}, if it is seen running on this
   * machine, and is neither this process nor one of its ancestors.
   */
  public Optional<String> otherRunningProcess(String agent) {
    return agents
        .registration(agent)
        .filter(it -> !it.hasThrown())
        .flatMap(it -> it.process().or(() -> it.session().flatMap(this::localProcessOf)))
        .filter(it -> ProcessTable.life(it) == ProcessLife.RUNNING)
        .map(AgentProcess::label);
  }

  /** Returns the ID of the process that holds an agent, if its host has this machine's name. */
  public Optional<Long> localHolderPid(String agent) {
    return agents.holder(agent).filter(it -> it.host().equals(Machine.hostName())).map(Holder::pid);
  }

  /** A session has no start time of its process, so only its life rules out a reused ID. */
  private Optional<AgentProcess> localProcessOf(String session) {
    return new SignsOfLifeReader(context.store())
        .info(session)
        .filter(it -> it.life() == Life.ALIVE)
        .flatMap(SessionInfo::holder)
        .filter(it -> it.host().equals(Machine.hostName()))
        .flatMap(it -> ProcessTable.describe(it.pid()));
  }

  /** Returns a courier for one worker of a gather, which passes its warnings to {@code notes}. */
  @SuppressWarnings("exports")
  public Courier courier(String gatherId, String worker, Consumer<String> notes) {
    return context.gathers().courier(gatherId, worker, notes);
  }

  /** Like {@link #courier}, for a worker that hands in its own result, as {@code deliver} does. */
  @SuppressWarnings("exports")
  public Courier explicitCourier(String gatherId, String worker, Consumer<String> notes) {
    return context.gathers().explicit(courier(gatherId, worker, notes));
  }

  /** Returns the size of the largest result that a worker can deliver, as text or JSON. */
  public int largestResult() {
    return new ResultValues(context.store(), scope).areOffered()
        ? ResultLimits.ONE_RESULT
        : ResultLimits.IN_RECORD;
  }

  /**
   * Makes this synchronizer's outcomes read large results from the store on each use, so that they
   * need no memory. They then cannot be read once it is closed.
   */
  public void readResultsOnDemand() {
    handle.readResultsOnDemand();
  }

  /**
   * Prepares for closing the synchronizer as at the JVM's exit: starts no more workers, and gives
   * the running ones the grace period to deliver (JOB-11).
   */
  public void drainWorkers() {
    handle.drain();
  }
}
