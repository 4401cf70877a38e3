package io.agentsync.internal.registry;

import java.util.List;

/**
 * Says that an agent was stopped before its code had returned.
 *
 * @param teams the first phase of each team that it had joined. Until a member arrives there,
 *     nothing else in the store shows that the team exists.
 */
public record AgentStop(List<String> teams) {}
