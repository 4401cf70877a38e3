package io.agentsync.admin;

import io.agentsync.internal.barrier.Barriers;
import io.agentsync.internal.barrier.Guest;
import io.agentsync.internal.codec.RejectionText;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.ArrivalLog;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.MissedOperation;
import io.agentsync.journal.JournalName;
import io.agentsync.model.InternalModel;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.MissedByScript;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What {@code sync-diag} needs, beyond the API, to arrive and wait on behalf of a script or a
 * coding agent, in the run or job of its synchronizer. This class is thread-safe.
 */
public final class ScriptWaits {

  private final ScopeContext context;
  private final AgentReader agents;

  ScriptWaits(ScopeContext context, AgentReader agents) {
    this.context = context;
    this.agents = agents;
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
   * Runs code that waits at a sync point, and reports each new urgent cause of that wait to a
   * listener.
   *
   * @param listener called on a library thread, which it must not block
   * @param givenUp receives a wait that was given up, on this thread, even if the code then throws
   */
  public <T> T tellingCauses(
      String syncId,
      Consumer<Explanation> listener,
      Consumer<Desertion> givenUp,
      Supplier<T> waiting) {
    return context.handle().tellingCauses(context.point(syncId), listener, givenUp, waiting);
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
      JournalName journal = AgentJournals.of(context.scope(), agent);
      BooleanSupplier mayBeAlive = () -> agents.mayBeAlive(agent);
      context
          .handle()
          .present()
          .ifPresent(it -> it.agents().updates().noteWait(journal, length, mayBeAlive));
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
    StoreSession session = context.handle().present().orElse(null);
    if (session == null || context.run().isPresent()) {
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
}
