package io.agentsync.model;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The facts known about a registered agent.
 *
 * @param agentId its id
 * @param role its role as registered; may be empty
 * @param status the last status set by the agent or an operator
 * @param liveness whether its process lives
 * @param evidence the reason for {@code liveness}
 * @param registeredAt when it was registered
 * @param lastSeen the time of its last sign of life
 * @param lastAction its last reported action
 * @param waitingAt the sync point at which it waits, if its process reports that
 * @param process the process that holds it, as {@code pid 42 on host}; empty if none does
 * @param syncCapabilities its capabilities, sorted
 * @param metadata further facts given at registration, sorted by key
 * @param needs what it needs from a person, such as a permission; empty if nothing
 * @param needsSince since when it needs that
 * @param proposal its last proposal to go on without another agent
 */
public record AgentInfo(
    String agentId,
    String role,
    AgentStatus status,
    Liveness liveness,
    String evidence,
    Instant registeredAt,
    Instant lastSeen,
    Optional<String> lastAction,
    Optional<String> waitingAt,
    Optional<String> process,
    Set<String> syncCapabilities,
    Map<String, String> metadata,
    Optional<String> needs,
    Optional<Instant> needsSince,
    Optional<Proposal> proposal) {

  /** The key of the metadata with the id of a coding agent's conversation. */
  public static final String CONVERSATION = "agent-sync.conversation";

  /** Creates an entry of an agent that needs nothing from people. */
  public AgentInfo(
      String agentId,
      String role,
      AgentStatus status,
      Liveness liveness,
      String evidence,
      Instant registeredAt,
      Instant lastSeen,
      Optional<String> lastAction,
      Optional<String> waitingAt,
      Optional<String> process,
      Set<String> syncCapabilities,
      Map<String, String> metadata) {
    this(
        agentId,
        role,
        status,
        liveness,
        evidence,
        registeredAt,
        lastSeen,
        lastAction,
        waitingAt,
        process,
        syncCapabilities,
        metadata,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns whether the agent works or waits, and is not known to be dead. */
  public boolean active() {
    boolean atWork = status == AgentStatus.ACTIVE || status == AgentStatus.SYNCING;
    return atWork && liveness != Liveness.DEAD;
  }
}
