package io.agentsync.internal.session.agents;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Application;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.UpdateAgent;
import io.agentsync.internal.session.context.Peers;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Proposal;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * Changes a registered agent, whichever session holds it: its status, its heartbeat, and the end of
 * its registration. Unlike in {@link LeasedAgents}, these changes fail if the store does.
 */
public final class AgentUpdates {

  /** Keeps a cleanup from hanging while another process holds the lock for removals. */
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(5);

  private final JournalStore store;
  private final Peers peers;
  private final HeldAgents held;
  private final LeasedAgents leased;
  private final AgentTransactions transactions;
  private final Heartbeats heartbeats;
  private final OwnRegistrations own;
  private final ActivityTracker activity;

  AgentUpdates(
      JournalStore store,
      Peers peers,
      HeldAgents held,
      LeasedAgents leased,
      AgentTransactions transactions,
      Heartbeats heartbeats,
      OwnRegistrations own,
      ActivityTracker activity) {
    this.store = store;
    this.peers = peers;
    this.held = held;
    this.leased = leased;
    this.transactions = transactions;
    this.heartbeats = heartbeats;
    this.own = own;
    this.activity = activity;
  }

  /** Updates the status and the action of an agent; returns whether it is registered. */
  public boolean update(JournalName agent, AgentStatus status, Optional<String> action) {
    return update(agent, status, action, Optional.empty());
  }

  /** Like the other form, with the time that the action is expected to take. */
  public boolean update(
      JournalName agent, AgentStatus status, Optional<String> action, Optional<Duration> expected) {
    Duration waited = activity.takeWaitingTime(agent);
    Optional<Registration> before =
        update(agent, UpdateAgent.status(status, action, expected).afterWaiting(waited));
    // Repeating the status without an action is only a heartbeat.
    if (before.filter(it -> action.isPresent() || it.status() != status).isPresent()) {
      activity.beginStep(agent, expected.isPresent());
    }
    return before.isPresent();
  }

  /**
   * Records a wait of an agent whose next report may come from another process.
   *
   * @param mayBeAlive false for a dead agent, in whose journal a note would be a sign of life
   */
  public void noteWait(JournalName agent, Duration length, BooleanSupplier mayBeAlive) {
    var _ = activity.takeWaitingTime(agent);
    note(agent, UpdateAgent.waited(length), mayBeAlive);
  }

  /** Records that an agent has joined a team, which no arrival shows yet. */
  public void noteNewTeam(JournalName agent, Application team) {
    note(agent, UpdateAgent.teamBegins(team), () -> true);
  }

  /** Records that an agent's start was refused, so that its failure leaves its job complete. */
  public void noteRefusal(JournalName agent) {
    note(agent, UpdateAgent.refused(), () -> true);
  }

  /** Records the place of a guest in its team, if this session holds the agent. */
  public void noteStanding(JournalName agent, Application place) {
    held.prepare(List.of(agent));
    if (transactions.registration(agent).filter(held::isMine).isPresent()) {
      transactions.run(agent, UpdateAgent.teamBegins(place));
    }
  }

  /** A note is only evidence, so a failure of the store must not fail the agent. */
  private void note(JournalName agent, UpdateAgent note, BooleanSupplier wanted) {
    try {
      if (transactions.registration(agent).isPresent() && wanted.getAsBoolean()) {
        transactions.run(agent, note);
      }
    } catch (StoreException e) {
      LoggerFactory.getLogger(AgentUpdates.class)
          .debug("A note about agent {} could not be written.", agent, e);
    }
  }

  /** Records the proposal of an agent; returns whether it is registered. */
  public boolean propose(JournalName agent, Proposal proposal) {
    return update(agent, UpdateAgent.propose(proposal)).isPresent();
  }

  /** Sets the status ERROR, and returns whether the agent is registered. */
  public boolean fail(JournalName agent, String error, ErrorDetail detail) {
    return update(agent, UpdateAgent.failed(error, detail)).isPresent();
  }

  /** Does the same for a command that was told to stop. */
  public boolean commandStopped(JournalName agent, String exit, ErrorDetail detail) {
    return update(agent, UpdateAgent.commandStopped(exit, detail)).isPresent();
  }

  /** Returns the registration before the update, or empty if there is none. */
  Optional<Registration> update(JournalName agent, UpdateAgent update) {
    held.prepare(List.of(agent));
    Optional<Registration> updated = transactions.run(agent, update);
    own.update(agent, update);
    if (updated.filter(held::isMine).isPresent()) {
      heartbeats.record(agent, () -> true);
    }
    return updated;
  }

  /**
   * Records a heartbeat of an agent that this session holds; returns whether it does. From then on,
   * the agent has automatic heartbeats only while it is executed or waits.
   */
  public boolean heartbeatIfHeld(JournalName agent) {
    held.moveToPresentSession();
    boolean recorded = heartbeats.record(agent, () -> held.isStillHeld(agent));
    if (recorded && !leased.isLeased(agent)) {
      heartbeats.setAutomatic(agent, false);
    }
    return recorded;
  }

  /** Records a heartbeat of an agent, also of another session; returns whether it is registered. */
  public boolean heartbeat(JournalName agent) {
    return heartbeatIfHeld(agent) || transactions.run(agent, UpdateAgent.beat()).isPresent();
  }

  /** Ends the registration of an agent, also of another session; returns whether there was one. */
  public boolean deregister(JournalName agent) {
    return deregister(agent, Optional.empty());
  }

  boolean deregister(JournalName agent, Optional<AgentFailure> failure) {
    held.prepare(List.of(agent));
    activity.forget(agent);
    Optional<Registration> ended = transactions.run(agent, UpdateAgent.deregister(failure));
    own.remove(agent);
    if (ended.isEmpty() || held.isMine(ended.get())) {
      held.release(agent);
    } else {
      ended
          .flatMap(Registration::session)
          .ifPresent(other -> peers.notifySessions(Set.of(other), agent));
    }
    return ended.isPresent();
  }

  /**
   * Removes an agent if it is wanted.
   *
   * @return whether this call did
   */
  public boolean remove(JournalName agent, Predicate<AgentState> wanted) {
    return transactions.in(store, agent, it -> it.remove(wanted, REMOVAL_TIMEOUT));
  }
}
