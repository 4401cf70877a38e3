package io.agentsync.admin;

import io.agentsync.internal.engine.IdentifiedStore;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.machine.Machine;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.journal.JournalStore.Holder;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.text.Scope;
import java.util.Optional;
import java.util.Set;

/**
 * Connects the agents of a run or job with the processes of this machine, such as coding clients.
 * This class is thread-safe.
 */
public final class LocalAgents {

  private final ScopeContext context;
  private final AgentReader agents;

  LocalAgents(ScopeContext context, AgentReader agents) {
    this.context = context;
    this.agents = agents;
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
    Scope scope = context.scope();
    StoreSession session = context.handle().root().session();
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
}
