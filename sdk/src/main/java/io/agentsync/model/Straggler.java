package io.agentsync.model;

import java.time.Duration;

/**
 * An agent that kept others waiting by arriving last.
 *
 * @param agent the agent's ID
 * @param timesLast the number of generations with two or more agents that it completed by arriving
 *     last
 * @param cost the total time that the other agents lost. Each generation adds the gap between the
 *     last two arrivals, multiplied by the number of waiting agents.
 */
public record Straggler(String agent, long timesLast, Duration cost) {}
