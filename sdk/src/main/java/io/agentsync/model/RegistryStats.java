package io.agentsync.model;

import java.util.Map;

/**
 * Counts of the agents in the registry.
 *
 * @param total the number of registered agents
 * @param byStatus the number of agents with each status, including zero counts
 * @param byLiveness the number of agents with each liveness, including zero counts
 * @param capabilities the number of agents with each capability
 */
public record RegistryStats(
    int total,
    Map<AgentStatus, Integer> byStatus,
    Map<Liveness, Integer> byLiveness,
    Map<String, Integer> capabilities) {}
