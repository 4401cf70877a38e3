/**
 * Registers this process's agents, and writes their heartbeats. Start with {@code
 * RegisteredAgents}.
 */
@NullMarked
package io.agentsync.internal.session.agents;

import org.jspecify.annotations.NullMarked;
