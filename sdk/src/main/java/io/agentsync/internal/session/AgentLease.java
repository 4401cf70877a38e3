package io.agentsync.internal.session;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.session.OngoingWork.Withdrawable;
import io.agentsync.internal.session.agents.RegisteredAgents;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.StoreUnreachableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an agent registered for one execution in this process. If the execution is withdrawn, the
 * agent is deregistered.
 */
public final class AgentLease implements Withdrawable, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AgentLease.class);

  private static final String NOT_DEREGISTERED =
      "Agent {} was stopped but could not be deregistered, so it will be reported as DEAD.";

  private final RegisteredAgents agents;
  private final OngoingWork work;
  private final String agent;
  private final AgentStatus before;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean registered = true;
  private volatile boolean withdrawn;

  private AgentLease(RegisteredAgents agents, OngoingWork work, String agent, AgentStatus before) {
    this.agents = agents;
    this.work = work;
    this.agent = agent;
    this.before = before;
  }

  /**
   * Registers an agent for one execution.
   *
   * @throws io.agentsync.model.AgentConflictException if it is being executed in this process
   *     already, or another process holds it
   */
  static AgentLease take(
      RegisteredAgents agents, OngoingWork work, String agent, UnaryOperator<Profile> profile) {
    return new AgentLease(agents, work, agent, agents.lease(agent, profile).status());
  }

  /** Makes the agent active, if its last execution has left another status. */
  public void activate() {
    if (before != AgentStatus.ACTIVE) {
      update(AgentStatus.ACTIVE, "running again");
    }
  }

  /** Updates the status of the agent, unless another process has taken it over. */
  public void update(AgentStatus status, String action) {
    update(status, action, Optional.empty());
  }

  /** Like the other form, with the time that the action is expected to take. */
  public void update(AgentStatus status, String action, Optional<Duration> expected) {
    agents.updateIfHeld(agent, status, action, expected);
  }

  /** Ends the registration, if this process still holds it. */
  public void deregister() {
    deregister(Optional.empty());
  }

  /** Like the other form, with the failure that has ended the execution. */
  public void deregister(Optional<AgentFailure> failure) {
    lock.lock();
    try {
      if (registered) {
        agents.deregisterIfHeld(agent, failure);
        registered = false;
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether the owner of the execution was closed, or the JVM is exiting. */
  public boolean stopped() {
    return withdrawn || work.isExiting();
  }

  @Override
  public void withdraw() {
    withdrawAfterOthers(false);
  }

  @Override
  public boolean withdrawAfterOthers(boolean storeIsDown) {
    withdrawn = true;
    if (storeIsDown) {
      LOG.warn(NOT_DEREGISTERED, agent);
      return true;
    }
    try {
      deregister();
      return false;
    } catch (AgentSyncException e) {
      LOG.warn(NOT_DEREGISTERED, agent, e);
      return e instanceof StoreUnreachableException;
    }
  }

  /** Allows the next execution. The agent has no automatic heartbeats anymore. */
  @Override
  public void close() {
    work.end(this);
    agents.endLease(agent);
  }
}
