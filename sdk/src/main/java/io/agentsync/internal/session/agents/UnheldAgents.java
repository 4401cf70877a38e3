package io.agentsync.internal.session.agents;

import io.agentsync.internal.follow.ClientProcesses;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.registry.UpdateAgent;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Throwables;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Registers the agents that no session holds: processes of their own, conversations in coding
 * clients, and unattended agents. Each process may speak for them.
 */
public final class UnheldAgents {

  private final AgentTransactions transactions;
  private final PendingWrites pending;
  private final OwnRegistrations own;
  private final WantedArrivals arrivals;
  private final AgentUpdates updates;

  UnheldAgents(
      AgentTransactions transactions,
      PendingWrites pending,
      OwnRegistrations own,
      WantedArrivals arrivals,
      AgentUpdates updates) {
    this.transactions = transactions;
    this.pending = pending;
    this.own = own;
    this.arrivals = arrivals;
    this.updates = updates;
  }

  /** Registers an agent that has no process. */
  public Registration registerUnattended(JournalName agent, Profile profile) {
    arrivals.addUnheld(agent);
    return register(agent, Optional.empty(), any -> profile);
  }

  /**
   * Registers an agent that is a process of its own, if that process can be described.
   *
   * @param profile the next profile, given the current one if there is any
   * @throws io.agentsync.model.AgentConflictException if another session or process holds it
   */
  public Registration register(
      JournalName agent, Optional<AgentProcess> process, UnaryOperator<Profile> profile) {
    if (process
        .filter(it -> !it.starter() && it.pid() == ProcessHandle.current().pid())
        .isPresent()) {
      arrivals.addUnheld(agent);
    }
    pending.settle(List.of(agent));
    Registration made = transactions.register(agent, Optional.empty(), process, profile);
    own.add(agent, made);
    return made;
  }

  /**
   * Registers the agent, and starts its process. The agent keeps what the profile leaves empty.
   * This process holds the name until the new one is registered. If it is killed in between, the
   * agent is not taken for dead, since its process may run.
   *
   * @param exec this process, if it will record the end of the command
   * @throws IOException if the process cannot be started; the agent is not registered then
   */
  public Process start(
      JournalName agent, Profile profile, ProcessBuilder command, Optional<AgentProcess.Exec> exec)
      throws IOException {
    Optional<AgentProcess> self = ProcessTable.describe(ProcessHandle.current().pid());
    register(agent, self.map(AgentProcess::asStarter), profile::or);
    Process started;
    try {
      started = command.start();
    } catch (IOException e) {
      Optional<String> run = profile.assignment().flatMap(Assignment::run).or(agent.space()::run);
      updates.deregister(
          agent,
          Optional.of(
              new AgentFailure(FreeText.action(Throwables.describe(e)), run, Optional.empty())));
      throw e;
    }
    try {
      register(agent, ProcessTable.describe(started.pid()).map(it -> it.under(exec)), profile::or);
    } catch (AgentSyncException e) {
      // The process is already running, so the call succeeds. This process continues to stand in
      // for it.
    }
    return started;
  }

  /**
   * Registers an agent that is a conversation in a coding client. If it was started as a terminal
   * of that client, it stays that process, and ends with it.
   */
  public void registerConversation(
      JournalName agent,
      Optional<String> conversation,
      String clientName,
      ProcessHandle client,
      Optional<Assignment> assignment) {
    Optional<AgentProcess> process =
        conversation
            .flatMap(id -> transactions.registration(agent))
            .flatMap(Registration::process)
            .filter(started -> ClientProcesses.isTerminal(agent.id(), started, client))
            .or(() -> ProcessTable.describe(client.pid()));
    register(
        agent,
        process,
        known -> known.inClient(clientName).inConversation(conversation).assigned(assignment));
  }

  /** Records for other machines and containers that an agent's process is proven to have ended. */
  public void recordEndOfProcess(JournalName agent) {
    transactions
        .registration(agent)
        .flatMap(Registration::process)
        .filter(process -> !process.ended() && ProcessTable.life(process) == ProcessLife.GONE)
        .ifPresent(process -> updates.update(agent, UpdateAgent.processEnded(process)));
  }
}
