package io.agentsync.model;

import java.time.Instant;
import java.util.Optional;

/**
 * What is known about an agent that a generation requires or that has arrived in it.
 *
 * @param agent the agent's ID
 * @param arrived whether the agent has arrived and has not withdrawn
 * @param arrivedAt when it arrived, or empty if it has not
 * @param registered its entry in the registry, or empty if it is not registered
 * @param departedAt when it was deregistered or cleaned up, unless it has been registered again
 *     since
 * @param neverRegistered whether it is certain that the agent was never registered. This is false
 *     if the store has no registered agents or the registry cannot be read.
 */
public record Participant(
    String agent,
    boolean arrived,
    Optional<Instant> arrivedAt,
    Optional<AgentInfo> registered,
    Optional<Instant> departedAt,
    boolean neverRegistered) {

  /** Returns the agent's liveness, or empty if it is not registered. */
  public Optional<Liveness> liveness() {
    return registered.map(AgentInfo::liveness);
  }
}
