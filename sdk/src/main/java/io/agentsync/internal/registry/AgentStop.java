package io.agentsync.internal.registry;

import java.util.List;

/**
 * Says that an agent was stopped before its code had returned.
 *
 * @param teams the first phase of each team that it had joined. Until a member arrives there,
 *     nothing else in the store shows that the team exists.
 * @param exited whether the stop was a call to {@code System.exit} on the agent's own thread
 */
public record AgentStop(List<String> teams, boolean exited) {}
